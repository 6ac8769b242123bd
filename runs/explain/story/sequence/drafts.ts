/** Collects the steps of a diagram. */

import type { LaneMark, SequenceLane, SequenceStep, StateEntry } from './sequence-data.ts'
import { PROMPT_MS } from '../sentences.ts'

export interface StepDraft extends Pick<SequenceStep, 'kind' | 'atMs' | 'text'> {
  readonly index: number
  readonly from: number[]
  readonly to: number[]
  /** The lanes that have replied, by the text of their reply. */
  readonly replies: Map<string, number[]>
  readonly remarks: string[]
  readonly sources: string[]
  readonly changes: StateEntry[]
  readonly marks: [number, LaneMark][]
  /** Steps with the same group may be one. */
  readonly group?: string
  /** Set for a heartbeat, or for what a client library or `setup` sends. */
  readonly isUpkeep?: boolean
  /** Set for a reply, or for the lack of one. */
  readonly isHomeward?: boolean
  /** Whether it can be a part of a retry. */
  readonly mayRepeat?: boolean
}

type NewStep = Pick<
  StepDraft,
  'kind' | 'atMs' | 'text' | 'group' | 'isUpkeep' | 'isHomeward' | 'mayRepeat'
> & {
  readonly from: readonly number[]
  readonly to?: readonly number[]
  readonly sources?: readonly (string | undefined)[]
}

type Effects = Pick<StepDraft, 'changes' | 'marks'>

/**
 * A message joins an earlier step of its request only if nothing has happened on its lane since. So steps swap only events that do not affect
 * each other, and the state after each step is one that the run could have had.
 */
export class Drafts {
  readonly lanes: SequenceLane[]
  readonly steps: StepDraft[] = []
  /** For each lane, the last step on it, and when that has last affected it. */
  private readonly last = new Map<number, { readonly index: number; readonly atMs: number }>()
  /** What has happened since the last step. The next one shows it. */
  private pending: Effects = { changes: [], marks: [] }

  constructor(lanes: readonly SequenceLane[]) {
    this.lanes = [...lanes]
  }

  /** The lane of a node. One that the setup does not list gets a new lane. */
  laneOf(node: string, role: SequenceLane['role'] = 'job'): number {
    const known = this.lanes.findIndex((lane) => lane.node === node)
    return known < 0 ? this.lanes.push({ name: node, node, role }) - 1 : known
  }

  /** The last step on a lane; undefined if there is none, or if a change has happened after it. */
  lastOn(lane: number): StepDraft | undefined {
    return this.steps[this.last.get(lane)?.index ?? -1]
  }

  /** The step that affects a lane at this very instant. */
  activeOn(lane: number, atMs: number): StepDraft | undefined {
    return this.last.get(lane)?.atMs === atMs ? this.lastOn(lane) : undefined
  }

  touch(lane: number, { index }: Pick<StepDraft, 'index'>, atMs: number): void {
    if (index >= (this.last.get(lane)?.index ?? 0)) this.last.set(lane, { index, atMs })
  }

  add({ from, to = [], sources = [], ...step }: NewStep): StepDraft {
    const draft: StepDraft = {
      ...step,
      ...this.pending,
      index: this.steps.length,
      from: [...from],
      to: [...to],
      replies: new Map(),
      remarks: [],
      sources: [...new Set(sources)].filter((one) => one !== undefined),
    }
    this.pending = { changes: [], marks: [] }
    this.steps.push(draft)
    for (const lane of [...from, ...to]) this.touch(lane, draft, step.atMs)
    return draft
  }

  /** Adds a step, or adds its lane on this side to an earlier step of its group. `affected` is the lane on which it happens. */
  addOrJoin(step: NewStep, side: 'from' | 'to', affected: number): StepDraft {
    const [lane = -1] = step[side] ?? []
    const after = this.last.get(affected)?.index ?? 0
    let found: StepDraft | undefined
    for (let index = this.steps.length - 1; index >= after; index--) {
      const one = this.steps[index] as StepDraft
      if (step.atMs - one.atMs >= PROMPT_MS) break
      if (one.group === step.group && one.kind === step.kind && !one[side].includes(lane))
        found = one
      if (one.kind === 'fault' && step.kind !== 'lost') break
    }
    if (found === undefined) return this.add(step)
    found[side].push(lane)
    this.touch(affected, found, step.atMs)
    return found
  }

  /** Where a change of a lane is shown: at the step that causes it, or else at the first one by which it has happened. */
  effectsOn(lane: number, atMs: number): Effects {
    const latest = this.steps.at(-1)
    const isLatest = latest?.atMs === atMs && (this.last.get(lane)?.index ?? 0) <= latest.index
    const step = this.activeOn(lane, atMs) ?? (isLatest ? latest : undefined)
    this.touch(lane, step ?? { index: this.steps.length }, atMs)
    return step ?? this.pending
  }

  /** Whether something has changed since the last step. */
  get hasPending(): boolean {
    return this.pending.changes.length > 0
  }
}
