/** The state after a step, and the words for it. The page computes it for each step that a reader selects. */

import { shortTime } from '../../../engine/plan/time-words.ts'
import type { LaneMark, SequenceDiagram, StateEntry } from './sequence-data.ts'

/** The lane of what all servers say together. */
export const ALL_SERVERS = -1
/** The name of the entry for what a client believes or does. No field of a peer has it. */
export const BELIEF = ''

const IDLE: LaneMark = { status: 'idle', health: 'up' }

type Changes = Pick<SequenceDiagram, 'start'> & {
  readonly steps: readonly Pick<SequenceDiagram['steps'][number], 'changes' | 'marks'>[]
}

/** The entries of each lane by their names, after this step; -1 is the start. */
export const entriesAfter = ({ start, steps }: Changes, step: number) => {
  const lanes = new Map<number, Map<string, StateEntry>>()
  const apply = (entry: StateEntry): void => {
    const own = lanes.get(entry.lane) ?? new Map<string, StateEntry>()
    lanes.set(entry.lane, own)
    if (entry.value === undefined) own.delete(entry.name)
    else own.set(entry.name, entry)
  }
  start.forEach(apply)
  for (let index = 0; index <= step; index++) steps[index]?.changes?.forEach(apply)
  return lanes
}

/** How each lane is drawn after each step. Steps without a change share their list. */
export const marksOf = (
  steps: Changes['steps'],
  lanes: number,
): readonly (readonly LaneMark[])[] => {
  let marks: readonly LaneMark[] = Array.from({ length: lanes }, () => IDLE)
  return steps.map((step) => {
    for (const [lane, mark] of step.marks ?? []) marks = marks.with(lane, mark)
    return marks
  })
}

const clockText = (
  { atMs, aheadMs, driftPpm }: NonNullable<StateEntry['clock']>,
  nowMs: number,
) => {
  const offMs = aheadMs + ((nowMs - atMs) * driftPpm) / 1e6
  const reading = `${nowMs + offMs < 0 ? '−' : ''}${shortTime(Math.abs(nowMs + offMs))}`
  return Math.abs(offMs) < 0.05
    ? reading
    : `${reading}, ${shortTime(Math.abs(offMs))} ${offMs > 0 ? 'ahead' : 'behind'}`
}

/** The value of an entry at a time, with its owner, its remaining TTL and its waiters. */
export const entryText = (entry: StateEntry, nowMs: number): string => {
  const { value = '', owner, expiresAtMs, waiters = [], clock } = entry
  if (clock !== undefined) return clockText(clock, nowMs)
  const leftMs = (expiresAtMs ?? Infinity) - nowMs
  return [
    value,
    owner !== undefined && !value.includes(owner) && `of ${owner}`,
    leftMs < 0
      ? `expired ${shortTime(-leftMs)} ago`
      : leftMs < Infinity && `expires in ${shortTime(leftMs)}`,
    waiters.length > 0 && `awaited by ${waiters.join(', ')}`,
  ]
    .filter(Boolean)
    .join(' · ')
}
