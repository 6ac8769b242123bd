/** The three linked panes below the overview: messages, state and source. */

import { useMemo } from 'preact/hooks'
import type { SequenceDiagram } from '../../../explain/story/sequence/sequence-data.ts'
import { marksOf } from '../../../explain/story/sequence/state-at.ts'
import { numeral } from '../words.ts'
import { Diagram } from './diagram.tsx'
import { SourcePane } from './source-pane.tsx'
import { StatePane } from './state-pane.tsx'
import { rowSentence } from './step-row.tsx'
import type { Walk } from './walk.ts'

export const Viewer = ({
  sequence,
  walk,
  hasLinks,
}: {
  readonly sequence: SequenceDiagram
  readonly walk: Walk
  /** Whether the address of the page names the step. */
  readonly hasLinks: boolean
}) => {
  const { steps, lanes, opensAt, violatedAt, waits } = sequence
  const { rows, position, choose, move } = walk
  const marks = useMemo(() => marksOf(steps, lanes.length), [steps, lanes])
  const row = rows[position]
  if (row === undefined) return null
  const first = row.isFolded && row.fold ? row.fold.first : row.step
  const numbers =
    first === row.step
      ? `Step ${numeral(first + 1)}`
      : `Steps ${numeral(first + 1)} to ${numeral(row.step + 1)}`
  const jump = (step: number, label: string) => (
    <button type="button" aria-pressed={step === row.step} onClick={() => choose(step)}>
      {label}
    </button>
  )
  return (
    <section class="viewer" aria-label="Steps of the run">
      <div class="stepper">
        <h2>
          {numbers} of {numeral(steps.length)}
        </h2>
        <button
          type="button"
          aria-label="Step back"
          disabled={position === 0}
          onClick={() => move(-1)}
        >
          ←
        </button>
        <button
          type="button"
          aria-label="Step forward"
          disabled={position === rows.length - 1}
          onClick={() => move(1)}
        >
          →
        </button>
        {violatedAt !== undefined && opensAt !== violatedAt && jump(opensAt, 'Where it goes wrong')}
        {violatedAt !== undefined && jump(violatedAt, 'Violation')}
        {hasLinks && (
          <a href={`#step=${row.step + 1}`} class="step-link">
            Link to this step
          </a>
        )}
      </div>
      <p class="spoken" role="status">
        {rowSentence(sequence, row)}
      </p>
      {waits.length > 0 && (
        <section class="waits" aria-label="Who waits for what">
          <h3>Who waits for what</h3>
          <ul>
            {waits.map((text) => (
              <li>{text}</li>
            ))}
          </ul>
        </section>
      )}
      <div class="panes">
        <Diagram sequence={sequence} walk={walk} marks={marks} />
        <StatePane sequence={sequence} steps={[first, row.step]} marks={marks[row.step] ?? []} />
        <SourcePane sequence={sequence} places={steps[row.step]?.sources ?? []} />
      </div>
    </section>
  )
}
