/** The pane with the sequence diagram. Time runs down in steps, so that a race gets as much room as a pause. */

import type { VNode } from 'preact'
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import type { LaneMark, SequenceDiagram } from '../../../explain/story/sequence/sequence-data.ts'
import type { SequenceRow } from '../../../explain/story/sequence/step-words.ts'
import { shortNamesOf } from '../../../explain/story/short-names.ts'
import { numeral } from '../words.ts'
import { laneColour, middleOf, StepRow } from './step-row.tsx'
import type { Walk } from './walk.ts'

/** A long run is drawn in parts: that of the chosen row, and one on each side. */
const PART_ROWS = 20

const LEGEND: readonly (readonly [word: string, text: string])[] = [
  ['holds', 'holds the lock'],
  ['expired', 'holds it after its lease has expired'],
  ['waits', 'waits for the lock'],
  ['doubt', 'has voted yes, and knows no decision'],
  ['paused', 'paused'],
  ['down', 'crashed'],
  ['cut', 'partitioned'],
]

const Legend = ({ sequence }: { readonly sequence: SequenceDiagram }) => {
  const words = new Set<string>(
    sequence.steps.flatMap(({ marks = [] }) =>
      marks.flatMap(([, { status, health }]) => [status, health]),
    ),
  )
  return (
    <p class="lane-legend">
      {LEGEND.filter(([word]) => words.has(word)).map(([word, text]) => (
        <span>
          <i class={`lane-bar is-${word}`} /> {text}
        </span>
      ))}
    </p>
  )
}

/** A name that is too long keeps its number. */
const NUMBER = /-\d+$/

const Heads = ({ sequence }: { readonly sequence: SequenceDiagram }) => {
  const { lanes } = sequence
  const short = [...shortNamesOf(lanes.map(({ name }) => name.replace(/ (?=\d+$)/, '-'))).values()]
  return (
    <div class="heads" aria-hidden="true">
      {lanes.map(({ name }, lane) => (
        <b title={name} style={{ '--who': laneColour(lane, sequence) }}>
          <span class="whole">
            <span>{name.replace(NUMBER, '')}</span>
            {NUMBER.exec(name)?.[0]}
          </span>
          <span class="short">{short[lane]}</span>
        </b>
      ))}
    </div>
  )
}

export const Diagram = ({
  sequence,
  walk: { rows, position, choose, toggle },
  marks,
}: {
  readonly sequence: SequenceDiagram
  readonly walk: Walk
  readonly marks: readonly (readonly LaneMark[])[]
}) => {
  const pane = useRef<HTMLDivElement>(null)
  const part = Math.floor(position / PART_ROWS)
  const first = Math.max(0, part - 1) * PART_ROWS
  const end = Math.min(rows.length, first + 3 * PART_ROWS)
  // Preact skips a node that it has rendered before, so a step renders only two rows.
  const drawn = useMemo(() => new Map<SequenceRow, VNode>(), [rows])
  const nodeOf = (row: SequenceRow, isChosen: boolean): VNode => {
    const node = (!isChosen && drawn.get(row)) || (
      <StepRow
        key={row.step}
        sequence={sequence}
        row={row}
        marks={marks[row.step] ?? []}
        isChosen={isChosen}
      />
    )
    if (!isChosen) drawn.set(row, node)
    return node
  }
  const fixed = useMemo(
    () => ({
      heads: <Heads sequence={sequence} />,
      legend: <Legend sequence={sequence} />,
      lines: (
        <div class="lifelines" aria-hidden="true">
          {sequence.lanes.map((_lane, lane) => (
            <i style={{ left: `${middleOf(lane, sequence)}%` }} />
          ))}
        </div>
      ),
    }),
    [sequence],
  )

  const chosen = rows[position]
  useLayoutEffect(() => {
    const { current } = pane
    const row = current?.querySelector<HTMLElement>('[aria-selected=true]')
    if (!current || !row) return
    // Only the pane scrolls, so that the page stays where the reader has it.
    const [outer, inner] = [current.getBoundingClientRect(), row.getBoundingClientRect()]
    const margin = Math.min(60, outer.height / 6)
    if (inner.top < outer.top + margin || inner.bottom > outer.bottom - margin)
      current.scrollTop += (inner.top + inner.bottom - outer.top - outer.bottom) / 2
  }, [chosen])

  const onClick = ({ target }: MouseEvent): void => {
    const [step, fold] = ['step', 'fold'].map((name) =>
      (target as Element).closest(`[data-${name}]`)?.getAttribute(`data-${name}`),
    )
    if (typeof fold === 'string') toggle(Number(fold))
    else if (typeof step === 'string') choose(Number(step))
  }
  const more = (row: SequenceRow | undefined, count: number, where: string) =>
    row && (
      <button type="button" class="more" onClick={() => choose(row.step)}>
        {numeral(count)} {where} rows
      </button>
    )
  return (
    <section
      class="pane diagram"
      aria-label="Messages"
      style={{ '--lanes': sequence.lanes.length }}
    >
      <div class="scrolled" ref={pane}>
        {fixed.heads}
        {more(rows[first - 1], first, 'earlier')}
        <div class="steps">
          {fixed.lines}
          <div
            role="listbox"
            aria-label="Steps"
            tabIndex={0}
            aria-activedescendant={`step-${(chosen?.step ?? 0) + 1}`}
            onClick={onClick}
          >
            {rows.slice(first, end).map((row) => nodeOf(row, row === chosen))}
          </div>
        </div>
        {more(rows[end], rows.length - end, 'later')}
      </div>
      {fixed.legend}
    </section>
  )
}
