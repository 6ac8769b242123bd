/** Puts the deciding requests of a run, and the facts around them, into words. */

import { inMs, numeral } from '#checkers'
import type { Witness } from '#checkers'
import type { FactEvent } from '#sim'
import type { Breach } from '../endings/endings.ts'
import { RACE_MS } from '../endings/hindrances.ts'
import { holdNames } from '../endings/hold-readers.ts'
import { holdRecordsAt, isWorking } from '../endings/hold-records.ts'
import { inSeconds, roundedDuration } from '../plan/fault-words.ts'
import { isClient } from '../plan/lock-setup.ts'
import { effectOf } from './deciding-requests.ts'
import type { RequestGroup } from './deciding-requests.ts'
import type { Evidence } from './evidence.ts'
import { nodesText } from './nodes-text.ts'
import { quotedText } from './quoted-text.ts'
import { hasReply } from './traced-requests.ts'
import type { LockState, TracedRequest } from './traced-requests.ts'

type EvidenceStep = Evidence[number]

const stateText = (state: LockState | undefined, timeText: (ms: number) => string): string => {
  if (state === undefined) return 'free'
  const { client, untilMs } = state
  if (untilMs === undefined) return `held by ${client}`
  return `held by ${client} ${untilMs === Infinity ? 'without expiry' : `until ${timeText(untilMs)}`}`
}

/** One text, or if the servers differ, each with its servers. */
const perServer = (volley: readonly TracedRequest[], textOf: (one: TracedRequest) => string) => {
  const texts = [...new Set(volley.map(textOf))]
  const serversOf = (text: string) =>
    nodesText(volley.filter((one) => textOf(one) === text).map(({ to }) => to))
  return texts.length === 1
    ? texts.join()
    : texts.map((text) => `${text} (${serversOf(text)})`).join(', ')
}

const DURING = {
  acquire: 'in acquire',
  work: 'during its work',
  release: 'in release',
  idle: 'after its call has returned',
}

const requestStep = ({ volley, times }: RequestGroup, showsHolder: boolean): EvidenceStep => {
  const [{ atMs, client, line = null, body, stage }] = volley
  const handled = volley.filter((one) => hasReply(one) || effectOf(one) !== 'none')
  // Rounding must not hide that the expiry has moved.
  const isSlight = handled.some(
    (one) =>
      effectOf(one) !== 'none' &&
      stateText(one.before, roundedDuration) === stateText(one.after, roundedDuration),
  )
  const held = (when: 'before' | 'after') =>
    perServer(
      showsHolder ? handled : [],
      (one) => one.permits?.[when] ?? stateText(one[when], isSlight ? inMs : roundedDuration),
    ) || null
  const handledMs = handled[0]?.handledMs ?? atMs
  const remarks = [
    ...(volley.length > 1 ? [`to ${nodesText(volley.map(({ to }) => to))}`] : []),
    ...(times > 1 ? [`${numeral(times)} times`] : []),
    ...(handledMs - atMs > RACE_MS ? [`executed at ${roundedDuration(handledMs)}`] : []),
  ]
  return {
    atMs,
    text: [`${client} sends${isClient(client) ? ` ${DURING[stage]}` : ''}`, ...remarks].join(', '),
    request: {
      line,
      command: quotedText(body),
      reply: perServer(volley, ({ reply = 'no reply' }) =>
        reply.replace(/^(\w{4})[\w-]{20,}…?$/, '$1…'),
      ),
      heldBefore: held('before'),
      heldAfter: held('after'),
    },
  }
}

const ENDS = { expired: 'expires', 'session-ended': 'ends with its connection', lost: 'is lost' }

const factText = (fact: FactEvent, facts: readonly FactEvent[]): string | undefined => {
  const { node, atMs } = fact
  switch (fact.kind) {
    case 'granted': {
      const other = [...holdRecordsAt(facts.slice(0, facts.indexOf(fact)), atMs).values()].find(
        isWorking,
      )
      const token = fact.token === undefined ? '' : ` with token ${fact.token}`
      return `${node} gets the lock${token}${other === undefined ? '' : `, while ${other.client} still works`}`
    }
    case 'service-revoked':
      // A server that is down may come back with the grant.
      if (
        facts.some(
          (one) => one.kind === 'service-granted' && one.hold === fact.hold && one.atMs > atMs,
        ) &&
        fact.cause === 'lost'
      )
        return undefined
      return fact.cause === 'request' || fact.cause === 'reassigned'
        ? undefined
        : `the lock of ${fact.client} ${ENDS[fact.cause]}`
    case 'lost':
      return `${node} is told that it has lost the lock: ${fact.why}`
    case 'work-blocked':
      return `the work of ${node} ${fact.timedOut ? 'times out while it waits' : 'still waits'} for ${fact.on}`
    case 'denied':
      return `the acquire of ${node} fails`
    case 'released':
      return `the release of ${node} ends`
    default:
      return undefined
  }
}

/** The error that the code of these clients has thrown most often. */
const errorSteps = (facts: readonly FactEvent[], clients: readonly string[]): Evidence => {
  const errors = new Map<string, { readonly atMs: number; readonly times: number }>()
  for (const fact of facts) {
    if (fact.kind !== 'note' || !clients.includes(fact.node) || !/^\w+ threw /.test(fact.text))
      continue
    const text = `${fact.node}: ${fact.text}`
    const { atMs = fact.atMs, times = 0 } = errors.get(text) ?? {}
    errors.set(text, { atMs, times: times + 1 })
  }
  return [...errors]
    .sort(([, one], [, other]) => other.times - one.times)
    .slice(0, 1)
    .map(([text, { atMs, times }]) => ({
      atMs,
      text: times === 1 ? text : `${text} (${numeral(times)} times)`,
    }))
}

/** A fault that hits several servers at once is one step. */
const faultSteps = (facts: readonly FactEvent[]): Evidence => {
  const begun = facts.filter((fact) => fact.kind === 'fault-began')
  return begun.flatMap((fact) => {
    const [first, ...alike] = begun.filter(
      ({ what, atMs }) => what === fact.what && atMs === fact.atMs,
    )
    const more = alike.length === 0 ? '' : ` (and ${alike.length} more like it)`
    return first === fact ? { atMs: fact.atMs, text: `${inSeconds(fact.text)}${more}` } : []
  })
}

/** What to add to a fact, by stage and kind, if the stage that broke the rule sent nothing. */
const SILENCES: Readonly<Record<string, string>> = {
  'acquire granted': '; it has sent no request for it',
  'work granted': ', and sends no request during its work',
  'release released': '; it has sent no request',
}

/** The steps around the deciding requests: faults, grants and their ends, and errors. */
export const evidenceOf = (
  facts: readonly FactEvent[],
  groups: readonly RequestGroup[],
  { hold, stage, atMs = Infinity }: Breach,
  {
    events,
    isWait,
    showsHolder,
  }: Pick<Witness, 'events'> & Record<'isWait' | 'showsHolder', boolean>,
): Evidence => {
  const holds = isWait ? [hold] : [hold, ...holdNames({ events })]
  const past = facts.filter((fact) => fact.atMs <= atMs)
  const wasGranted = facts.some((one) => one.kind === 'service-granted' && one.hold === hold)
  const isSilent = groups.every(
    ({ volley }) => volley[0].stage !== stage && volley[0].stage !== 'idle',
  )
  const ofHolds = facts.flatMap((fact) => {
    const isOwn = 'hold' in fact && holds.includes(fact.hold)
    const isShown =
      fact.kind === 'granted' ? isOwn || (isWait && fact.atMs === atMs) : isOwn && fact.atMs <= atMs
    const isReturn = fact.kind === 'denied' || fact.kind === 'released'
    const text =
      isShown && (!isReturn || (isWait && wasGranted)) ? factText(fact, facts) : undefined
    const silence =
      isSilent && 'hold' in fact && fact.hold === hold
        ? SILENCES[`${stage} ${fact.kind}`]
        : undefined
    if (text === undefined) return []
    const isEntry = stage === 'work' && fact.kind === 'granted' && fact.hold === hold
    return { isEntry, step: { atMs: fact.atMs, text: `${text}${silence ?? ''}` } }
  })
  const senders = facts.flatMap((fact) =>
    fact.kind === 'acquiring' && fact.hold === hold ? fact.node : [],
  )
  return [
    // Work may send its first request in the instant of its grant.
    ...ofHolds.flatMap(({ isEntry, step }) => (isEntry ? step : [])),
    ...errorSteps(past, senders),
    ...groups.map((group) => requestStep(group, showsHolder)),
    ...faultSteps(past),
    ...ofHolds.flatMap(({ isEntry, step }) => (isEntry ? [] : step)),
  ].sort((one, other) => one.atMs - other.atMs)
}
