/** Loads a user's module for a command: first in a thread that may be lost, then in this one, with permanent traps. */

import type { AnyAlgorithm } from '#algorithms'
import { loadAlgorithms } from '../load/load-locks.ts'
import { refuseUntrusted } from '../load/refuse-untrusted.ts'
import type { Consent } from '../load/refuse-untrusted.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import { armLastingTraps } from '../traps/traps.ts'
import type { Limits } from './watch.ts'

/**
 * The same as `loadAlgorithms`, for commands. A module that hangs, exits or uses all memory while it is loaded is reported
 * by its path and does no harm. A module that the user did not name is only loaded if it is part of the project.
 *
 * @throws InputError for what cannot be loaded
 */
export const loadUntrusted = async (
  references: readonly string[],
  consent: Consent = {},
  limits: Limits = {},
): Promise<readonly AnyAlgorithm[]> => {
  refuseUntrusted(references, consent)
  const paths = references.filter(isPathReference)
  if (paths.length > 0) {
    const { dryRunLoading } = await import('./dry-run.ts')
    await dryRunLoading(paths, limits)
    await armLastingTraps()
  }
  return loadAlgorithms(references)
}
