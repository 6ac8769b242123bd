/** The sequence diagram of a run. */

import { isLiveness } from '#checkers'
import { withPeerNames } from '../../../engine/plan/peer-names.ts'
import { printableData } from '../../../engine/plan/printable.ts'
import type { Explanation } from '../../answer/answer.ts'
import type { Story } from '../story.ts'
import { draftSteps } from './draft-steps.ts'
import type { DraftInput } from './draft-steps.ts'
import type { StepDraft } from './drafts.ts'
import { excerptsFor } from './excerpts.ts'
import { foldsOf } from './folds.ts'
import { keyStepsOf } from './key-steps.ts'
import { remark } from './request-steps.ts'
import type { SequenceDiagram, SequenceStep, StateEntry } from './sequence-data.ts'
import { stuckAtMs } from './waits.ts'

/** A run with its events, or a saved trace. */
export interface SequenceInput extends DraftInput {
  readonly endedAtMs?: number
  /** The source around the lines that its events name. */
  readonly excerpts?: SequenceDiagram['sources'] | undefined
}

const ascending = (lanes: readonly number[]): readonly number[] =>
  lanes.toSorted((one, other) => one - other)

/** Adds what a request did to the lock, unless the step says so already. With consensus, it takes effect only at a later step. */
const addEffect = (step: StepDraft, effect: string | undefined): void => {
  if (effect === undefined || step.remarks.some((one) => one.includes('the lock'))) return
  if (step.changes.length > 0 || effect.includes(' still ')) remark(step, effect)
}

/** The diagram of a run. `finding` is the violation that it explains, by default the first one. */
export const sequenceOf = (
  input: SequenceInput,
  story: Story,
  finding?: Explanation,
): SequenceDiagram => {
  const { events, setup, serverChanges, excerpts = {} } = input
  const { guarantee = story.clashes[0]?.guarantee, evidence = [] } = finding ?? {}
  const clash = story.clashes.find((one) => one.guarantee === guarantee)
  const isStuck = clash !== undefined && isLiveness(clash.guarantee)
  const endMs = Math.max(input.endedAtMs ?? 0, events.at(-1)?.atMs ?? 0)
  const stuck = isStuck
    ? { atMs: stuckAtMs(events, events[clash.events[0] ?? -1]?.atMs ?? 0, endMs), evidence }
    : undefined
  const drafted = draftSteps(input, story, stuck)
  const { lanes, steps, start, waitSteps, stepAt } = drafted
  const { opensAt, violatedAt, harms, deciding, kept } = keyStepsOf(drafted, {
    events,
    story,
    clash,
    finding,
  })
  for (const { step, request } of deciding) addEffect(step, request.effect)

  const named = setup.lock.peers ? withPeerNames : (text: string) => text
  // Lanes without a step would only take room.
  const used = new Set(steps.flatMap(({ from, to }) => [...from, ...to]))
  const shown = lanes.flatMap(({ role }, lane) => (used.has(lane) || role === 'server' ? lane : []))
  const renumbered = (all: readonly number[]) => ascending(all.map((lane) => shown.indexOf(lane)))
  const nameOf = (node: string): string => lanes.find((lane) => lane.node === node)?.name ?? node
  const entries = (all: readonly StateEntry[]): readonly StateEntry[] =>
    all.flatMap(({ lane, value, owner, waiters, ...entry }) =>
      lane >= 0 && !shown.includes(lane)
        ? []
        : {
            ...entry,
            lane: shown.indexOf(lane),
            ...(value !== undefined && { value: named(value) }),
            ...(owner !== undefined && { owner: nameOf(owner) }),
            ...(waiters && { waiters: waiters.map(nameOf) }),
          },
    )
  const stepOf = (draft: StepDraft): SequenceStep => {
    const { atMs, kind, replies, remarks, sources, changes, marks } = draft
    return {
      atMs,
      kind,
      from: renumbered(draft.from),
      to: renumbered(draft.to),
      text: named(draft.text),
      ...(replies.size > 0 && {
        replies: [...replies].map(([text, from]) => ({ text, from: renumbered(from) })),
      }),
      ...(remarks.length > 0 && { remarks: remarks.map(named) }),
      ...(sources.length > 0 && { sources }),
      ...(harms.has(draft.index) && { isHarm: true }),
      ...(changes.length > 0 && { changes: entries(changes) }),
      ...(marks.length > 0 && {
        marks: marks.flatMap(([lane, mark]) =>
          shown.includes(lane) ? [[shown.indexOf(lane), mark] as const] : [],
        ),
      }),
    }
  }
  return printableData({
    lanes: lanes.filter((_lane, lane) => shown.includes(lane)),
    steps: steps.map(stepOf),
    folds: foldsOf(steps, lanes, kept),
    start: entries(start),
    opensAt,
    ...(violatedAt !== undefined && { violatedAt }),
    ...(setup.lock.peers && { isOfPeers: true }),
    waits: waitSteps.map(({ text }) => named(text)),
    stepOfRow: story.rows.map(({ events: [first = 0] }) => stepAt(first)),
    hasServerData: serverChanges !== undefined,
    sources: excerptsFor(
      excerpts,
      steps.flatMap(({ sources }) => sources),
    ),
  })
}
