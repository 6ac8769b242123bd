/** The form of a handwritten trace. */

import type { Fact, FactEvent } from '#sim'
import type { RunEnd, RunHeader } from '../../../../checkers/checker.ts'

/** A trace with the data that a checker gets before and after it. */
export interface Example {
  readonly header: RunHeader
  readonly events: readonly FactEvent[]
  readonly end: RunEnd
}

/** The header of most examples. */
export const header: RunHeader = {
  clients: ['client-1', 'client-2'],
  offersToken: true,
  offersValidity: true,
  fencing: 'off',
  offersReentry: false,
  doorway: undefined,
  servers: ['redis'],
  progressWithinMs: 30_000,
  faults: [],
}

/** The end of a run in which all clients finished, at `atMs`. */
export const finished = (atMs: number): RunEnd => ({ atMs, why: 'finished', faultsOverAtMs: 0 })

/** An event at a time on a node. */
export const at = (atMs: number, node: string, fact: Fact): FactEvent => ({ atMs, node, ...fact })
