/** The picture of a run as plain data: what each client believed, next to what was true. For the page and the timeline. */

import { checkers, isLiveness } from '#checkers'
import type { Checker, VerdictName } from '#checkers'
import type { TraceEvent } from '#sim'
import type { RunToAnswer, WithAnswer } from '../../answer/run-answer.ts'
import type { Advice } from '../../../engine/endings/endings.ts'
import { omitted } from '../../../engine/plan/defaults.ts'
import { withoutOwnEnds } from '../../../engine/plan/job-words.ts'
import type { PlanInput } from '../../../engine/plan/plan.ts'
import { sparsePlan } from '../../../engine/plan/sparse.ts'
import { decidesWith, isClaimed } from '../../../engine/run/outcome.ts'
import type { RunSetup } from '../../../engine/run/setup.ts'
import { highlightsOf } from '../highlights.ts'
import { printableData } from '../../../engine/plan/printable.ts'
import type { Row } from '../rows.ts'
import { storyStyleOf } from '../story-styles.ts'
import { storyOf } from '../story.ts'
import type { Story } from '../story.ts'
import { transactionsOf } from './commits.ts'
import type { Transactions } from './commits.ts'
import { disturbancesOf } from './disturbances.ts'
import type { Disturbance } from './disturbances.ts'
import { pictureHeadline } from './headline.ts'
import type { Headline } from './headline.ts'
import { holdsOf } from './holds.ts'
import type { Holds } from './holds.ts'
import type { JobSpans } from './job-spans.ts'
import { messagesOf } from './message-lines.ts'
import type { Message } from './message-lines.ts'
import type { Operation } from './operations.ts'
import type { Span } from './span.ts'
import { votesOf } from './votes.ts'
import type { Vote } from './votes.ts'
import { waitsOf } from './wait-spans.ts'
import type { Wait } from './wait-spans.ts'

/** A sentence at its moment. */
export interface Moment extends Pick<Row, 'atMs' | 'text' | 'tone' | 'source' | 'times'> {
  /** The node that acts, or that a fault affects. */
  readonly node: string
  /** Whether it is one of the few that explain the run. */
  readonly isKey: boolean
  /** Whether it is one of the events that clash. */
  readonly isClash: boolean
  /** The request of a job, with its result unless it writes. */
  readonly request?: string
}

/** The verdict on one guarantee, with everything that a reader needs to judge it. */
export interface PictureVerdict {
  readonly guarantee: string
  readonly verdict: VerdictName
  readonly evidence: string
  readonly kind: Checker['kind']
  /** Whether the lock documents the guarantee. */
  readonly isDocumented: boolean
  /** Whether the guarantee is required, so that a violation counts for the exit code. */
  readonly decides: boolean
  /** The explanation of a violation, sentence by sentence. */
  readonly proof: readonly string[]
  /** The events that clash, by their index in `moments`. */
  readonly clash: readonly number[]
}

/** The picture of a run. It does not change by `JSON.parse(JSON.stringify(picture))`. */
export interface Picture extends Holds, Transactions {
  readonly about: Story['about']
  readonly plan: PlanInput
  readonly setup: RunSetup
  readonly hash: string
  readonly endMs: number
  readonly headline: Headline
  /** How to fix the violation that the headline is about. */
  readonly advice?: Advice
  readonly verdicts: readonly PictureVerdict[]
  readonly disturbances: readonly Disturbance[]
  /** The times in which clients waited for the lock; empty unless liveness is what the headline is about. */
  readonly waits: readonly Wait[]
  /** When the clock of each client reached a due time; left out if no work is due. */
  readonly dues?: readonly (Span & { readonly node: string })[]
  /** Left out unless the run is that of an operation. */
  readonly operation?: JobSpans
  readonly operations: readonly Operation[]
  readonly messages: readonly Message[]
  readonly votes: readonly Vote[]
  /** Every event that has a sentence, in order. */
  readonly moments: readonly Moment[]
}

/** What a picture is made of: a run and its events, or a saved trace. */
export interface PictureInput extends RunToAnswer {
  readonly events: readonly TraceEvent[]
  readonly endedAtMs: number
  readonly hash: string
}

/** The picture of a run. */
export const drawPicture = (input: WithAnswer<PictureInput>, story = storyOf(input)): Picture => {
  const { plan, setup, events, verdicts, asked, answer, hash } = input
  const endMs = events.reduce((latest, { atMs }) => Math.max(latest, atMs), input.endedAtMs)
  const [main] = answer.findings
  const style = storyStyleOf(setup)
  const key = new Set(
    highlightsOf(story, main?.guarantee, style.keyMoments).rows.map(({ events: [first] }) => first),
  )
  const clashOf = (guarantee: string | undefined): readonly number[] => {
    const clashing = story.clashes.find((one) => one.guarantee === guarantee)?.events ?? []
    return story.rows.flatMap((row, index) =>
      row.events.some((event) => clashing.includes(event)) ? [index] : [],
    )
  }
  const mainClash = clashOf(main?.guarantee)
  const holds = holdsOf(events, endMs, setup.lock.leaseMs, setup.lock.permits)
  const operations = style.operationsOf?.(events, holds.grants) ?? []
  return printableData({
    about: story.about,
    plan: sparsePlan(plan),
    setup,
    hash,
    endMs,
    headline: pictureHeadline(input, story.nearMiss, operations),
    ...(main?.repair && !main.repair.isOnlyRule && { advice: omitted(main.repair, 'frames') }),
    verdicts: verdicts.map(({ guarantee, verdict, evidence, witness }) => ({
      guarantee,
      verdict,
      evidence,
      kind: checkers.find((checker) => checker.guarantee === guarantee)?.kind ?? 'safety',
      isDocumented: style.hasClaims === true && isClaimed(setup.lock, guarantee),
      decides: decidesWith(setup.lock, { guarantee, verdict }, asked, answer.defective),
      proof: witness?.proof ?? [],
      clash: clashOf(guarantee),
    })),
    ...holds,
    // Among peers, no server could contradict a client.
    ...(setup.lock.peers && {
      beliefs: holds.beliefs.map((one) => ({
        ...one,
        truths: [{ fromMs: one.fromMs, toMs: one.toMs }],
      })),
    }),
    ...transactionsOf(events, endMs),
    disturbances: disturbancesOf(plan, withoutOwnEnds(events), endMs),
    waits: main !== undefined && isLiveness(main.guarantee) ? waitsOf(events, endMs) : [],
    ...(style.jobSpansOf && { operation: style.jobSpansOf(events, endMs) }),
    ...(setup.due && {
      dues: events.flatMap(({ kind, node, atMs }) =>
        kind === 'due' ? [{ node, fromMs: atMs, toMs: atMs }] : [],
      ),
    }),
    operations,
    messages: messagesOf(events),
    votes: votesOf(events, endMs),
    moments: story.rows.map((row, index) => {
      const { atMs, sentence, tone, source, times, request, events: own } = row
      const actor = style.laneOf?.(row) || row.actor
      return {
        atMs,
        node: actor === '' ? (events[own[0] ?? -1]?.node ?? '') : actor,
        text: sentence,
        tone,
        ...(source === undefined ? {} : { source }),
        ...(request && { request: request.effect === 'writes' ? request.text : row.text }),
        times,
        isKey: key.has(own[0]),
        isClash: mainClash.includes(index),
      }
    }),
  })
}
