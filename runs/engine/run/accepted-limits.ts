/** The limits that the owner of a lock lives with: `accepts` in its module, or `--accept`. */

import * as v from 'valibot'
import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { didYouMean, InputError } from '../plan/errors.ts'
import { isDefect, LIMITS } from '../endings/endings.ts'
import type { EndingName } from '../endings/endings.ts'

/** The names that some workload may accept. */
const ACCEPTABLE = ['interrupted', ...LIMITS] as const

const expectedFor = (input: unknown): string =>
  isDefect(input as EndingName)
    ? 'a limit: a defect cannot be accepted'
    : `a limit${didYouMean(String(input), LIMITS)}: ${LIMITS.join(', ')}`

export const acceptsSchema = v.array(
  v.picklist(ACCEPTABLE, ({ input }) => expectedFor(input)),
  "a list of limits, such as ['late', 'failover']",
)

/**
 * The limits that a lock accepts, with those of a request.
 *
 * @throws InputError for a name that is no limit
 */
export const acceptedBy = (
  algorithm: AnyAlgorithm,
  asked: readonly string[] = [],
): readonly EndingName[] => {
  const { accepts = [] } = algorithm
  // A job that sends a mail cannot be made safe against a crash.
  const names = isOperation(algorithm) ? (['interrupted', ...LIMITS] as const) : LIMITS
  const wrong = asked.find((name) => !names.some((known) => known === name))
  if (wrong !== undefined)
    throw new InputError(`--accept: found "${wrong}", expected ${expectedFor(wrong)}`)
  return names.filter((name) => accepts.includes(name) || asked.includes(name))
}

/** Whether one of these failures fails a search: a defect of a lock, or whatever an operation does not accept. */
export const hasDecidingFailure = (
  algorithm: AnyAlgorithm,
  failures: readonly { readonly ending?: EndingName | undefined }[],
  asked: readonly string[] | undefined,
): boolean =>
  failures.some(({ ending }) =>
    isOperation(algorithm)
      ? acceptedBy(algorithm, asked).every((name) => name !== ending)
      : isDefect(ending),
  )

/** The note on limits that only the new version of a lock accepts. */
export const newlyAccepted = (
  before: readonly string[] = [],
  after: readonly string[] = [],
): readonly string[] => {
  const added = after.filter((name) => !before.includes(name))
  return added.length === 0 ? [] : [`its \`accepts\` has grown by ${added.join(', ')}`]
}
