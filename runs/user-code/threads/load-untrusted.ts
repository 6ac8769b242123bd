/** Loads a user's module for a command: first in a thread that may be lost, then in this one, with permanent traps. */

import { resolve } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import { loadedAlgorithm, remember } from '../../engine/plan/loaded.ts'
import { loadAlgorithms } from '../load/load-locks.ts'
import { refuseUntrusted } from '../load/refuse-untrusted.ts'
import type { Consent } from '../load/refuse-untrusted.ts'
import { isPathReference, splitReference } from '../../engine/plan/reference.ts'
import { armLastingTraps } from '../traps/traps.ts'
import { standInFor } from './stand-in.ts'
import type { LockOutline } from './stand-in.ts'
import type { Limits } from './watch.ts'
import { openDoor } from '../load/door.ts'

interface LoadingOptions extends Limits {
  /** Whether the command makes its runs in other threads. This one then loads real code only if it turns out to need it. */
  readonly runsInThreads?: boolean
}

const rememberStandIn = async (reference: string, outline: LockOutline): Promise<void> => {
  if (loadedAlgorithm(reference) !== undefined) return
  const { loadRealLock } = await openDoor()
  const { path, exportName } = splitReference(reference)
  const file = resolve(path)
  const standIn = standInFor(outline, () => loadRealLock(path, file, exportName).lock)
  remember(reference, standIn, () => Promise.resolve(outline.files))
}

/**
 * The same as `loadAlgorithms`, for commands. A module that hangs, exits or uses all memory while it is loaded is reported
 * by its path and does no harm. A module that the user did not name is only loaded if it is part of the project.
 *
 * @throws InputError for what cannot be loaded
 */
export const loadUntrusted = async (
  references: readonly string[],
  consent: Consent = {},
  { runsInThreads = false, ...limits }: LoadingOptions = {},
): Promise<readonly AnyAlgorithm[]> => {
  refuseUntrusted(references, consent)
  const paths = references.filter(isPathReference)
  if (paths.length > 0) {
    const { dryRunLoading } = await import('./dry-run.ts')
    const outlines = await dryRunLoading(paths, limits, runsInThreads)
    await armLastingTraps()
    for (const [reference, outline] of outlines) await rememberStandIn(reference, outline)
  }
  return loadAlgorithms(references)
}
