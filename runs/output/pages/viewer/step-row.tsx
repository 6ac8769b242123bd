/** One row of the sequence diagram: its label, its arrows, and the bars of the lanes that it crosses. */

import { withShortTimes } from '../../../engine/plan/time-words.ts'
import type {
  LaneMark,
  SequenceDiagram,
  SequenceStep,
} from '../../../explain/story/sequence/sequence-data.ts'
import { repliesText, stepSentence } from '../../../explain/story/sequence/step-words.ts'
import type { SequenceRow } from '../../../explain/story/sequence/step-words.ts'
import { COLOURS } from '../chart/drawing.ts'
import { momentText } from '../words.ts'

/** The middle of a lane, in percent. */
export const middleOf = (lane: number, { lanes }: SequenceDiagram): number =>
  ((lane + 0.5) / lanes.length) * 100

/** The clients come first, and have the colours of the overview. */
export const laneColour = (lane: number, { lanes }: SequenceDiagram): string => {
  const { role, node = '' } = lanes[lane] ?? {}
  const number = Number(/\d+$/.exec(node)?.[0] ?? 1)
  return role === 'client'
    ? `var(--client-${((number + COLOURS - 1) % COLOURS) + 1})`
    : 'var(--soft)'
}

interface Drawn {
  readonly sequence: SequenceDiagram
}

const Arrow = ({
  sequence,
  kind,
  from,
  to,
}: Drawn & Pick<SequenceStep, 'kind' | 'from' | 'to'>) => {
  const all = [...from, ...to].map((lane) => middleOf(lane, sequence))
  const [left, right] = [Math.min(...all), Math.max(...all)]
  const at = (lane: number) => ({ left: `${middleOf(lane, sequence)}%` })
  return (
    <div class={`arrow is-${kind}`} aria-hidden="true">
      {to.length > 0 && <i class="shaft" style={{ left: `${left}%`, width: `${right - left}%` }} />}
      {from.map((lane) => (
        <i class="tail" style={at(lane)} />
      ))}
      {to.map((lane) => (
        <i class={lane > (from[0] ?? 0) ? 'head right' : 'head left'} style={at(lane)} />
      ))}
    </div>
  )
}

/** A label begins at its first lane, unless it needs more room. */
const Label = ({
  left,
  class: name,
  children,
}: {
  readonly left: number
  readonly class: string
  readonly children: string
}) => (
  <p class={`label ${name}`}>
    <i style={{ flexBasis: `${left}%` }} />
    <span>{children}</span>
  </p>
)

const StepBody = ({ sequence, step }: Drawn & { readonly step: SequenceStep }) => {
  const { kind, from, to, text, replies = [], remarks = [], isHarm } = step
  const first = Math.min(...from, ...to)
  const left = Number.isFinite(first) ? middleOf(first, sequence) : 0
  const sign = isHarm ? '✗ ' : kind === 'fault' ? '⚡ ' : ''
  const reply = repliesText(sequence, step)
  return (
    <>
      <Label left={left} class={to.length === 0 ? `is-${kind}` : 'is-request'}>
        {sign + (to.length === 0 ? withShortTimes(text) : text)}
      </Label>
      <Arrow sequence={sequence} kind={kind} from={from} to={to} />
      {reply !== undefined && (
        <>
          <Label left={left} class="is-request">
            {reply}
          </Label>
          <Arrow
            sequence={sequence}
            kind="reply"
            from={replies.flatMap((one) => one.from)}
            to={from}
          />
        </>
      )}
      {remarks.map((remark) => (
        <Label left={left} class="remark">
          {withShortTimes(remark)}
        </Label>
      ))}
    </>
  )
}

/** What a screen reader says for a row. */
export const rowSentence = (
  sequence: SequenceDiagram,
  { step: index, fold, isFolded }: SequenceRow,
): string => {
  const step = sequence.steps[index] as SequenceStep
  if (isFolded && fold) return `${fold.text}. Enter shows them`
  const prefix = step.isHarm ? 'Violation: ' : step.kind === 'fault' ? 'Fault: ' : ''
  return [prefix + stepSentence(sequence, step), ...(step.remarks ?? [])].join('; ')
}

export const StepRow = ({
  sequence,
  row,
  marks,
  isChosen,
}: Drawn & {
  readonly row: SequenceRow
  readonly marks: readonly LaneMark[]
  readonly isChosen: boolean
}) => {
  const { fold, isFolded } = row
  const step = sequence.steps[row.step] as SequenceStep
  const time = momentText(sequence.steps[isFolded && fold ? fold.first : row.step]?.atMs ?? 0, true)
  return (
    <div
      role="option"
      id={`step-${row.step + 1}`}
      data-step={row.step}
      aria-selected={isChosen}
      class={step.isHarm && !isFolded ? 'step-row is-harm' : 'step-row'}
    >
      <time>{time}</time>
      <span class="spoken">{rowSentence(sequence, row)}</span>
      <div class="lanes" aria-hidden="true">
        {marks.map(({ status, health }, lane) =>
          status === 'idle' && health === 'up' ? null : (
            <i
              class={`lane-bar is-${status} is-${health}`}
              style={{ left: `${middleOf(lane, sequence)}%`, '--who': laneColour(lane, sequence) }}
            />
          ),
        )}
        {fold && (
          <p class="label fold" data-fold={fold.first}>
            <span>{`${isFolded ? '▸' : '▾'} ${fold.text}`}</span>
          </p>
        )}
        {!isFolded && <StepBody sequence={sequence} step={step} />}
      </div>
    </div>
  )
}
