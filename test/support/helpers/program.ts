/** Runs programs in a simulated process. */

import type { AnyLock } from '#algorithms'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { backends, theRealm } from '../../../runs/real-code/adapter/backends/index.ts'
import { lockForm } from '../../../runs/real-code/adapter/forms/lock-form.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import type { RunResult } from '../../../runs/engine/run/run-plan.ts'
import '../../../runs/user-code/load/node-host.ts'
import { realLock } from '../../../runs/real-code/adapter/real-lock.ts'
import { keyPlace } from '../../../runs/real-code/adapter/backends/redis/redis-places.ts'

const REDIS = ['redis:6379']

export interface Simulated {
  /** The output before its first restart, line by line. */
  readonly lines: readonly string[]
  /** The reason for each end of its process. */
  readonly deaths: readonly string[]
  readonly result: RunResult
}

/** Calls the function `acquire` of a module once in a simulated process. With `tables`, it has PostgreSQL at the host `db`. */
export const simulate = (
  file: string,
  horizonMs = 20_000,
  faults: readonly object[] = [],
  tables = '',
): Simulated => {
  const lines: string[] = []
  const deaths: string[] = []
  const lock: AnyLock = realLock({
    name: 'program',
    file,
    exportName: undefined,
    form: lockForm,
    realm: theRealm(),
    backends,
    settings: undefined,
    functions: new Set(['acquire', 'release']),
    endpoints: { redis: REDIS, sql: tables === '' ? [] : ['db:5432'] },
    tables,
    place: keyPlace({ key: 'none', endpoints: REDIS, voters: 1 }),
    leaseMs: Infinity,
    renews: false,
    sharesProcess: true,
    claims: [],
  })
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: 'program',
    clients: 1,
    workload: { retryMs: horizonMs },
    horizonMs,
    faults,
  })
  const result = run(plan, {
    algorithm: lock,
    checkers: [],
    record(event) {
      if (event.kind === 'note' && deaths.length === 0) lines.push(event.text)
      if (event.kind === 'crashed' && event.why !== undefined) deaths.push(event.why)
    },
  })
  return { lines, deaths, result }
}
