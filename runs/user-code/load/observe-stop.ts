/** Finds out whether a model reacts to SIGTERM while it is loaded: the main thread draws plans, and must not be the first to run its code. */

import type { AnyAlgorithm } from '#algorithms'
import { readCode } from '../../files/read-text.ts'
import { noteIgnoresStop, reactsToStop } from '../../engine/runner/reacts-to-stop.ts'
import { importsIn } from './source-imports.ts'

/** Part of `me.stopping` and of `me.untilStopping`. */
const ASKS = /stopping/i
const SOURCE = /\.[cm]?[jt]sx?$/i

/** Runs the model only if its source names the signal. So a model that hangs is reported with the seed of a run, as usual. */
export const observeStop = async (
  algorithm: AnyAlgorithm,
  file: string,
  findFiles: () => Promise<readonly string[]>,
): Promise<void> => {
  const files = importsIn(file).some(({ id }) => id !== 'locksim') ? await findFiles() : [file]
  if (files.some((one) => SOURCE.test(one) && ASKS.test(readCode(one)))) reactsToStop(algorithm)
  else noteIgnoresStop(algorithm)
}
