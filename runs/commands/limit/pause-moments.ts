/** The moments at which a pause of a client can begin: right before each of its actions. */

import type { TraceEvent } from '#sim'
import type { RunOptions } from '../../engine/run/run-plan.ts'
import { operationText } from '../../engine/requests/message-rows.ts'

/** The client that is paused. */
export const PAUSED = 'client-1'

/** A moment in a run without a pause. */
export interface PauseMoment {
  readonly step: number
  readonly atMs: number
  /** What the client does next: `sends "write" to store`. */
  readonly action: string
  /** The receiver, if that is a request. */
  readonly to: string | undefined
  /** How often it has done the same before. With `action`, this finds the moment in a similar run. */
  readonly repeats: number
}

const READS_CLOCK = 'reads its clock'
const USES_CLOCK = 'uses the time that it has read'

/** What a client does that a pause can delay. Steps without such an action between them are one moment. */
const actionOf = (event: TraceEvent): string | undefined => {
  switch (event.kind) {
    case 'request-sent':
      return `sends ${operationText(event.body)} to ${event.to}`
    case 'clock-read':
      return READS_CLOCK
    case 'slept':
      return 'starts a timer'
    default:
      return undefined
  }
}

/** The options for a run, and the moments that they collect in it. */
export const collectMoments = (): {
  readonly options: Pick<RunOptions, 'step' | 'record' | 'lines'>
  readonly moments: readonly PauseMoment[]
} => {
  const moments: PauseMoment[] = []
  const counts = new Map<string, number>()
  const add = (step: number, atMs: number, action: string, to?: string): void => {
    const repeats = counts.get(action) ?? 0
    counts.set(action, repeats + 1)
    moments.push({ step, atMs, action, to, repeats })
  }
  /** The steps since the last action. */
  let steps: number[] = []
  const options = {
    lines: 'none',
    step(node: string, step: number): void {
      if (node === PAUSED) steps.push(step)
    },
    record(event: TraceEvent): void {
      const action = event.node === PAUSED ? actionOf(event) : undefined
      const [first, last] = [steps[0], steps.at(-1)]
      if (action === undefined || first === undefined || last === undefined) return
      const before = moments.at(-1)
      // What follows from the time, such as a timeout, is not in the trace.
      if (before?.action === READS_CLOCK && first !== last) add(first, before.atMs, USES_CLOCK)
      add(last, event.atMs, action, event.kind === 'request-sent' ? event.to : undefined)
      steps = []
    },
  } as const
  return { options, moments }
}

/** Of the repetitions of a renewal, so many of the first are kept. */
const FIRST_KEPT = 2

const isRequest = ({ to }: PauseMoment): boolean => to !== undefined

/**
 * The moments without most of those that repeat earlier ones; the actions of one instant are compared together. Requests come first, because
 * they explain a violation best, and late ones before early ones: a pause before the write cannot be noticed, so it gives a first bound.
 *
 * @param keepsLast whether the last repetition matters, as for a client that notices a loss unless its pause reaches the end of its work
 */
export const distinctMoments = (
  moments: readonly PauseMoment[],
  keepsLast: boolean,
): readonly PauseMoment[] => {
  const instants = new Map<number, PauseMoment[]>()
  for (const moment of moments) {
    instants.set(moment.atMs, [...(instants.get(moment.atMs) ?? []), moment])
  }
  const kept = new Map<string, readonly PauseMoment[][]>()
  for (const instant of instants.values()) {
    const actions = instant.map(({ action }) => action.replace(/-\d+$/, '')).join()
    const first = (kept.get(actions) ?? []).slice(0, FIRST_KEPT)
    kept.set(actions, keepsLast || first.length < FIRST_KEPT ? [...first, instant] : first)
  }
  return [...kept.values()]
    .flat(2)
    .toSorted(
      (one, other) => Number(isRequest(other)) - Number(isRequest(one)) || other.step - one.step,
    )
}
