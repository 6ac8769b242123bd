/** The sequence diagram of a run, and the step at which it opens. */

import { isLiveness } from '#checkers'
import type { TraceEvent } from '#sim'
import { withPeerNames } from '../../../engine/plan/peer-names.ts'
import { printableData } from '../../../engine/plan/printable.ts'
import type { Evidence } from '../../../engine/requests/evidence.ts'
import type { Explanation } from '../../answer/answer.ts'
import type { Story } from '../story.ts'
import { draftSteps } from './draft-steps.ts'
import type { DraftInput } from './draft-steps.ts'
import type { StepDraft } from './drafts.ts'
import { excerptsFor } from './excerpts.ts'
import { foldsOf } from './folds.ts'
import { remark } from './request-steps.ts'
import type { SequenceDiagram, SequenceStep, StateEntry } from './sequence-data.ts'
import { stuckAtMs } from './waits.ts'
import { highlightsOf } from '../highlights.ts'

/** A run with its events, or a saved trace. */
export interface SequenceInput extends DraftInput {
  readonly endedAtMs?: number
  /** The source around the lines that its events name. */
  readonly excerpts?: SequenceDiagram['sources'] | undefined
}

const ascending = (lanes: readonly number[]): readonly number[] =>
  lanes.toSorted((one, other) => one - other)

/** The steps of the requests in the evidence of a defect, each with its words there. */
const decidingSteps = (
  evidence: Evidence,
  events: readonly TraceEvent[],
  stepOfEvent: readonly (StepDraft | undefined)[],
) =>
  evidence.flatMap(({ atMs, text, request }) => {
    if (request === undefined) return []
    // Its words begin with the client or the job that sends it.
    const [client] = /^[\w-]+/.exec(text) ?? []
    const verb = request.command.split(' ', 1).join()
    const own = new Set(
      events.flatMap((one) =>
        one.kind === 'request-sent' && one.node === client ? one.message : [],
      ),
    )
    const step = stepOfEvent.findLast((one, index) => {
      const event = events[index] as TraceEvent
      const isOfRequest =
        /^request-|^message-lost/.test(event.kind) &&
        'message' in event &&
        own.has(event.message ?? -1)
      const isSame =
        request.line === null ? one?.text.startsWith(verb) : one?.sources[0] === request.line
      return isOfRequest && event.atMs <= atMs && isSame
    })
    return step === undefined ? [] : { step, request }
  })

/** In an operation, the event of the last write of a job that explains the violation. The invariant notices it only at the end. */
const lastWriteIn = (story: Story, guarantee: string | undefined): number | undefined =>
  story.about === 'operation'
    ? highlightsOf(story, guarantee).rows.findLast(
        ({ request, client = '' }) =>
          request?.effect === 'writes' && story.setup.nodes.clients.includes(client),
      )?.events[0]
    : undefined

/** The diagram of a run. `finding` is the violation that it explains, by default the first one. */
export const sequenceOf = (
  input: SequenceInput,
  story: Story,
  finding?: Explanation,
): SequenceDiagram => {
  const { events, setup, serverChanges, excerpts = {} } = input
  const { guarantee = story.clashes[0]?.guarantee, evidence = [], repair } = finding ?? {}
  const clash = story.clashes.find((one) => one.guarantee === guarantee)
  const isStuck = clash !== undefined && isLiveness(clash.guarantee)
  const endMs = Math.max(input.endedAtMs ?? 0, events.at(-1)?.atMs ?? 0)
  const stuck = isStuck
    ? { atMs: stuckAtMs(events, events[clash.events[0] ?? -1]?.atMs ?? 0, endMs), evidence }
    : undefined
  const { lanes, steps, start, stepOfEvent, waitSteps } = draftSteps(input, story, stuck)

  const nearest = (event: number): number => {
    for (let index = event; index < events.length; index++) {
      const step = stepOfEvent[index]
      if (step !== undefined && (index === event || step.atMs >= (events[event]?.atMs ?? 0)))
        return step.index
    }
    return steps.length - 1
  }
  const clashing = clash?.events.map(nearest) ?? []
  const lastClash = clashing.length === 0 ? undefined : Math.max(...clashing)
  const violatedAt = waitSteps[0]?.index ?? lastClash ?? (clash && steps.length - 1)
  const harms = new Set(waitSteps.length > 0 ? waitSteps.map(({ index }) => index) : [violatedAt])
  // Two holders are what goes wrong. The lost update is its consequence.
  const secondHolder = story.rows.findLast(
    ({ kind, sentence, events: [first = 0] }) =>
      kind === 'granted' && / too\b/.test(sentence) && nearest(first) <= (violatedAt ?? -1),
  )
  const overlapAt =
    isStuck || secondHolder === undefined ? undefined : nearest(secondHolder.events[0] ?? 0)
  harms.add(overlapAt)

  const deciding = decidingSteps(evidence, events, stepOfEvent).filter(
    ({ step }) => step.index <= (violatedAt ?? Infinity),
  )
  for (const {
    step,
    request: { effect },
  } of deciding) {
    // With consensus, a request takes effect at a later step.
    const isShown = step.changes.length > 0 || effect?.includes(' still ') === true
    if (effect !== undefined && isShown && !step.remarks.some((one) => one.includes('the lock')))
      remark(step, effect)
  }
  const blamed = (repair?.frames ?? []).flatMap(({ firstLine, lines }) =>
    lines.map((_line, at) => `:${firstLine + at}`),
  )
  const cause =
    deciding.findLast(({ request }) => blamed.some((line) => request.line?.endsWith(line))) ??
    deciding.at(-1)
  // If a client goes on after this very request, its entry shows the same source, and more of the state.
  const isEntered =
    repair?.cause === undefined && cause?.step.sources[0] === steps[overlapAt ?? -1]?.sources[0]
  const causeAt = isEntered && overlapAt !== undefined ? undefined : cause?.step.index
  const write = clash && !isStuck ? lastWriteIn(story, guarantee) : undefined
  const writeAt = write === undefined ? undefined : nearest(write)
  const opensAt = causeAt ?? writeAt ?? overlapAt ?? violatedAt ?? 0

  const kept = new Set([opensAt, ...clashing, ...deciding.map(({ step }) => step.index)])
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
    stepOfRow: story.rows.map(({ events: [first = 0] }) => nearest(first)),
    hasServerData: serverChanges !== undefined,
    sources: excerptsFor(
      excerpts,
      steps.flatMap(({ sources }) => sources),
    ),
  })
}
