/** The failures of an operation in order and in words, for `diff` and `check`. */

import type { AnyAlgorithm } from '#algorithms'
import { byNumbers } from '../../explain/answer/answer.ts'
import { ENDING_NAMES } from '../../engine/endings/endings.ts'
import type { FailingRun, NamedFailure } from '../../explain/diagnosis/failing-run.ts'
import type { ExaminationSummary, Examined } from '../../explain/examine/examined.ts'
import { firstOfEachName } from '../fuzz/choose-causes.ts'

/** The sweep of an operation, and the failures of all its runs. */
export interface SearchedOperation extends ExaminationSummary {
  readonly failures: readonly NamedFailure[]
  readonly accepts: readonly string[]
}

export const searchedOperation = (
  { accepts = [] }: AnyAlgorithm,
  examined: Examined,
  others: readonly Omit<FailingRun, 'plan'>[] = [],
): SearchedOperation => {
  const { defects: _defects, limits: _limits, ...summary } = examined
  const all = firstOfEachName(examined, others).sort(mildestFirst)
  return {
    ...summary,
    accepts,
    failures: all.map(({ guarantee, ending }) => ({ guarantee, ending })),
  }
}

/** The failures that the module does not accept. */
export const unaccepted = <One extends NamedFailure>(
  { accepts = [] }: { readonly accepts?: readonly string[] | undefined },
  failures: readonly One[],
): readonly One[] => failures.filter(({ ending }) => !accepts.some((name) => name === ending))

/** The mildest fault first, and wrong data before a wait. */
export const mildestFirst = byNumbers(({ guarantee, ending }: NamedFailure) => [
  ENDING_NAMES.findIndex((name) => name === ending),
  Number(guarantee !== 'invariant'),
])

/** `wrong data (late, failover) and stuck jobs (race)`; empty if there are none. */
export const failuresText = (failures: readonly NamedFailure[]): string =>
  Object.entries({ invariant: 'wrong data', progress: 'stuck jobs' })
    .flatMap(([guarantee, harm]) => {
      const own = failures.filter((one) => one.guarantee === guarantee).sort(mildestFirst)
      return own.length === 0 ? [] : `${harm} (${own.map(({ ending }) => ending).join(', ')})`
    })
    .join(' and ')

/** A sentence on these failures, if there are any. */
export const noteOn = (label: string, failures: readonly NamedFailure[]): readonly string[] =>
  failures.length === 0 ? [] : [`${label}: ${failuresText(failures)}`]
