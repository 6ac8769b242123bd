/** The warning that `exclusion/effect` does not cover what the `work` of real code does. */

import type { AnyAlgorithm } from '#algorithms'

const LIMIT = 'locksim judges only requests with fetch or http; leave work out to use its own store'

/** The warning, if there is one. `isUntested` says whether the runs left `exclusion/effect` untested. */
export const workWarnings = (
  algorithm: AnyAlgorithm | undefined,
  isUntested: boolean,
): readonly string[] => {
  const work = algorithm?.observedWork
  if (work === undefined) return []
  const { requests, changesRedis, changesDatabase = false, isSilent } = work
  const stores = [
    ...(changesRedis ? ['Redis'] : []),
    ...(changesDatabase ? ['PostgreSQL'] : []),
  ].join(' and ')
  if (!isUntested || requests.some(({ writes }) => writes)) {
    return stores === ''
      ? []
      : [`exclusion/effect does not cover the data that work changes in ${stores}`]
  }
  if (stores !== '') return [`work changes only data in ${stores}; ${LIMIT}`]
  if (isSilent) return [`work makes no request; ${LIMIT}`]
  return [`work makes no successful write; ${LIMIT}`]
}

/** The same for one run. */
export const workWarningsOfRun = (ended: {
  readonly algorithm?: AnyAlgorithm | undefined
  readonly verdicts: readonly { readonly guarantee: string; readonly verdict: string }[]
}): readonly string[] =>
  workWarnings(
    ended.algorithm,
    ended.verdicts.some(
      ({ guarantee, verdict }) => guarantee === 'exclusion/effect' && verdict === 'untested',
    ),
  )
