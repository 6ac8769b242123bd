/** Handwritten traces of an operation with a lease of 5 s. Job n runs on client-n. */

import type { FactEvent } from '#sim'
import { at, finished, header } from './example.ts'
import type { Example } from './example.ts'

export const JOB_TIMES = {
  leasesMs: [5_000],
  jobMs: 20,
  raceMs: 1_000,
  recoveryMs: 900_000,
  secondReturns: true,
}

export const begins = (atMs: number, n: number): FactEvent =>
  at(atMs, `client-${n}`, { kind: 'job-began', hold: `client-${n}#1`, n })

export const ends = (atMs: number, n: number, outcome: 'ok' | 'unknown' = 'ok'): FactEvent =>
  at(atMs, `client-${n}`, { kind: 'job-ended', hold: `client-${n}#1`, n, outcome, text: 'busy' })

export const expires = (atMs: number, ttlMs = 5_000): FactEvent =>
  at(atMs, 'redis', {
    kind: 'key-ended',
    client: 'client-1',
    hold: 'client-1#1',
    key: 'lock:a',
    ttlMs,
    cause: 'expired',
  })

/** These events, and a minute later the invariant. */
export const jobRun = (events: readonly FactEvent[], why?: string): Example => {
  const overMs = (events.at(-1)?.atMs ?? 0) + 60_000
  return {
    header: { ...header, operation: JOB_TIMES },
    events: [
      ...events,
      at(overMs, 'invariant', { kind: 'jobs-over' }),
      at(overMs, 'invariant', { kind: 'data-checked', ...(why !== undefined && { why }) }),
    ],
    end: finished(overMs),
  }
}

const both = [begins(0, 1), begins(1, 2)]
const prompt = [...both, ends(20, 1), ends(40, 2)]

export const jobExamples = {
  invariant: { holds: jobRun(prompt), breaks: jobRun(prompt, '2 paid out, 1 booked') },
  progress: {
    holds: jobRun(prompt),
    breaks: jobRun([...both, expires(5_001), ends(5_020, 1), ends(5_040, 2)]),
  },
}
