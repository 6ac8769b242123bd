/** A violation as every command and matcher shows it: its headline, its steps and its repair, as plain data. */

import { isAsked, titleOf } from '#checkers'
import { listOf } from '#sim'
import type { TraceEvent } from '#sim'
import { isDefect, isMiss } from '../../engine/endings/endings.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { jobFailureText } from '../../engine/endings/job-failure-text.ts'
import { withShortTimes } from '../../engine/plan/time-words.ts'
import type { Evidence } from '../../engine/requests/evidence.ts'
import { withShortLists } from '../../engine/requests/nodes-text.ts'
import type { Explanation } from '../answer/answer.ts'
import type { RunAnswer, RunToAnswer, WithAnswer } from '../answer/run-answer.ts'
import { explainedTitle } from './harm-words.ts'
import { clashesWithoutRow } from './steps.ts'
import { storyOf } from './story.ts'
import type { Story } from './story.ts'
import { capitalised } from './wording.ts'
import { peerFailureIn } from './peer-failure.ts'
import { isClaimed } from '../../engine/run/outcome.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { limitsOf, workWords } from '../shrink/cause.ts'

export interface Failure extends Explanation {
  /** The violated guarantee and what happened, in one sentence. It depends only on the lock and the run. */
  readonly headline: string
  /** Whether it is a defect or a known limitation, and whether it needs a fault. */
  readonly remarks: readonly string[]
  /** The harm, if the headline names a defect instead. */
  readonly harm?: string
  /** The faults that it needs, if the headline names a defect instead. */
  readonly needs?: string
  /** The guesses on which the verdict rests. */
  readonly conditions?: readonly string[] | undefined
  readonly story: Story
  /** The events that the headline mentions or needs, by their index in the trace. */
  readonly named: readonly number[]
  /** The clashing events for which the story has no row. */
  readonly furtherSteps: Evidence
}

type AnsweredRun = WithAnswer<RunToAnswer & { readonly events: readonly TraceEvent[] }>
type RunFinding = RunAnswer['findings'][number]

/** What a failure without a fault needs all the same, such as long work or another number of servers. */
const calmRemark = ({ plan, algorithm, events }: AnsweredRun): string => {
  const usual = algorithm && lockSetupWith(algorithm, plan.parameters).servers.length
  // Long work may also outlast the patience of a waiter, while its own lease goes on.
  const hasExpired = events.some((one) => one.kind === 'service-revoked' && one.cause === 'expired')
  const needs = [
    ...(algorithm ? workWords(plan, limitsOf(algorithm, plan), hasExpired) : []),
    ...((plan.servers ?? usual) === usual ? [] : [`the run has ${plan.servers} servers`]),
  ]
  return `No fault is needed${needs.length === 0 ? '' : `, but ${withShortTimes(listOf(needs))}`}.`
}

/** A defect of a model that documents other guarantees is a drawback, and no broken promise. */
const unclaimedRemarks = (
  { setup: { lock }, algorithm }: AnsweredRun,
  guarantee: string,
  { name }: Ending,
): readonly string[] => {
  const isAllowed = isMiss(name) && algorithm?.claims.some(({ atMostOnce }) => atMostOnce) === true
  const isUnclaimed = lock.claims.length > 0 && !isClaimed(lock, guarantee)
  return ['deadlock-freedom', 'once'].includes(guarantee) && (isAllowed || isUnclaimed)
    ? ['The lock does not claim to prevent it.']
    : []
}

const remarksOn = (run: AnsweredRun, { guarantee, ending, cause, evidence }: RunFinding) => {
  const { setup, algorithm } = run
  if (ending === undefined || ending.forgetsUnknown === true) return []
  if (setup.lock.kind === 'operation') {
    if (algorithm === undefined) return []
    const what = `${jobFailureText(algorithm, guarantee, ending)} (${ending.name})`
    if (ending.dependsOnUnknown === true && guarantee === 'invariant')
      return [`Either ${what}, or the invariant must allow for a job with the outcome 'unknown'.`]
    return [isDefect(ending.name) ? `This is a defect: ${what}.` : `${capitalised(what)}.`]
  }
  // Another defect may violate the same guarantee without the fault that this one needs.
  const isCalm = cause.isCalm && evidence?.some(({ isFault }) => isFault) !== true
  return isDefect(ending.name)
    ? [
        'This is a defect.',
        ...(isCalm ? [calmRemark(run)] : []),
        ...unclaimedRemarks(run, guarantee, ending),
      ]
    : [`This is a known limitation, called "${ending.name}".`]
}

/** The beginnings of these faults, and the events at which the plan makes them begin. */
const namedEvents = ({ plan, events }: AnsweredRun, faults: readonly number[]): readonly number[] =>
  events.flatMap((one, index) => {
    if (one.kind !== 'fault-began' || !faults.includes(one.fault)) return []
    const at = plan.faults[one.fault]?.at
    if (typeof at !== 'object' || !('event' in at)) return index
    // The row of a read is that of the store.
    const trigger = events
      .slice(0, index)
      .findLastIndex((earlier) =>
        at.event === 'read-returned'
          ? earlier.kind === 'store-read' && earlier.client === at.node
          : earlier.kind === at.event && earlier.node === at.node,
      )
    return trigger < 0 ? index : [trigger, index]
  })

/** The grants of the clients that had the lock at once. */
const clashingGrants = (
  { clashes }: Story,
  events: readonly TraceEvent[],
  guarantee: string,
): readonly number[] => {
  const clash = clashes.find((one) => one.guarantee === guarantee)
  if (clash === undefined || !isAsked(guarantee, 'mutual-exclusion')) return []
  const past = events.slice(0, Math.max(...clash.events) + 1)
  return clash.nodes.map((client) =>
    past.findLastIndex(({ kind, node }) => kind === 'granted' && node === client),
  )
}

/** The first finding of a run; undefined if it has violated nothing. */
export const failureIn = (run: AnsweredRun, story: Story = storyOf(run)): Failure | undefined => {
  const { setup, events, answer } = run
  const [main] = answer.findings
  if (main === undefined) return undefined
  const { cause, sentence, ...explanation } = main
  const { guarantee, ending, evidence } = main
  const defect = evidence && ending?.breach?.text
  const title = guarantee === 'invariant' ? 'its invariant' : explainedTitle(titleOf(guarantee))
  const brief = (text: string): string => withShortLists(withShortTimes(text))
  const told = (setup.lock.peers && peerFailureIn(run, main)) ?? {
    headline: `${setup.lock.name} violates ${title}: ${brief(defect ?? sentence)}.`,
    remarks: remarksOn(run, main).slice(0, defect === undefined ? 1 : undefined),
    ...(defect !== undefined && { harm: brief(cause.harm) }),
    ...(defect !== undefined && cause.isCalm !== true && { needs: brief(cause.wrong.join('; ')) }),
  }
  return {
    ...explanation,
    ...told,
    conditions: answer.assumed.conditions,
    story,
    named: [...namedEvents(run, cause.faults), ...clashingGrants(story, events, guarantee)],
    furtherSteps: clashesWithoutRow(story, events, guarantee),
  }
}
