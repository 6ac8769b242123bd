/** The words for a step that all three drawings share, and the rows that they draw. */

import { nodesText } from '../../../engine/requests/nodes-text.ts'
import type { SequenceDiagram, SequenceFold, SequenceStep } from './sequence-data.ts'

type Lanes = Pick<SequenceDiagram, 'lanes'>

export const lanesText = ({ lanes }: Lanes, some: readonly number[]): string =>
  nodesText(some.map((lane) => lanes[lane]?.name ?? ''))

/** `ok`, or `ok (redis-1, redis-2), null (redis-3)`; undefined if no reply came right away. */
export const repliesText = (sequence: Lanes, { replies, to }: SequenceStep): string | undefined =>
  replies
    ?.map(({ text, from }) =>
      from.length === to.length ? text : `${text} (${lanesText(sequence, from)})`,
    )
    .join(', ')

/** A step without its arrow: `client-1 to redis: GET lock → null`. */
export const stepSentence = (sequence: Lanes, step: SequenceStep): string => {
  const { from, to, text } = step
  if (to.length === 0) return text
  const replies = repliesText(sequence, step)
  return `${lanesText(sequence, from)} to ${lanesText(sequence, to)}: ${text}${replies === undefined ? '' : ` → ${replies}`}`
}

/** A step, or the last step of a closed fold. */
export interface SequenceRow {
  readonly step: number
  /** For the first step of an open fold, too. */
  readonly fold?: SequenceFold
  readonly isFolded: boolean
}

export const rowsOfSequence = (
  { steps, folds }: Pick<SequenceDiagram, 'steps' | 'folds'>,
  isOpen: (fold: SequenceFold) => boolean,
): readonly SequenceRow[] => {
  const byFirst = new Map(folds.map((fold) => [fold.first, fold]))
  const rows: SequenceRow[] = []
  for (let step = 0; step < steps.length; step++) {
    const fold = byFirst.get(step)
    const isFolded = fold !== undefined && !isOpen(fold)
    if (isFolded) step = fold.last
    rows.push({ step, isFolded, ...(fold && { fold }) })
  }
  return rows
}
