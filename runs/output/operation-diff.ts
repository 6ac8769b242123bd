/** The comparison of two versions of an operation in words. */

import type { FoundDifference } from '../commands/diff/diff-tasks.ts'
import { failuresOf } from '../commands/diff/diff-outcome.ts'
import type { DiffResult } from '../commands/diff/diff-versions.ts'
import { noteOn, unaccepted } from '../commands/diff/job-failures.ts'
import { jobErrorNotes } from '../engine/requests/job-errors.ts'
import { hasFailure } from '../explain/diagnosis/failing-run.ts'
import type { NamedFailure } from '../explain/diagnosis/failing-run.ts'

export const namesIn = (differences: readonly FoundDifference[]): readonly NamedFailure[] =>
  differences.map(({ guarantee, ending }) => ({ guarantee, ending: ending?.name }))

/** The failures of the new version that are neither accepted nor new. */
export const remainingFailures = (result: DiffResult): readonly NamedFailure[] => {
  const worse = namesIn(failuresOf(result, 'after'))
  const { failures = [] } = result.operations?.after ?? {}
  return unaccepted(result.versions.after, failures).filter((one) => !hasFailure(worse, one))
}

/** Why the new version may be worse than its runs show, a sentence each. */
export const operationWarnings = ({ operations }: DiffResult): readonly string[] => {
  const { weakness, leftOut = [], troubles } = operations?.after.sweep ?? {}
  const old = operations?.before.sweep
  const dropped = old?.troubles.filter((name) => troubles?.includes(name) === false) ?? []
  const since = old?.weakness === undefined ? 'new' : 'as before'
  return [
    ...(weakness === undefined ? [] : [`${since}: ${weakness}`]),
    ...(operations?.after.caveats ?? []),
    ...(dropped.length === 0 ? [] : [`faults that are no longer tried: ${dropped.join(', ')}`]),
    ...(leftOut.length === 0 ? [] : [`the sweep left out ${leftOut.join('; ')}`]),
  ]
}

/** What makes the new version neither worse nor better, a sentence each. */
export const operationChanges = (result: DiffResult): readonly string[] => {
  const { changes, versions } = result
  const { accepts = [] } = versions.after
  const dropped = versions.before.accepts?.filter((name) => !accepts.includes(name)) ?? []
  const hidden = changes.filter(({ wasHidden }) => wasHidden === true)
  const isWorse = failuresOf(result, 'after').length > 0
  return [
    ...(dropped.length === 0 ? [] : [`it no longer accepts ${dropped.join(', ')}`]),
    ...noteOn('hidden by the race of the old version, so not counted as new', namesIn(hidden)),
    ...noteOn('new, but accepted', namesIn(changes.filter((one) => !hidden.includes(one)))),
    // Otherwise the conclusion says so.
    ...noteOn('it still fails', isWorse ? remainingFailures(result) : []),
    ...jobErrorNotes(result.operations?.after.sweep?.errors),
    ...operationWarnings(result),
  ]
}
