/** Verdicts that differ from the recorded ones although the lock is no worse: new tokens, and new limits. */

import { isRegression } from '../endings/endings.ts'
import type { EndingName } from '../endings/endings.ts'
import { explainedBy, HARMFUL } from '../endings/hold-readers.ts'
import type { Case } from './differences.ts'
import type { EndingCase, NamedDifferences } from './named-differences.ts'

/** The endings with which a guarantee is violated now; none if one of them is not known. */
const endingsOf = (
  { guarantee, smallest }: Case,
  endings: readonly EndingCase[],
): readonly EndingName[] => {
  const about = explainedBy(guarantee)
  if (HARMFUL.includes(about)) {
    return endings.flatMap(({ name, guarantees }) => (guarantees.includes(about) ? [name] : []))
  }
  const made = smallest?.()
  return made === undefined || 'unrepeatable' in made || made.ending === undefined
    ? []
    : [made.ending.name]
}

/** The change of a verdict in a sentence, if it does not make the lock worse. */
export const harmlessChange = (
  one: Case,
  endings: readonly EndingCase[],
  { repaired, uncovered }: NamedDifferences,
): string | undefined => {
  const { guarantee, recorded, now, isClaimed } = one
  if (recorded === undefined || recorded === 'violated' || now === recorded) return undefined
  if (guarantee === 'fencing' && recorded === 'not offered') {
    const doubt = now === 'violated' ? '; in some runs they did not increase' : ''
    return `new: it gives fencing tokens${doubt}`
  }
  if (now !== 'violated' || isClaimed) return undefined
  // Data that a pause could not harm has lost its protection, unless this is the price of a repair, such as a TTL.
  const isProtectionLost = explainedBy(guarantee) === 'exclusion/effect' && repaired.length === 0
  const names = endingsOf(one, endings)
  const isHarmless = (name: EndingName): boolean => !isRegression(name) || uncovered.includes(name)
  return names.length === 0 || isProtectionLost || !names.every(isHarmless)
    ? undefined
    : `${guarantee} is recorded as ${recorded}, and is now violated by ${names.join(', ')}`
}
