/** What the state pane lists for a row of the diagram: the entries of each node, and what the row has changed. */

import type {
  LaneMark,
  SequenceDiagram,
  StateEntry,
} from '../../../explain/story/sequence/sequence-data.ts'
import {
  ALL_SERVERS,
  BELIEF,
  entriesAfter,
  entryText,
} from '../../../explain/story/sequence/state-at.ts'
import { lanesText } from '../../../explain/story/sequence/step-words.ts'

export interface ListedEntry {
  readonly name: string
  readonly text: string
  readonly change?: 'new' | 'changed' | 'removed'
  /** Its earlier value, if that was another. */
  readonly was?: string
}

/** A node, or servers in the same state. */
export interface StateGroup {
  readonly lane: number
  readonly title: string
  readonly health: LaneMark['health']
  readonly entries: readonly ListedEntry[]
}

type Entries = ReadonlyMap<string, StateEntry>

const listed = (before: Entries, after: Entries, nowMs: number): readonly ListedEntry[] => [
  ...[...after].map(([name, entry]): ListedEntry => {
    const [old, text] = [before.get(name), entryText(entry, nowMs)]
    if (old === undefined) return { name, text, change: 'new' }
    if (old === entry || entryText(old, nowMs) === text) return { name, text }
    return {
      name,
      text,
      change: 'changed',
      ...(name !== BELIEF && old.value && old.value !== entry.value && { was: old.value }),
    }
  }),
  ...[...before].flatMap(([name, { value = '' }]) =>
    after.has(name) ? [] : { name, text: value, change: 'removed' as const },
  ),
]

/** The state after the step `last`, compared with that before the step `first`. */
export const stateGroups = (
  sequence: SequenceDiagram,
  [first, last]: readonly [number, number],
  marks: readonly LaneMark[],
): readonly StateGroup[] => {
  const [before, after] = [entriesAfter(sequence, first - 1), entriesAfter(sequence, last)]
  const nowMs = sequence.steps[last]?.atMs ?? 0
  const groups = new Map<string, Omit<StateGroup, 'title'> & { readonly lanes: number[] }>()
  for (const lane of [ALL_SERVERS, ...sequence.lanes.keys()]) {
    const entries = listed(before.get(lane) ?? new Map(), after.get(lane) ?? new Map(), nowMs)
    const { health = 'up' } = marks[lane] ?? {}
    const { role, name = '' } = sequence.lanes[lane] ?? {}
    if (entries.length === 0 && role !== 'server' && health === 'up') continue
    const key =
      role === 'server'
        ? JSON.stringify([name.replace(/-\d+$/, ''), health, entries])
        : String(lane)
    const group = groups.get(key) ?? { lane, health, entries, lanes: [] }
    groups.set(key, group)
    group.lanes.push(lane)
  }
  return [...groups.values()].map(({ lanes, ...group }) => ({
    ...group,
    title: group.lane === ALL_SERVERS ? 'All servers' : lanesText(sequence, lanes),
  }))
}
