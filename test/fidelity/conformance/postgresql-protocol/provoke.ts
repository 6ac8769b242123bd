/** Makes a real PostgreSQL fail one statement, with a rival session that the model does not have and that changes no value. */

import type pg from 'pg'
import type { Witness } from './client.ts'
import type { Refusal } from './steps.ts'
import { isWaiting, waitFor } from './waiting.ts'

interface Sessions {
  readonly admin: pg.Client
  readonly rival: pg.Client
  readonly victim: Witness
  /** Sends the statement of the victim, and returns when it is answered or waits. */
  readonly send: () => Promise<void>
}

type Provoke = (sessions: Sessions, rivalPid: number) => Promise<void>

/** The victim must update the row x of the table t. */
const whileItWaits =
  (sqlFor: (victimPid: number) => string): Provoke =>
  async ({ rival, victim, send }) => {
    await rival.query("BEGIN; UPDATE t SET n = n WHERE k = 'x'")
    await send()
    await rival.query(sqlFor(victim.pid))
  }

const WAYS: Readonly<Record<Refusal, Provoke>> = {
  'a cancelled statement': whileItWaits((pid) => `SELECT pg_cancel_backend(${pid})`),
  // A fast shutdown sends the same signal to each backend.
  'a terminated backend': whileItWaits((pid) => `SELECT pg_terminate_backend(${pid})`),
  'a concurrent update': whileItWaits(() => 'COMMIT'),
  // The victim must have read the row x, and written another.
  async 'write skew'({ rival, send }) {
    await rival.query(
      "BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT * FROM t; UPDATE t SET n = n WHERE k = 'x'; COMMIT",
    )
    await send()
  },
  // The victim must hold the advisory lock 1, and ask for 3.
  async 'a deadlock'({ admin, rival, send }, rivalPid) {
    await rival.query("SET deadlock_timeout = '1h'; SELECT pg_advisory_lock_shared(3)")
    rival.query('SELECT pg_advisory_lock(1)').catch(() => undefined)
    await waitFor(() => isWaiting(admin, rivalPid))
    await send()
  },
}

/** Returns when the statement has failed and the rival is gone. */
export const provoke = async (refusal: Refusal, sessions: Sessions): Promise<void> => {
  const { admin, rival, victim } = sessions
  rival.on('error', () => undefined)
  const pid = Number(
    (await rival.query<{ pid: number }>('SELECT pg_backend_pid() AS pid')).rows[0]?.pid,
  )
  await WAYS[refusal](sessions, pid)
  await waitFor(() => !victim.isBusy)
  const end = 'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid = $1'
  await waitFor(async () => (await admin.query(end, [pid])).rows.length === 0)
}
