/** `--format sequence` and `--format mermaid`. Their code is loaded only if it is used. */

import type { WithAnswer } from '../../runs/explain/answer/run-answer.ts'
import { failureIn } from '../../runs/explain/story/failure.ts'
import { inspected } from '../../runs/explain/story/inspected.ts'
import { mermaidText } from '../../runs/explain/story/mermaid.ts'
import { pictureHeadline } from '../../runs/explain/story/picture/headline.ts'
import type { PictureInput } from '../../runs/explain/story/picture/picture.ts'
import { sequenceOf } from '../../runs/explain/story/sequence/sequence.ts'
import { storyOf } from '../../runs/explain/story/story.ts'
import { sequenceText } from '../../runs/output/text/sequence-text.ts'
import type { Style } from '../../runs/output/text/style.ts'

/** The sequence diagram of a run or a saved trace. */
export const diagramOf = (
  shown: WithAnswer<PictureInput>,
  format: 'sequence' | 'mermaid',
  isFull: boolean,
  style: Style,
): string => {
  const run = inspected(shown)
  const story = storyOf(run)
  const failure = failureIn(run, story)
  const sequence = sequenceOf(run, story, failure)
  if (format === 'mermaid') return mermaidText(sequence)
  const headline = failure?.headline ?? `${pictureHeadline(run, story.nearMiss, []).text}.`
  const cause = failure?.repair?.cause
  return sequenceText(
    sequence,
    cause === undefined ? headline : `${headline}\nCause: ${cause}.`,
    isFull,
    style,
  )
}
