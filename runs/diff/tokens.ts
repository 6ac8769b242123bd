/** Fencing tokens in a comparison: whether a version has gained or lost them, and which store each version gets. */

import { givesOf } from '#algorithms'
import type { AnyAlgorithm, Fencing } from '#algorithms'
import { fencingOf, whyNoFencing } from '../plan/fencing.ts'
import { parametersOf } from '../plan/resolve.ts'
import type { ClassOverrides } from '../scenarios/index.ts'

/** What the store checks for this version, if the user asked for this: nothing if the version gives no tokens. */
export const fencingFor = (
  algorithm: AnyAlgorithm,
  { parameters = {}, fencing }: ClassOverrides,
): Fencing | undefined => {
  if (fencing === undefined) return undefined
  const why = whyNoFencing(algorithm, parametersOf(algorithm, parameters), fencing)
  return why === undefined ? fencing : 'off'
}

/** The new version gives tokens and the old one did not; the reverse; or it still gives them, and its store no longer checks. */
export const TOKEN_CHANGES = ['new', 'lost', 'unchecked'] as const

/** One of them. */
export type TokenChange = (typeof TOKEN_CHANGES)[number]

/** How the tokens of a lock have changed; undefined if they have not. */
export const tokenChangeOf = (
  versions: readonly [before: AnyAlgorithm, after: AnyAlgorithm],
  options: ClassOverrides,
): TokenChange | undefined => {
  const [before, after] = versions.map((algorithm) => {
    const parameters = parametersOf(algorithm, options.parameters ?? {})
    return {
      gives: givesOf(algorithm, parameters).token,
      checks: fencingOf(algorithm, parameters, fencingFor(algorithm, options)) !== 'off',
    }
  })
  if (before?.gives !== after?.gives) return after?.gives === true ? 'new' : 'lost'
  return before?.checks === true && after?.checks === false ? 'unchecked' : undefined
}
