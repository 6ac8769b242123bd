/** Calls the invariant, and finds out whether it fails only because the outcome of a job is unknown. */

// The invariant is the user's code. Its result becomes a fact, so a saved trace needs no module.

import type { CallExport, JobResult, ObservedOperation } from '#algorithms'
import type { Fact, FactOf, Process } from '#sim'
import { given } from '../../plan/defaults.ts'
import type { InvariantWatch } from './invariant-watch.ts'

/** Each combination of so many unknown outcomes is tried. */
const UNKNOWN_MAX = 3

/** A fact has only the beginning of a longer value. */
export const VALUE_MAX = 300

export const resultOfReturned = (n: number, json: string): JobResult =>
  json === '' ? { n, outcome: 'ok' } : { n, outcome: 'ok', value: JSON.parse(json) }

export type Checked = Extract<Fact, Pick<FactOf<'data-checked'>, 'kind'>>

/** One call of the invariant. */
export function* checkData(
  call: CallExport,
  jobs: readonly JobResult[],
  watch: InvariantWatch,
): Process<Checked> {
  watch.beginCall()
  const { hasReturned, text, source } = yield* call('invariant', jobs)
  const why = hasReturned ? (text === 'false' ? 'it returned false' : undefined) : text
  return { kind: 'data-checked', ...given({ why, source, actedUntilMs: watch.actedUntilMs() }) }
}

/** The lists in which each unknown job has either returned its usual value, or never ran. */
const listsWithoutUnknown = (jobs: readonly JobResult[], observed: ObservedOperation) => {
  const unknown = jobs.filter(({ outcome }) => outcome === 'unknown').slice(0, UNKNOWN_MAX)
  const usual = (n: number) =>
    observed.jobs.findLast((one) => one.n <= n && one.hasReturned && one.text.length < VALUE_MAX)
  return unknown.reduce<(readonly JobResult[])[]>(
    (lists, job) =>
      lists.flatMap((list) => [
        list.with(list.indexOf(job), resultOfReturned(job.n, usual(job.n)?.text ?? '')),
        list.filter((one) => one !== job),
      ]),
    unknown.length === 0 ? [] : [jobs],
  )
}

/**
 * Adds to a failure whether the invariant passes with other outcomes. That alone does not make it wrong: it is also true of each
 * invariant which asks whether some job has got the work. Such a one waits or runs the recovery, and skips that if a job has returned.
 */
export function* doubtFailure(
  failed: Checked,
  call: CallExport,
  jobs: readonly JobResult[],
  watch: InvariantWatch,
  observed: ObservedOperation,
): Process<Checked> {
  const [hasActed, hasAsked] = [failed.actedUntilMs !== undefined, watch.hasAsked()]
  if (failed.why === observed.whyNotUntouched && jobs.every(({ outcome }) => outcome === 'unknown'))
    return { ...failed, forgetsUnknown: true }
  for (const list of listsWithoutUnknown(jobs, observed)) {
    if ((yield* checkData(call, list, watch)).why !== undefined) continue
    const isSkipped = hasAsked && !watch.hasAsked()
    if (hasActed && isSkipped) return failed
    // An invariant may repair the data, and so pass any second call.
    if ((yield* checkData(call, jobs, watch)).why === undefined) return failed
    return { ...failed, [hasActed || isSkipped ? 'dependsOnUnknown' : 'forgetsUnknown']: true }
  }
  return failed
}
