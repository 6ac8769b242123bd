/** The diagram of a story without its trace: its highlights, with arrows only for what reaches the store, and for grants. */

import { numeral } from '#checkers'
import { highlightsOf } from '../highlights.ts'
import type { Row } from '../rows.ts'
import { storyStyleOf } from '../story-styles.ts'
import type { Story } from '../story.ts'
import type { SequenceDiagram, SequenceStep } from './sequence-data.ts'

/** The receiver of the message that a row is about, if it is one: a request of a job, an operation on the store, or a grant. */
const receiverOf = (
  { kind, client, request }: Row,
  store: string | undefined,
): string | undefined =>
  request?.to ??
  (kind.startsWith('store-') ? store : kind === 'service-granted' ? client : undefined)

/** The nodes that a note is about, in order. */
const nodesOf = ({ actor, affected = [] }: Row, names: readonly string[]): readonly string[] => {
  if (actor !== '') return [actor]
  const named = names.filter((name) => affected.includes(name))
  return named.length === 0 ? names : named
}

export const highlightSteps = (
  story: Story,
  guarantee: string | undefined,
): Pick<SequenceDiagram, 'lanes' | 'steps' | 'folds' | 'opensAt'> => {
  const { nodes, rows, clashes, setup } = highlightsOf(story, guarantee)
  const names = storyStyleOf(setup).participantsOf?.(rows) ?? nodes.map(({ name }) => name)
  const store = nodes.find(({ role }) => role === 'store')?.name
  const clashing = new Set(clashes.flatMap(({ events }) => events))
  const drawn = rows.map((row) => {
    const receiver = receiverOf(row, store)
    return receiver === undefined
      ? { row, from: nodesOf(row, names), to: [] }
      : { row, from: [row.actor], to: [receiver] }
  })
  const involved = new Set(drawn.flatMap(({ from, to }) => [...from, ...to]))
  const lanes = [...new Set([...names, ...involved])].filter((name) => involved.has(name))
  const steps = drawn.map(
    ({ row: { atMs, kind, text, times, events }, from, to }): SequenceStep => ({
      atMs,
      kind: to.length === 0 ? 'note' : kind === 'store-refused' ? 'lost' : 'message',
      from: from.map((name) => lanes.indexOf(name)),
      to: to.map((name) => lanes.indexOf(name)),
      text: times === 1 ? text : `${text} (${numeral(times)} times)`,
      ...(events.some((event) => clashing.has(event)) && { isHarm: true }),
    }),
  )
  return {
    lanes: lanes.map((name) => ({ name, node: name, role: 'client' })),
    steps,
    folds: [],
    opensAt: 0,
  }
}
