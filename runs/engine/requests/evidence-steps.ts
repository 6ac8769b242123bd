/** Puts the deciding requests of a run, and the facts around them, into words. */

import { numeral, withNumerals } from '#checkers'
import type { Witness } from '#checkers'
import type { FactEvent } from '#sim'
import type { Breach, Ending } from '../endings/endings.ts'
import { holdNames } from '../endings/hold-readers.ts'
import { holdRecordsAt, isWorking, WORK_THREW } from '../endings/hold-records.ts'
import { isClient } from '../plan/lock-setup.ts'
import { omitted } from '../plan/defaults.ts'
import { withShortTimes } from '../plan/time-words.ts'
import type { Scope } from './context-requests.ts'
import { processEndsIn, pushesIn, withContext } from './context-requests.ts'
import { effectOf, requestBehindChange, withRequests, writerOf } from './deciding-requests.ts'
import type { RequestGroup } from './deciding-requests.ts'
import type { Evidence } from './evidence.ts'
import { keptGrantsIn } from './kept-grants.ts'
import type { LoggedRequest, ProcessEnd, RequestLog } from './request-log.ts'
import { requestSteps } from './request-step.ts'
import { hangingCallIn, hangingSteps } from './hanging-call.ts'
import { messageSteps, unansweredSteps } from './server-messages.ts'

/** A fact in words. */
type Told = readonly (readonly [FactEvent, string])[]

const ENDS = { expired: 'expires', 'session-ended': 'ends with its session', lost: 'is lost' }

const factText = (fact: FactEvent, facts: readonly FactEvent[]): string | undefined => {
  const { node, atMs } = fact
  switch (fact.kind) {
    case 'granted': {
      const other = [...holdRecordsAt(facts.slice(0, facts.indexOf(fact)), atMs).values()].find(
        (one) => isWorking(one) && !(one.isShared === true && fact.shared === true),
      )
      const token = fact.token === undefined ? '' : ` with token ${fact.token}`
      return `${node} gets the lock${fact.shared === true ? ' as a reader' : ''}${token}${other === undefined ? '' : `, while ${other.client} still works`}`
    }
    case 'service-revoked':
      if (keptGrantsIn(facts).has(fact)) return undefined
      return fact.cause === 'request' || fact.cause === 'reassigned'
        ? undefined
        : `the lock of ${fact.client} ${ENDS[fact.cause]}`
    case 'lost':
      return `${node} is told that it has lost the lock: ${fact.why}`
    case 'reentering':
      return `${node} asks for its lock a second time`
    case 'leaving-inner':
      return `${node} releases only its inner lock`
    case 'work-blocked':
      return `the work of ${node} ${fact.timedOut ? 'times out while it waits' : 'still waits'} for ${fact.on}`
    case 'invariant-failed':
      return `the invariant fails on ${node}`
    case 'denied':
      return `the acquire of ${node} fails`
    case 'released':
      return `the release of ${node} ends`
    default:
      return undefined
  }
}

/** The error that the code of these clients has thrown most often. */
const errorSteps = (facts: readonly FactEvent[], clients: readonly string[]): Told => {
  const errors = new Map<string, { readonly at: FactEvent; readonly times: number }>()
  for (const fact of facts) {
    if (fact.kind !== 'note' || !clients.includes(fact.node) || !/^\w+ threw /.test(fact.text))
      continue
    const text = `${fact.node}: ${fact.text}`
    const { at = fact, times = 0 } = errors.get(text) ?? {}
    // The error of a call follows its request, of which the last is shown.
    errors.set(text, { at: fact.text.startsWith(WORK_THREW) ? at : fact, times: times + 1 })
  }
  return [...errors]
    .sort(([, one], [, other]) => other.times - one.times)
    .slice(0, 1)
    .map(([text, { at, times }]) => [at, times === 1 ? text : `${text} (${numeral(times)} times)`])
}

/** So many faults of one kind at one instant get a step each. More hit a whole group of servers. */
const ALIKE_MAX = 3

const faultSteps = (facts: readonly FactEvent[]): Told => {
  const begun = facts.filter((fact) => fact.kind === 'fault-began')
  return begun.flatMap((fact) => {
    const alike = begun.filter(({ what, atMs }) => what === fact.what && atMs === fact.atMs)
    const text = withNumerals(withShortTimes(fact.text))
    if (alike.length <= ALIKE_MAX) return [[fact, text] as const]
    return alike[0] === fact
      ? [[fact, `${text} (and ${alike.length - 1} more like it)`] as const]
      : []
  })
}

/** What to add to a fact, by stage and kind, if the stage that broke the rule sent nothing. */
const SILENCES: Readonly<Record<string, string>> = {
  'acquire granted': '; it has sent no request for it',
  'work granted': ', and sends no request during its work',
  'release released': '; it has sent no request',
}

/** The end of the hold that a waiting client met last. Without it, the lock would seem to be taken still. */
const endOfLastMet = (groups: readonly RequestGroup[], past: readonly FactEvent[]) => {
  const met = groups
    .flatMap(({ volley, repeats }) => repeats.at(-1) ?? volley)
    .filter(({ before, hold }) => before !== undefined && before.hold !== hold)
    .toSorted((one, other) => one.done.index - other.done.index)
    .at(-1)?.before?.hold
  const last = past.findLast(
    (one) => (one.kind === 'service-granted' || one.kind === 'service-revoked') && one.hold === met,
  )
  return last?.kind === 'service-revoked' ? last : undefined
}

/** The log has a request that was delivered twice only once, so the effect of its copy needs a step. */
const repeatedRemovals = (log: RequestLog, past: readonly FactEvent[]): Told =>
  log.result.plan.faults.some((one) => one.kind === 'message' && one.action === 'duplicate')
    ? past.flatMap((fact): Told =>
        fact.kind === 'service-revoked' &&
        fact.cause === 'request' &&
        fact.by !== undefined &&
        requestBehindChange(log, fact) === undefined
          ? [[fact, `the repeated request of ${fact.by.client} removes the lock of ${fact.client}`]]
          : [],
      )
    : []

/** Leaves out that a request of an acquire has not changed the holder, if an earlier step has just named that holder. */
const withoutKnownHolders = (steps: Evidence): Evidence => {
  let known: string | undefined
  return steps.map((step) => {
    const { request } = step
    if (request?.effect === undefined) return step
    const [before, after] = [request.heldBefore, request.heldAfter].map((text) =>
      text?.replace(/ until .*/, ''),
    )
    const isKnown =
      request.heldBefore === request.heldAfter &&
      before === known &&
      step.text.endsWith('acquire sends')
    known = after
    return isKnown ? { ...step, request: omitted(request, 'effect') } : step
  })
}

/** A reader that has come or gone may have changed the data of those who clash, because readers share them. */
const ofOtherReaders = (
  { facts, requests }: RequestLog,
  clashing: readonly (string | undefined)[],
  atMs: number,
): readonly LoggedRequest[] => {
  const reader = [...holdRecordsAt(facts, atMs).values()].findLast(
    ({ name, isShared }) => isShared === true && !clashing.includes(name),
  )
  return requests.filter(
    (one) => one.hold === reader?.name && one.atMs <= atMs && /takes|frees/.test(effectOf(one)),
  )
}

/** The messages between a user's servers that have led to the violation, and for a wait those that got no answer. */
const peerSteps = ({ peerMessages, requests }: RequestLog, atMs: number, isWait: boolean) => {
  const open = requests.filter(
    ({ stage, seen }) => isWait && stage === 'acquire' && seen === undefined,
  )
  const waiting = new Map(open.map((one) => [one.to, one.atMs]))
  return [...messageSteps(peerMessages, atMs), ...unansweredSteps(peerMessages, waiting)]
}

/** A daemon by its node, and any other process by its name and its client. */
export const processName = ({ node, name }: ProcessEnd): string =>
  isClient(node) ? `the background process "${name}" of ${node}` : `the background process ${node}`

/** The steps around the deciding requests: faults, grants and their ends, and errors. */
export const evidenceOf = (
  log: RequestLog,
  groups: readonly RequestGroup[],
  ending: Ending & { readonly breach: Breach },
  {
    events,
    isWait,
    waiter,
    showsHolder,
    alsoShown,
  }: Pick<Witness, 'events'> & { readonly alsoShown: readonly FactEvent[] } & Pick<
      Scope,
      'waiter'
    > &
    Record<'isWait' | 'showsHolder', boolean>,
): Evidence => {
  const { facts, indexOf } = log
  const { hold, stage, atMs = Infinity } = ending.breach
  const dead = [...holdRecordsAt(facts, atMs).values()].filter(
    (one) => one.isCrashed && isWorking({ ...one, isCrashed: false }),
  )
  const holds = isWait ? [hold] : [hold, ...holdNames({ events })]
  const past = facts.filter((fact) => fact.atMs <= atMs)
  const freed = isWait ? endOfLastMet(groups, past) : undefined
  const wasGranted = facts.some((one) => one.kind === 'service-granted' && one.hold === hold)
  const isSilent = log.requests.every(
    (one) =>
      one.hold !== hold ||
      (one.stage !== stage && (one.stage !== 'idle' || effectOf(one) === 'prolongs')),
  )
  const ofHolds = facts.flatMap((fact): Told => {
    const isOwn = 'hold' in fact && holds.includes(fact.hold)
    const isShown =
      fact.kind === 'granted'
        ? isOwn || (isWait && fact.atMs === atMs) || fact.hold === dead.at(-1)?.name
        : (isOwn && fact.atMs <= atMs) || fact === freed
    const isReturn = fact.kind === 'denied' || fact.kind === 'released'
    const text =
      (isShown || alsoShown.includes(fact)) && (!isReturn || (isWait && wasGranted))
        ? factText(fact, facts)
        : undefined
    const silence =
      isSilent && 'hold' in fact && fact.hold === hold
        ? SILENCES[`${stage} ${fact.kind}`]
        : undefined
    return text === undefined ? [] : [[fact, `${text}${silence ?? ''}`]]
  })
  const senders = facts.flatMap((fact) =>
    fact.kind === 'acquiring' && fact.hold === hold ? fact.node : [],
  )
  // Without these, a second client would get the lock for no visible reason.
  const removals = past.flatMap((fact) => {
    if (fact.kind !== 'service-revoked' || (!holds.includes(fact.hold) && fact !== freed)) return []
    const record = holdRecordsAt(facts, fact.atMs).get(fact.hold)
    const matters = fact === freed || (record && (isWorking(record) || fact.by?.hold !== fact.hold))
    const request = fact.cause === 'request' && matters ? requestBehindChange(log, fact) : undefined
    return request === undefined ? [] : [writerOf(log, request), request]
  })
  const scope = {
    hold,
    stage,
    atMs,
    waiter,
    rivals: holds.flatMap((one) => (one === hold ? [] : (one ?? []))),
  }
  const context = withContext(log, groups, scope)
  const isNew = (request: LoggedRequest): boolean =>
    !context.groups.some(({ volley, repeats }) => [volley, ...repeats].flat().includes(request))
  const steps = [
    ...pushesIn(log, scope).map(({ node, text, ...at }) => ({
      atMs: at.atMs,
      index: at.index,
      text: `${node} is notified: ${text}`,
    })),
    ...peerSteps(log, atMs, isWait),
    ...(isWait ? hangingSteps(hangingCallIn(log, ending)) : []),
    ...processEndsIn(log, scope).map((end) => ({
      atMs: end.atMs,
      index: end.index,
      text: `${processName(end)} ends`,
    })),
    ...withRequests(log, context.groups, [
      ...[...context.single, ...ofOtherReaders(log, holds, atMs)].filter(isNew),
      ...removals,
    ]).flatMap((group) => requestSteps(log, group, { showsHolder, harmMs: atMs })),
    ...log.poolWaits.flatMap(({ client, what, ...at }) =>
      stage === 'acquire' && senders.includes(client)
        ? { ...at, text: `${client} waits for ${what}` }
        : [],
    ),
    ...[
      ...errorSteps(past, senders),
      ...faultSteps(past),
      ...repeatedRemovals(log, past),
      ...ofHolds,
    ].map(([fact, text]) => ({
      atMs: fact.atMs,
      index: indexOf(fact),
      text,
      ...(fact.kind === 'fault-began' && { isFault: true as const }),
    })),
  ]
    .sort((one, other) => one.index - other.index)
    .map(({ index: _index, ...step }) => step)
  return withoutKnownHolders(steps)
}
