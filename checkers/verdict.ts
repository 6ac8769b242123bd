/** Makes the findings of checkers, in the same form for every guarantee. */

import type { FactEvent } from '#sim'
import type { Finding, Witness } from './checker.ts'

type Measures = Readonly<Record<string, number>>

/** The guarantee was tested and not violated. */
export const held = (evidence: string, measures: Measures): Finding => ({
  verdict: 'held',
  evidence,
  measures,
})

/** The guarantee was not tested; `why` says what was missing. */
export const untested = (why: string, measures: Measures = {}): Finding => ({
  verdict: 'untested',
  evidence: why,
  measures,
})

/** The run ended before the guarantee could be decided. */
export const inconclusive = (why: string, measures: Measures): Finding => ({
  verdict: 'inconclusive',
  evidence: why,
  measures,
})

/** The lock makes no such guarantee, or the run shows nothing to check it with. */
export const notOffered = (why: string): Finding => ({
  verdict: 'not offered',
  evidence: why,
  measures: {},
})

/** The guarantee was violated. */
export const violated = (evidence: string, measures: Measures, witness: Witness): Finding => ({
  verdict: 'violated',
  evidence,
  witness,
  measures,
})

/** Witness events in the order of the trace, each once. `trace` holds all of them. */
export const inTraceOrder = (
  trace: readonly FactEvent[],
  events: readonly (FactEvent | undefined)[],
): FactEvent[] => trace.filter((event) => events.includes(event))

/** Why a guarantee about the grants of the servers is not offered. */
export const NO_HOLDER = 'no server shows which client holds the lock'
