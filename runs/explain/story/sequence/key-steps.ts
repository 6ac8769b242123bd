/** The steps of a diagram that matter most: where things go wrong, and where the guarantee is violated. */

import { isLiveness } from '#checkers'
import type { TraceEvent } from '#sim'
import type { Evidence } from '../../../engine/requests/evidence.ts'
import type { Explanation } from '../../answer/answer.ts'
import { highlightsOf } from '../highlights.ts'
import { holdsOf } from '../picture/holds.ts'
import type { Clash, Story } from '../story.ts'
import type { DraftedSteps } from './draft-steps.ts'
import type { StepDraft } from './drafts.ts'

interface Violation {
  readonly events: readonly TraceEvent[]
  readonly story: Story
  /** Undefined if the run has violated nothing. */
  readonly clash: Clash | undefined
  readonly finding: Explanation | undefined
}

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

/** The events at which a client gets the lock although it has no room for another holder. Readers and semaphores may have several. */
const overlappingGrants = ({ events, story }: Violation): readonly number[] => {
  const { leaseMs, permits } = story.setup.lock
  const { overlaps } = holdsOf(events, events.at(-1)?.atMs ?? 0, leaseMs, permits)
  return events.flatMap(({ kind, node, atMs }, index) =>
    kind === 'granted' &&
    overlaps.some(({ fromMs, clients }) => fromMs === atMs && clients.includes(node))
      ? index
      : [],
  )
}

export const keyStepsOf = (
  { steps, stepOfEvent, stepAt, waitSteps }: DraftedSteps,
  violation: Violation,
) => {
  const { events, story, clash, finding } = violation
  const { evidence = [], repair } = finding ?? {}
  const isUnsafe = clash !== undefined && !isLiveness(clash.guarantee)
  const clashing = clash?.events.map(stepAt) ?? []
  const lastClash = clashing.length === 0 ? clash && steps.length - 1 : Math.max(...clashing)
  const violatedAt = waitSteps[0]?.index ?? lastClash
  const isBefore = (step: number): boolean => step <= (violatedAt ?? Infinity)
  // Two holders are what goes wrong. The lost update is its consequence.
  const overlapAt = isUnsafe
    ? overlappingGrants(violation).map(stepAt).findLast(isBefore)
    : undefined

  const deciding = decidingSteps(evidence, events, stepOfEvent).filter(({ step }) =>
    isBefore(step.index),
  )
  const blamed = (repair?.frames ?? []).flatMap(({ firstLine, lines }) =>
    lines.map((_line, at) => `:${firstLine + at}`),
  )
  const cause =
    deciding.findLast(({ request }) => blamed.some((line) => request.line?.endsWith(line))) ??
    deciding.at(-1)
  // If a client goes on after this very request, its entry shows the same source, and more of the state.
  const isEntered =
    overlapAt !== undefined &&
    repair?.cause === undefined &&
    cause?.step.sources[0] === steps[overlapAt]?.sources[0]
  const write = isUnsafe ? lastWriteIn(story, clash.guarantee) : undefined
  const writeAt = write === undefined ? undefined : stepAt(write)
  const opensAt =
    (isEntered ? overlapAt : cause?.step.index) ?? writeAt ?? overlapAt ?? violatedAt ?? 0
  return {
    opensAt,
    violatedAt,
    deciding,
    harms: new Set([violatedAt, overlapAt, ...waitSteps.map(({ index }) => index)]),
    /** These are never folded. */
    kept: new Set([opensAt, ...clashing, ...deciding.map(({ step }) => step.index)]),
  }
}
