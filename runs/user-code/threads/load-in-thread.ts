/** Loads the lock of a reference in a guarded thread, with permanent traps. */

import type { AnyAlgorithm } from '#algorithms'
import { LocksimBug, wordsOf } from '#sim'
import { absoluteReference } from '../../files/module-path.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { loadAlgorithms } from '../load/load-locks.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import { armLastingTraps, whileLoading } from '../traps/traps.ts'

/** A lock, and the trapped functions that its module called while it was loaded. */
export interface LoadedLock {
  readonly lock: AnyAlgorithm
  readonly calls: ReadonlyMap<string, string>
}

const load = async (reference: string): Promise<AnyAlgorithm> => {
  const [lock] = await loadAlgorithms([reference])
  if (lock === undefined) throw new LocksimBug(`nothing was loaded for ${reference}`)
  return lock
}

const loaded = new Map<string, Promise<LoadedLock>>()

const loadGuarded = async (reference: string): Promise<LoadedLock> => {
  await armLastingTraps()
  const { result, calls } = await whileLoading(() => load(reference))
  return { lock: result, calls }
}

/**
 * The lock of a reference. It is loaded once per thread, so that all tasks use the same module.
 *
 * @throws InputError when the module cannot be loaded, or exports no lock
 */
export const lockOf = async (reference: string): Promise<LoadedLock> => {
  if (!isPathReference(reference)) return { lock: await load(reference), calls: new Map() }
  const key = absoluteReference(reference)
  const before = loaded.get(key)
  if (before !== undefined) return before
  const now = loadGuarded(reference).catch((error: unknown) => {
    if (error instanceof InputError) throw error
    throw new InputError(`${reference}: threw ${wordsOf(error)} while it was loaded`)
  })
  loaded.set(key, now)
  return now
}
