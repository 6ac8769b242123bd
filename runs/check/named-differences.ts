/** Compares the defects of a lock with the recorded ones, by name. */

import { endingText } from '../endings/ending-text.ts'
import type { AnyAlgorithm } from '#algorithms'
import { isDefect, isRegression } from '../endings/endings.ts'
import type { EndingName } from '../endings/endings.ts'
import type { Explained, Unrepeatable } from '../explore/smallest.ts'
import type { CheckDifference } from './differences.ts'

/** A defect or a limit that the lock has now. */
export interface EndingCase {
  readonly name: EndingName
  /** Whether a recorded counterexample shows it. */
  readonly hasFile: boolean
  /** The guarantees that it violates. */
  readonly guarantees: readonly string[]
  /** Its smallest counterexample in the fresh runs or the probes; undefined if only a recorded one shows it. */
  readonly smallest: (() => Explained | Unrepeatable) | undefined
}

/** The names that are recorded: those that make a lock worse. Whether a few runs meet another limit is a matter of luck. */
export const namesToRecord = (cases: readonly EndingCase[]): readonly EndingName[] =>
  cases.map(({ name }) => name).filter(isRegression)

/** The result of comparing names. */
export interface NamedDifferences {
  /** Recorded defects that are gone. */
  readonly repaired: readonly string[]
  /** Defects that did no harm before such a repair. */
  readonly uncovered: readonly EndingName[]
  /** Defects, and limits that make the lock worse, that are not recorded. */
  readonly added: readonly EndingCase[]
}

/** Compares names. Records of earlier versions of locksim have none, so nothing differs from them. */
export const compareNames = (
  recorded: readonly string[] | undefined,
  cases: readonly EndingCase[],
): NamedDifferences => {
  if (recorded === undefined) return { repaired: [], uncovered: [], added: [] }
  const repaired = recorded.filter(
    (name) => isDefect(name as EndingName) && cases.every((one) => one.name !== name),
  )
  const added = cases.filter(({ name }) => isRegression(name) && !recorded.includes(name))
  // While nobody could take over the lock, a lease that was not renewed did no harm.
  const isUncovered = ({ name }: EndingCase): boolean =>
    name === 'not-renewed' && repaired.includes('never-expires')
  return {
    repaired,
    uncovered: added.filter(isUncovered).map(({ name }) => name),
    added: added.filter((one) => !isUncovered(one)),
  }
}

/** The difference for a defect or a limit that is not recorded. */
export const differenceOfAdded = (
  algorithm: AnyAlgorithm,
  { name, smallest }: EndingCase,
): readonly CheckDifference[] => {
  const made = smallest?.()
  if (made === undefined) return []
  const common = { guarantee: undefined, file: undefined, counterexample: undefined }
  if ('unrepeatable' in made) return [{ ...common, kind: 'fails', message: made.unrepeatable }]
  const { counterexample, ending, repair } = made
  if (ending?.name !== name) return []
  const message = `${counterexample.guarantee} is violated by a new ${isDefect(name) ? 'mistake' : 'limit'}, ${name}: ${endingText(algorithm, ending)}`
  const guarantee = counterexample.guarantee as CheckDifference['guarantee']
  return [
    { ...common, kind: 'broken', guarantee, message, counterexample, ...(repair && { repair }) },
  ]
}

/** What has changed by name without making the lock worse, a sentence each. */
export const notesOfNames = ({ repaired, uncovered }: NamedDifferences): readonly string[] => [
  ...repaired.map((name) => `the mistake ${name} is no longer found`),
  ...uncovered.map((name) => `the mistake ${name} was hidden before`),
]
