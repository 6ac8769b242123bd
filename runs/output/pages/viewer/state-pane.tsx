/** The pane with the state after the chosen step. */

import { useLayoutEffect, useRef } from 'preact/hooks'
import type { LaneMark, SequenceDiagram } from '../../../explain/story/sequence/sequence-data.ts'
import { stateGroups } from './state-groups.ts'
import type { ListedEntry } from './state-groups.ts'
import { laneColour } from './step-row.tsx'

const HEALTH = { up: '', cut: 'partitioned', paused: 'paused', down: 'crashed' } as const

const Entry = ({ entry: { name, text, change, was } }: { readonly entry: ListedEntry }) => (
  <li class={`${name === 'its clock' ? 'clock' : 'entry'}${change ? ` is-${change}` : ''}`}>
    {change === 'removed' ? (
      <del>
        <b>{name}</b> {text}
      </del>
    ) : (
      <>
        <b>{name}</b> {text}
      </>
    )}
    {change && <em> {was === undefined ? change : `was ${was}`}</em>}
  </li>
)

export const StatePane = ({
  sequence,
  steps,
  marks,
}: {
  readonly sequence: SequenceDiagram
  /** The first and the last step of the chosen row. */
  readonly steps: readonly [number, number]
  readonly marks: readonly LaneMark[]
}) => {
  const pane = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const { current } = pane
    const changed = current
      ?.querySelector('.is-changed, .is-new, .is-removed')
      ?.getBoundingClientRect()
    if (!current || !changed) return
    const { top, bottom } = current.getBoundingClientRect()
    if (changed.top < top || changed.bottom > bottom)
      current.scrollTop += changed.top - (top + bottom) / 2
  }, [steps[1]])
  const hasServers = sequence.lanes.some(({ role }) => role === 'server')
  return (
    <section class="pane state" aria-label="State">
      <h3>State after this step</h3>
      <div class="scrolled" ref={pane} tabIndex={0} role="group" aria-label="State of each node">
        {!sequence.hasServerData && hasServers && (
          <p class="note">
            The keys and rows of the servers are missing, because this is a saved trace, or a run
            that could not be repeated. For a trace, <code>locksim replay</code> with{' '}
            <code>--html</code> shows them.
          </p>
        )}
        <table>
          <tbody>
            {stateGroups(sequence, steps, marks).map(({ lane, title, health, entries }) => (
              <tr key={lane}>
                <th scope="row" style={{ '--who': laneColour(lane, sequence) }}>
                  {title}
                  {health !== 'up' && <em> {HEALTH[health]}</em>}
                </th>
                <td>
                  {entries.length === 0 ? (
                    <span class="note">
                      {sequence.lanes[lane]?.role === 'server' && sequence.hasServerData
                        ? 'empty'
                        : '–'}
                    </span>
                  ) : (
                    <ul>
                      {entries.map((entry) => (
                        <Entry key={entry.name} entry={entry} />
                      ))}
                    </ul>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  )
}
