/** Plays sequences on a real PostgreSQL. Each lane has a database, and so its own advisory locks and notifications. */

import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type pg from 'pg'
import type { RealServer } from '../comparison.ts'
import { until } from '../servers.ts'
import { connected, startPostgres } from '../sql/postgres.ts'
import { cancelRequest, hasEnded, Witness } from './client.ts'
import { provoke } from './provoke.ts'
import { AFTER_WAIT_MS, DEADLOCK_TIMEOUT_MS } from './steps.ts'
import type { Recording, Sequence, Step } from './steps.ts'
import { isWaiting, waitFor } from './waiting.ts'

const HOST = '127.0.0.1'

/** Whether both are answered, or one is and the other waits for a lock. Two that wait are a deadlock, which the server ends. */
const isQuiet = async (admin: pg.Client, both: readonly Witness[]): Promise<boolean> => {
  const [busy, second] = both.filter(({ isBusy }) => isBusy)
  if (busy === undefined || second !== undefined) return busy === undefined
  return isWaiting(admin, busy.pid)
}

/** A connection that waits can only be cancelled. Several statements in one text would race with a session that they wake up. */
const isPossible = (step: Step, own: Witness, other: Witness): boolean =>
  'cancels' in step
    ? own.isBusy
    : !own.isBusy && !own.isClosed && !(other.isBusy && step.sql.includes('; '))

const playSteps = async (
  port: number,
  admin: pg.Client,
  both: readonly [Witness, Witness],
  steps: readonly Step[],
): Promise<Recording['steps']> => {
  const recorded: Recording['steps'][number][] = []
  let isListening = false
  for (const step of steps) {
    const [own, other] = step.client === 0 ? both : [both[1], both[0]]
    if (!isPossible(step, own, other)) continue
    if ('cancels' in step)
      connect(port, HOST)
        .on('error', () => undefined)
        .end(cancelRequest(own))
    else if (step.refused !== undefined) {
      const rival = await connected(port, admin.database)
      const send = (): Promise<void> => {
        own.send(step, other)
        return waitFor(() => isQuiet(admin, both))
      }
      await provoke(step.refused, { admin, rival, victim: own, send })
    } else own.send(step, other)
    await waitFor(async () => (hasEnded(step, own, other) ?? true) && (await isQuiet(admin, both)))
    if (own.isBusy) {
      await sleep(AFTER_WAIT_MS)
      await waitFor(() => isQuiet(admin, both))
    }
    isListening ||= 'sql' in step && step.sql.includes('LISTEN')
    if (isListening) {
      const idle = both.filter(({ isBusy, isClosed }) => !isBusy && !isClosed)
      for (const each of idle) each.ping()
      await waitFor(() => idle.every(({ isBusy }) => !isBusy))
    }
    recorded.push({ ...step, heard: both.map((each) => each.report()) })
  }
  return recorded
}

export const start = async (programs?: string): Promise<RealServer<Sequence, Recording>> => {
  const { port, end } = await startPostgres(programs)
  const admins = new Map<string, pg.Client>()
  const adminOf = async (database: string): Promise<pg.Client> => {
    const known = admins.get(database)
    if (known !== undefined) return known
    const main = await until(() => connected(port))
    await main.query(`CREATE DATABASE ${database}`)
    await main.query(
      `ALTER DATABASE ${database} SET deadlock_timeout = ${DEADLOCK_TIMEOUT_MS};
       ALTER DATABASE ${database} SET timezone = 'UTC'`,
    )
    await main.end()
    const admin = await connected(port, database)
    admins.set(database, admin)
    return admin
  }
  return {
    async play(sequence, { lane }) {
      const database = `lane${lane}`
      const admin = await adminOf(database)
      const others = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
        WHERE datname = current_database() AND pid <> pg_backend_pid()`
      await waitFor(async () => (await admin.query(others)).rows.length === 0)
      await admin.query('DROP SCHEMA public CASCADE; CREATE SCHEMA public')
      const config = { host: HOST, port, database, ...sequence.startup }
      const both = [new Witness(config), new Witness(config)] as const
      await waitFor(() => both.every(({ isBusy }) => !isBusy))
      return { ...sequence, steps: await playSteps(port, admin, both, sequence.steps) }
    },
    end,
  }
}
