/** Fields of locks, checkers and results under their names in release 7df8c2d, which called a guarantee a promise. */

import type { Claim } from '#algorithms'
import type { Checker, GroupName } from '#checkers'
import { membersOf } from '#checkers'

/**
 * Sets fields of an object, which keeps its class. If a program has frozen it, the result is another object that inherits the rest.
 *
 * @param isCopied whether copies of the object get them too, and its JSON
 */
export const withFields = <Whole extends object>(
  whole: Whole,
  fields: Readonly<Record<string, unknown>>,
  isCopied: boolean,
): Whole => {
  const set = Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [
      name,
      { value, enumerable: isCopied, configurable: true, writable: true },
    ]),
  )
  return Object.entries(set).every(([name, field]) => Reflect.defineProperty(whole, name, field))
    ? whole
    : (Object.create(whole, set) as Whole)
}

/** Lets programs read `promise` in a result. Copies and files do not get it. */
export const withPromise = <Result extends { readonly guarantee?: string | undefined }>(
  result: Result,
): Result => withFields(result, { promise: result.guarantee }, false)

/** A claim of several guarantees by the name of their group. */
export interface GroupClaim {
  readonly guarantee: GroupName
  readonly from: string
}

/** A claim as programs wrote it. */
export interface OldClaim {
  readonly promise: Claim['guarantee']
  readonly from: string
}

// A copy of a claim or of a checker has only the new names, so the old ones were written by such a program.
const claimsNow = (claim: unknown): readonly unknown[] => {
  const { promise, ...rest } = (claim ?? {}) as Partial<Claim & OldClaim>
  const guarantee = promise ?? rest.guarantee
  return guarantee === undefined
    ? [claim]
    : membersOf(guarantee).map((name) => withPromise({ ...rest, guarantee: name }))
}

/** A lock whose claims have both names, with one claim for each member of a group. An invalid one stays as it is, so that its mistakes can be reported. */
export const withClaimNames = <Lock extends object>(lock: Lock): Lock => {
  const { claims } = lock as { readonly claims?: unknown }
  return Array.isArray(claims)
    ? withFields(lock, { claims: claims.flatMap(claimsNow) }, true)
    : lock
}

const KINDS = { always: 'safety', eventually: 'liveness', sometimes: 'coverage' } as const

/** The kinds of guarantees by their old names. */
export const MOODS = { safety: 'always', liveness: 'eventually', coverage: 'sometimes' } as const

/** A checker as programs wrote it. */
export type OldChecker<Guarantee extends string> = Omit<
  Checker<Guarantee>,
  'guarantee' | 'kind' | 'promise' | 'mood'
> & { readonly promise: Guarantee; readonly mood: keyof typeof KINDS }

/** A checker with both names of its guarantee and of its kind. */
export const withCheckerNames = <Guarantee extends string>(
  checker: Checker<Guarantee> | OldChecker<Guarantee>,
): Checker<Guarantee> => {
  const { promise, mood, guarantee, kind } = checker as Checker<Guarantee> &
    Partial<OldChecker<Guarantee>>
  const now = { guarantee: promise ?? guarantee, kind: mood === undefined ? kind : KINDS[mood] }
  const both = { promise: now.guarantee, mood: MOODS[now.kind] }
  return withFields(withFields(checker, now, true), both, false) as Checker<Guarantee>
}
