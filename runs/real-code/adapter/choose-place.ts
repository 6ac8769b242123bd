/** Chooses the lock among the things that `acquire` has left on the servers, or says why that is not possible. */

import { InputError } from '../../engine/plan/errors.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { runTrial } from '../../engine/runner/trial.ts'
import { checkersFor } from '../../engine/workloads/index.ts'
import { usualBackend } from './backends/endpoints.ts'
import type { CalmResult } from './calm-run.ts'
import type {
  Backend,
  BackendService,
  CandidateWatch,
  FoundPlace,
  LockPlace,
  PlaceCandidate,
} from './backends/backend.ts'
import { keyLine } from './module-exports.ts'
import type { Declared } from './module-exports.ts'
import { undeclaredPermits } from './permits/admitted-clients.ts'
import { realLock } from './real-lock.ts'
import type { RealLock } from './real-lock.ts'

/** All that `acquire` had taken still existed when `release` returned. */
export class NotFreed extends InputError {}

/** Among several that exist only while the lock is held, the one that is named like a lock; of several such, the one that expires. */
const mostLikely = <One extends PlaceCandidate>(all: readonly One[]): readonly One[] => {
  const named = all.filter(({ isNamedLock }) => isNamedLock)
  const expiring = named.filter(({ expires }) => expires)
  return [named, expiring].find(({ length }) => length === 1) ?? all
}

/** The place of a lock that leaves nothing on its servers. */
const nowhere = (service: BackendService): LockPlace => ({
  service,
  name: '',
  text: 'nothing on its servers',
  holders: () => [],
  writers: () => [],
  exists: () => false,
})

/** A lock that keeps a second client out is not broken: locksim has not found its place. */
const letsTwoIn = (lock: RealLock): boolean => {
  const algorithm = realLock(lock)
  const checkers = checkersFor(algorithm, 'exclusion/belief')
  const workload = { startMs: [0, 100], workMs: 500 }
  return (
    runTrial(new Runner(algorithm), { workload, horizonMs: 5_000 }, { checkers }).verdicts[0]
      ?.verdict === 'violated'
  )
}

/**
 * The place of the lock, and whether it is still there after the release.
 *
 * @throws InputError with the line to add, if there is none or more than one
 */
export const choosePlace = (
  path: string,
  calm: CalmResult<readonly (CandidateWatch & { readonly backend: Backend })[]>,
  declared: Declared,
  lock: RealLock,
): FoundPlace & Pick<RealLock, 'freesLate'> & { readonly stays: boolean } => {
  const { watches, endpoints, events } = calm
  const { key } = declared
  const { isHandedOut = false } = lock.form
  const mayStay = lock.form.mayStay?.(lock) === true
  const held = watches
    .filter(({ backend }) => backend.handsOut || !isHandedOut)
    .flatMap((watch) => watch.candidates(endpoints).map((one) => ({ ...one, of: watch.backend })))
  const freed = held.filter(({ isLeft }) => !isLeft)
  const candidates =
    key === undefined
      ? mostLikely(mayStay && freed.length === 0 ? held : freed)
      : held.filter(({ name }) => name === key)
  const [found, ...others] = candidates
  if (found !== undefined && others.length === 0) return { ...found.choose(), stays: found.isLeft }

  const shown = candidates.length > 0 ? candidates : held
  const names = shown.map(({ name }) => name)
  const used = watches.findLast(({ backend }) => endpoints[backend.service].length > 0)?.backend
  const backend = shown.at(-1)?.of ?? used ?? usualBackend(lock)
  const words = backend.complaints
  // Work in the transaction of the lock writes, so there a shared lock is a mistake.
  const mayBeShared = held.length === 0 && lock.transaction === undefined
  const missing =
    backend.missingIn?.(events) ?? (mayBeShared ? backend.whyShared?.(events) : undefined)
  if (lock.form.loadsBroken === true && key === undefined && missing === undefined) {
    // A counter of tokens stays, too, but never expires.
    const expiring = held.filter(({ expires }) => expires)
    const [left, ...more] = mostLikely(expiring.length > 0 ? expiring : held)
    if (left === undefined && used !== undefined) {
      const flaw = { rule: 'one-holder', hint: words.none }
      const unseen = { place: nowhere(used.service), leaseMs: Infinity, endpoints }
      if (letsTwoIn({ ...lock, ...unseen })) return { ...unseen, flaw, stays: false }
    }
    if (left !== undefined && more.length + freed.length === 0 && lock.freesLate === true) {
      const flaw = { rule: 'release-frees', hint: words.stays(left.name) }
      return { ...left.choose(), flaw, freesLate: false, stays: true }
    }
  }
  const problem = (): string => {
    if (key !== undefined) return words.unknown(key, names)
    const [first] = names
    if (first === undefined) return missing ?? words.none
    return names.length === 1
      ? `${words.stays(first)} To test the lock as it is, add ${keyLine(first)}`
      : words.several(names)
  }
  const stays = key === undefined && !isHandedOut && held.length > 0 && candidates.length === 0
  const why =
    lock.form.whyUnclear?.(backend, names, declared) ??
    undeclaredPermits({ ...lock, endpoints }) ??
    problem()
  throw new (stays ? NotFreed : InputError)(`${path}: ${why}`)
}
