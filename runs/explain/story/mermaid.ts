/** A sequence diagram in the notation of Mermaid, for issues and wikis that draw it. */

import { countOf, numeral } from '#checkers'
import { highlightSteps } from './sequence/highlight-steps.ts'
import type { SequenceDiagram, SequenceStep } from './sequence/sequence-data.ts'
import { sequenceOf } from './sequence/sequence.ts'
import type { SequenceInput } from './sequence/sequence.ts'
import { marksOf } from './sequence/state-at.ts'
import { lanesText, repliesText, rowsOfSequence } from './sequence/step-words.ts'
import type { Story } from './story.ts'

type Diagram = Pick<SequenceDiagram, 'lanes' | 'steps' | 'folds' | 'opensAt'>

/** Mermaid refuses a text of more than 50,000 characters, and GitHub a comment of more than 65,536. */
const CHARACTERS_MAX = 40_000
const ROWS_MAX = 120
const TEXT_MAX = 300

/**
 * A text in which only letters, digits and a few signs are left as they are. Everything else could end the line, begin a directive or be taken
 * for markup, so it becomes an entity in the notation of Mermaid: `#59;`.
 */
const escaped = (text: string): string =>
  (text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX - 1)}…` : text)
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[^\p{L}\p{N} .,()/→…✗×-]/gu, (sign) => `#${sign.codePointAt(0)};`)

const idOf = (lane: number | undefined): string => `n${(lane ?? 0) + 1}`

const noteLine = ({ lanes }: Diagram, about: readonly number[], text: string): string => {
  const ends = about.length === 0 ? [0, lanes.length - 1] : [about[0], about.at(-1)]
  return `Note over ${[...new Set(ends.map(idOf))].join(',')}: ${escaped(text)}`
}

const ARROWS = { message: '->>', sent: '-)', lost: '-x', reply: '-->>' } as const

/** Mermaid has no arrow with several heads. One to the last receiver names them all. */
const stepLines = (diagram: Diagram, step: SequenceStep): readonly string[] => {
  const { atMs, kind, from, to, text, remarks = [], isHarm } = step
  const time = `${numeral(atMs)} ms ${isHarm ? '✗ ' : ''}`
  if (kind === 'note' || kind === 'fault')
    return [noteLine(diagram, from, time + [text, ...remarks].join(', '))]
  const [sender, receiver] = [idOf(from.at(-1)), idOf(to.at(-1))]
  const group = [from, to].flatMap((lanes, side) =>
    lanes.length > 1 ? ` (${side === 0 ? 'from' : 'to'} ${lanesText(diagram, lanes)})` : [],
  )
  const replies = repliesText(diagram, step)
  return [
    `${sender}${ARROWS[kind]}${receiver}: ${escaped(time + text + group.join(''))}`,
    ...(replies === undefined ? [] : [`${receiver}-->>${sender}: ${escaped(replies)}`]),
    ...remarks.map((remark) => noteLine(diagram, to, remark)),
  ]
}

/** At most `rowsMax` rows around the one at which things go wrong. */
const diagramText = (diagram: Diagram, rowsMax: number): string => {
  const { lanes, steps, opensAt } = diagram
  const all = rowsOfSequence(diagram, () => false)
  const wanted = all.findIndex(({ step }) => step >= opensAt) - Math.floor((rowsMax * 2) / 3)
  const first = Math.max(0, Math.min(wanted, all.length - rowsMax))
  const rows = all.slice(first, first + rowsMax)
  const leftOut = (count: number, where: string) =>
    count > 0 ? [noteLine(diagram, [], `${countOf(count, `${where} row`)} left out`)] : []
  const marks = marksOf(steps, lanes.length)
  const active = new Set<number>()
  /** The time in the critical section is a bar. */
  const bars = (step: number) =>
    lanes.flatMap((_lane, lane) => {
      const holds = ['holds', 'expired'].includes(marks[step]?.[lane]?.status ?? '')
      if (holds === active.has(lane)) return []
      if (!active.delete(lane)) active.add(lane)
      return `${holds ? '' : 'de'}activate ${idOf(lane)}`
    })
  const lines = [
    ...lanes.map(({ name }, lane) => `participant ${idOf(lane)} as ${escaped(name)}`),
    ...leftOut(first, 'earlier'),
    ...rows.flatMap(({ step, fold, isFolded }) => [
      ...(isFolded && fold
        ? [noteLine(diagram, [], fold.text)]
        : stepLines(diagram, steps[step] as SequenceStep)),
      ...bars(step),
    ]),
    ...leftOut(all.length - first - rows.length, 'later'),
    ...bars(-1),
  ]
  return ['sequenceDiagram', ...lines.map((line) => `  ${line}`), ''].join('\n')
}

export const mermaidText = (diagram: Diagram, rowsMax = ROWS_MAX): string => {
  const text = diagramText(diagram, rowsMax)
  return text.length > CHARACTERS_MAX && rowsMax > 1
    ? mermaidText(diagram, Math.floor(rowsMax / 2))
    : text
}

/**
 * A Mermaid `sequenceDiagram` of the events that explain how this guarantee was violated, or the first violated one if left out. Names and
 * texts may come from anywhere: they cannot add anything to the diagram.
 *
 * @param run the run of the story, with its events. The diagram then has its messages, as with `--format mermaid`.
 */
export const mermaidOf = (story: Story, guarantee?: string, run?: SequenceInput): string =>
  mermaidText(
    run === undefined
      ? highlightSteps(story, guarantee)
      : sequenceOf(run, story, guarantee === undefined ? undefined : { guarantee }),
  )
