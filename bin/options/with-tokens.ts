/** `--fencing` for every lock: skips locks that give no tokens, and names them. */

import type { AnyAlgorithm } from '#algorithms'
import { fencingOf, whyNoFencing } from '../../runs/engine/plan/fencing.ts'
import { parametersOf } from '../../runs/engine/plan/resolve.ts'
import { indented, pageOf } from '../../runs/output/text/style.ts'
import type { Style } from '../../runs/output/text/style.ts'
import type { ClassOverrides } from '../../runs/plans/scenarios/index.ts'

/** The options that this depends on. */
interface Asked extends ClassOverrides {
  readonly everyLock: boolean
}

/**
 * Separates the locks whose tokens the store can check from the others.
 *
 * @throws InputError if one of the others was named
 */
export const withTokens = (
  locks: readonly AnyAlgorithm[],
  { everyLock, parameters = {}, fencing }: Asked,
): { readonly able: readonly AnyAlgorithm[]; readonly skipped: readonly AnyAlgorithm[] } => {
  if (!everyLock) {
    for (const lock of locks) fencingOf(lock, parametersOf(lock, parameters), fencing)
    return { able: locks, skipped: [] }
  }
  const isAble = (lock: AnyAlgorithm): boolean =>
    whyNoFencing(lock, parametersOf(lock, parameters), fencing) === undefined
  return { able: locks.filter(isAble), skipped: locks.filter((lock) => !isAble(lock)) }
}

/** Names the skipped locks and gives the reason. */
export const skippedText = (skipped: readonly AnyAlgorithm[], style: Style): string => {
  const names = skipped.map(({ name }) => name).join(', ')
  const text = `skipped, because they give no fencing tokens: ${names}`
  return skipped.length === 0 ? '' : pageOf(['', ...indented(0, text, style)])
}
