/** Handwritten traces of work that is due every minute. */

import type { FactEvent } from '#sim'
import type { DueTimes, RunHeader } from '../../../../checkers/checker.ts'
import { at, finished, header } from './example.ts'
import type { Example } from './example.ts'

/** The due times of these traces. */
export const EVERY_MINUTE: DueTimes = {
  everyMs: 60_000,
  asksAgain: false,
  isGrantedApart: false,
  hindrances: [],
  processOf: (node) => header.clients.indexOf(node),
}

/** The header of a run with them. */
export const dueHeader: RunHeader = { ...header, due: EVERY_MINUTE }

/** What becomes of an attempt. */
export type DueOutcome = 'denied' | 'works' | 'fails' | 'crashes' | 'hangs'

/** A client has a due time at `atMs`, and asks once. Its work takes 100 ms. */
export const turn = (
  atMs: number,
  client: string,
  outcome: DueOutcome,
  dueMs = atMs - (atMs % 60_000),
): readonly FactEvent[] => {
  const hold = `${client}#${dueMs}`
  const granted = at(atMs + 2, client, { kind: 'granted', hold, dueMs })
  const released = [
    at(atMs + 102, client, { kind: 'releasing', hold }),
    at(atMs + 104, client, { kind: 'released', hold, outcome: 'ok' }),
  ]
  const rest = {
    denied: [at(atMs + 2, client, { kind: 'denied', hold })],
    works: [granted, ...released],
    fails: [
      granted,
      at(atMs + 101, client, { kind: 'write-refused', hold, why: 'stale' }),
      ...released,
    ],
    crashes: [granted, at(atMs + 50, client, { kind: 'crashed', silent: false })],
    hangs: [],
  }
  return [
    at(atMs, client, { kind: 'due', dueMs }),
    at(atMs, client, { kind: 'acquiring', hold, dueMs }),
    ...rest[outcome],
  ]
}

/** These clients have had all their due times. */
export const finish = (atMs: number, clients = header.clients): readonly FactEvent[] =>
  clients.map((client) => at(atMs, client, { kind: 'finished' }))

/** client-1 does the work, and client-2 asks for the same due time half a second later. */
export const dueRun = (second: DueOutcome): Example => ({
  header: dueHeader,
  events: [...turn(0, 'client-1', 'works'), ...turn(500, 'client-2', second), ...finish(1_000)],
  end: finished(1_000),
})
