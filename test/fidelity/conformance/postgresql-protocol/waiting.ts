/** Waits for a real PostgreSQL. */

import { setTimeout as sleep } from 'node:timers/promises'
import type pg from 'pg'

const PATIENCE_MS = 30_000

export const waitFor = async (isDone: () => boolean | Promise<boolean>): Promise<void> => {
  const deadline = performance.now() + PATIENCE_MS
  do {
    if (performance.now() > deadline) throw new Error('PostgreSQL did not answer')
    await sleep(1)
  } while (!(await isDone()))
}

/** Whether a session waits for a lock. */
export const isWaiting = async (admin: pg.Client, pid: number): Promise<boolean> =>
  (await admin.query('SELECT FROM pg_locks WHERE pid = $1 AND NOT granted', [pid])).rows.length > 0
