/** The ways to use a lock. If its source does not show which one is right, they are tried. */

import { clientsWanted, neededOf, OPTIONS, takesOwner } from './arguments.ts'
import type { Parameter } from './function-signature.ts'
import type { FoundLock } from './find-lock.ts'

/** Calls that release the value returned by `acquire`, if the lock has no method for this. */
const BY_VALUE = [
  'held.release()',
  'held.unlock()',
  'held()',
  'held[Symbol.asyncDispose]()',
] as const

/** Fields of a result that say whether the lock was acquired. */
const FLAGS = ['acquired', 'success', 'ok', 'locked'] as const

/** One way to use a lock. */
export interface Usage {
  /** Whether `acquire` returns a value, or nothing because it waits until it has the lock. */
  readonly returns: 'a value' | 'nothing'
  /** The field of the value that says whether the lock was acquired; undefined if the value itself does. */
  readonly flag?: string | undefined
  /** The field of the value that is passed to `release`; undefined to pass the whole value. */
  readonly field?: string | undefined
  /** The call that releases the value; undefined if the value is passed to `release` of the lock. */
  readonly releasing?: (typeof BY_VALUE)[number] | undefined
}

/** Whether a parameter of `release` gets the same argument as one of `acquire`, such as the name of the lock. */
export const isShared = (parameter: Parameter, { acquire, release }: FoundLock): boolean => {
  const { name, fields } = parameter
  const isSame = acquire.parameters.some((other) => other.name === name)
  // A token that `acquire` does not get under this name is its result.
  if (takesOwner([parameter])) return takesOwner(acquire.parameters) && (isSame || name !== 'token')
  if (fields.length > 0) return false
  if (OPTIONS.test(name) && release?.parameters[0] !== parameter) return true
  return /name|key|resource/i.test(name) || isSame
}

/** Whether a parameter of `release` gets the value returned by `acquire`. */
export const isValue = (parameter: Parameter, lock: FoundLock): boolean =>
  clientsWanted([parameter]) === 'none' && !isShared(parameter, lock)

/** The ways to release it, the most likely first. */
const releasesOf = ({ acquire, release }: FoundLock): readonly Usage['releasing'][] => {
  if (release === undefined) return BY_VALUE
  const [byRelease, byUnlock] = BY_VALUE
  return acquire.returned.has('release') || acquire.returned.has('unlock')
    ? [byRelease, byUnlock, undefined]
    : [undefined, byRelease, byUnlock]
}

/** The possible ways to use a lock, the most likely first. */
export const usagesOf = (lock: FoundLock): readonly Usage[] => {
  const { acquire, release, isAround } = lock
  if (isAround) return [{ returns: 'nothing' }]
  const wanted = neededOf(release?.parameters ?? []).find((each) => isValue(each, lock))
  const field =
    wanted?.fields.length === 0
      ? [wanted.name, 'token'].find((name) => acquire.returned.has(name))
      : undefined
  // A parameter that is called `lock` is the whole value, even if that has a token.
  const isWhole = /^(?:lock|held|handle|lease)$/i.test(wanted?.name ?? '') && field === 'token'
  const fields =
    field === undefined ? [undefined] : isWhole ? [undefined, field] : [field, undefined]
  const flags = [...FLAGS.filter((name) => acquire.returned.has(name)), undefined]
  const usages = flags.flatMap((flag) =>
    releasesOf(lock).flatMap((releasing) =>
      (releasing === undefined ? fields : [undefined]).map((part): Usage => ({
        returns: 'a value',
        flag,
        field: part,
        releasing,
      })),
    ),
  )
  const mayReturnNothing = release !== undefined && wanted === undefined
  if (!mayReturnNothing) return usages
  // Never before those that test the value: a result that says "not acquired" must not be ignored.
  const after = usages.findLastIndex(({ releasing }) => releasing === undefined) + 1
  return usages.toSpliced(after, 0, { returns: 'nothing' })
}
