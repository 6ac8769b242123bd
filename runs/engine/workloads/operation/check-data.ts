/** Calls the invariant, and finds out whether it fails only because it forgets unknown outcomes. */

// The invariant is the user's code. Its result becomes a fact, so a saved trace needs no module.

import type { CallExport, JobResult, ObservedOperation } from '#algorithms'
import type { Fact, Process } from '#sim'

/** Each combination of so many unknown outcomes is tried. */
const UNKNOWN_MAX = 3

/** A fact has only the beginning of a longer value. */
export const VALUE_MAX = 300

export const resultOfReturned = (n: number, json: string): JobResult =>
  json === '' ? { n, outcome: 'ok' } : { n, outcome: 'ok', value: JSON.parse(json) }

function* whyWrong(
  call: CallExport,
  jobs: readonly JobResult[],
): Process<{ readonly why: string; readonly source?: string } | undefined> {
  const { hasReturned, text, source } = yield* call('invariant', jobs)
  if (!hasReturned) return { why: text, ...(source && { source }) }
  return text === 'false' ? { why: 'it returned false' } : undefined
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

export function* checkData(
  call: CallExport,
  jobs: readonly JobResult[],
  observed: ObservedOperation,
): Process<Fact> {
  const wrong = yield* whyWrong(call, jobs)
  if (wrong === undefined) return { kind: 'data-checked' }
  const failed = { kind: 'data-checked', ...wrong } as const
  if (wrong.why === observed.whyNotUntouched && jobs.every(({ outcome }) => outcome === 'unknown'))
    return { ...failed, forgetsUnknown: true }
  for (const list of listsWithoutUnknown(jobs, observed)) {
    if ((yield* whyWrong(call, list)) !== undefined) continue
    // An invariant may repair the data, and so pass any second call.
    return (yield* whyWrong(call, jobs)) === undefined
      ? failed
      : { ...failed, forgetsUnknown: true }
  }
  return failed
}
