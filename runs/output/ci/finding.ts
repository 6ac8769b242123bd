/** What a reviewer sees at a line of a file. Several findings at the same line are shown as one. */

import { fixLines } from '../text/answer-text.ts'
import type { ShownFailure } from '../text/counterexample-text.ts'
import { causeLines, failureStepLines } from '../text/counterexample-text.ts'
import { editLines } from '../text/frame-text.ts'
import { plainStyle } from '../text/style.ts'
import type { Place } from './place.ts'

/** A violated guarantee, or another reason why a check fails. */
export interface PlacedFinding {
  readonly place: Place
  /** The guarantee with its result, e.g. `ownership violated`. */
  readonly about: string
  /** What happened, in a sentence. */
  readonly sentence: string
  /** Everything else: events, and commands that show more. */
  readonly details: readonly string[]
}

/** A counterexample below its headline. A reviewer has the code beside it, so that is left out. */
export const detailLines = (failure: ShownFailure): readonly string[] => [
  ...causeLines(failure, plainStyle),
  ...failureStepLines(failure, plainStyle),
  ...editLines(failure.edits ?? [], plainStyle),
  ...fixLines(failure.repair, 'docs/', plainStyle),
]

/** Findings by their place, in the order of the first ones. */
export const byPlace = <One extends PlacedFinding>(
  findings: readonly One[],
): readonly (readonly [One, ...One[]])[] => {
  const groups = new Map<string, [One, ...One[]]>()
  for (const one of findings) {
    const key = `${one.place.file}:${one.place.line}`
    const group = groups.get(key)
    if (group === undefined) groups.set(key, [one])
    else group.push(one)
  }
  return [...groups.values()]
}

/** The text for findings at the same line: the first in full, and a line for each of the others. */
export const textOf = ([first, ...others]: readonly [PlacedFinding, ...PlacedFinding[]]): string =>
  [
    first.sentence,
    '',
    ...first.details,
    ...(others.length === 0 ? [] : ['', 'Also at this line:']),
    ...others.map(({ about, sentence }) => `- ${about}: ${sentence}`),
  ].join('\n')
