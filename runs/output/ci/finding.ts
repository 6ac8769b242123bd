/** What a reviewer sees at a line of a file. Several findings at the same line are shown as one. */

import { numeral } from '#checkers'
import { highlightsOf } from '../../explain/story/highlights.ts'
import type { Story } from '../../explain/story/story.ts'
import { clashSign, rowText } from '../text/story-text.ts'
import { plainStyle } from '../text/style.ts'
import { signed } from '../verdict-signs.ts'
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

/** The events that explain how a guarantee was violated, one per line, for pages without columns. */
export const eventLines = (story: Story, guarantee: string): readonly string[] => {
  const { rows, clashes } = highlightsOf(story, guarantee)
  return rows.map((row) => {
    const sign = clashSign(row, clashes)
    const mark = sign === undefined ? '' : `${signed(sign, plainStyle)} `
    const subject = row.actor === '' ? '' : `${row.actor}: `
    return `${numeral(row.atMs)} ms  ${mark}${subject}${rowText(row)}`
  })
}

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
