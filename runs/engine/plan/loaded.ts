/** The locks that this thread has loaded from modules, by path. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { currentHost, hostGlobals } from './host.ts'
import { splitReference } from './reference.ts'

const byReference = new Map<string, AnyAlgorithm>()
const references = new WeakMap<AnyAlgorithm, string>()
const files = new WeakMap<AnyAlgorithm, FindFiles>()

/** Finds the files of a lock. Called only once, and only when they are needed, because it takes time. */
type FindFiles = () => Promise<readonly string[]>

/** Stores a lock under its path. The first path is the one that reports use. */
export const remember = (
  reference: string,
  algorithm: AnyAlgorithm,
  findFiles: FindFiles,
): void => {
  const absolute = currentHost().absolutePath(reference)
  let found: ReturnType<FindFiles> | undefined
  files.set(algorithm, () => (found ??= findFiles()))
  byReference.set(absolute, algorithm)
  if (references.has(algorithm)) return
  references.set(algorithm, absolute)
  hostGlobals.locksimLoaded?.(algorithm, absolute)
}

/** A changed copy of a lock, whose code is in the same module. Without this, reports on it would name no lines. */
export const inModuleOf = (lock: AnyAlgorithm, copy: AnyAlgorithm): AnyAlgorithm => {
  const absolute = references.get(lock)
  if (absolute !== undefined) references.set(copy, absolute)
  return copy
}

/** The lock that was loaded from this path, if any. */
export const loadedAlgorithm = (reference: string): AnyAlgorithm | undefined =>
  byReference.get(currentHost().absolutePath(reference))

/** The absolute path of the module that a lock was loaded from; undefined for a built-in lock. */
export const moduleOf = (algorithm: AnyAlgorithm): string | undefined => {
  const absolute = references.get(algorithm)
  return absolute === undefined ? undefined : splitReference(absolute).path
}

/**
 * The absolute paths of a lock's files: its module, everything that it imports, including packages, and what these read
 * while they are loaded. Undefined for a built-in lock.
 */
export const filesOf = (algorithm: AnyAlgorithm): ReturnType<FindFiles> | undefined =>
  files.get(algorithm)?.()

/** Whether this lock was loaded from a module. */
export const isLoaded = (algorithm: AnyAlgorithm): boolean => references.has(algorithm)

/** Whether the lock is built-in. Such a lock never hangs or crashes a thread. */
export const isTrusted = (algorithm: AnyAlgorithm): boolean => algorithms.includes(algorithm)

/** Whether another thread can load this lock. */
export const isReachable = (algorithm: AnyAlgorithm): boolean =>
  isTrusted(algorithm) || isLoaded(algorithm)

/**
 * The name of a lock in plans and on the command line: of a built-in lock its name, of a loaded one the path of its
 * module relative to the current folder. A lock that is in no file has only its name, which no command can find.
 */
export const referenceOf = (algorithm: AnyAlgorithm): string => {
  const absolute = references.get(algorithm)
  return absolute === undefined ? algorithm.name : currentHost().shownPath(absolute)
}
