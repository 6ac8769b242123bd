/** Warnings that the verdicts on real code do not cover all that it does. */

import type { AnyAlgorithm } from '#algorithms'

const LIMIT = 'locksim judges only requests with fetch or http; leave work out to use its own store'
const OWN_DATA = 'to check these data, use `locksim new --job`'

/** The warning, if there is one. `isUntested` says whether the runs left `exclusion/effect` untested. */
const workWarnings = (
  algorithm: AnyAlgorithm | undefined,
  isUntested: boolean,
): readonly string[] => {
  const work = algorithm?.realCode?.observed.work
  if (work === undefined) return []
  const { requests, changesRedis, changesDatabase = false, isSilent } = work
  const stores = [
    ...(changesRedis ? ['Redis'] : []),
    ...(changesDatabase ? ['PostgreSQL'] : []),
  ].join(' and ')
  if (!isUntested || requests.some(({ writes }) => writes)) {
    return stores === ''
      ? []
      : [`exclusion/effect does not cover the data that work changes in ${stores}; ${OWN_DATA}`]
  }
  if (stores !== '') return [`work changes only data in ${stores}; ${LIMIT}; ${OWN_DATA}`]
  if (isSilent) return [`work makes no request; ${LIMIT}`]
  return [`work makes no successful write; ${LIMIT}`]
}

/** All warnings on a lock. `isUntested` is left out if `exclusion/effect` was not checked. */
export const warningsOn = (
  algorithm: AnyAlgorithm | undefined,
  isUntested?: boolean,
): readonly string[] => [
  ...(algorithm?.realCode?.notes.warnings ?? []),
  ...(isUntested === undefined ? [] : workWarnings(algorithm, isUntested)),
]
