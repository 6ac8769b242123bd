/** The sentences of a story: one for each event. */

import { numeral, withNumerals } from '#checkers'
import { faults, listOf, messageText } from '#sim'
import type { AnyFaultPlan, TraceEvent } from '#sim'
import type { Board } from './board.ts'
import { requestText } from '../../engine/requests/message-rows.ts'
import { does, its, states } from './wording.ts'
import type { Wording } from './wording.ts'
import { causeOfStep, changesText, effectsOfStep } from '../../engine/requests/peer-words.ts'
import { idOfPeer } from '../../engine/plan/peer-names.ts'

/** How prominent a sentence is. */
export type Tone = 'plain' | 'quiet' | 'fault'

/** One sentence of a story. */
export interface Sentence extends Wording {
  readonly tone?: Tone
  /** Whether repetitions may be merged into one row. */
  readonly mergeable?: boolean
}

/** If a write reaches the store within this time, its sending has no line of its own. */
export const PROMPT_MS = 100

/** Data that a sentence needs besides the event. */
export interface SentenceContext {
  readonly board: Board
  /** The faults of the plan. */
  readonly faultPlans: readonly AnyFaultPlan[]
  /** For a write that replaces a value unread, the client that had written it. */
  readonly overwrites: ReadonlyMap<TraceEvent, string>
  /** The warnings after which their client still sent its write. */
  readonly ignoredWarnings: ReadonlySet<TraceEvent>
  /** The facts about a grant that a server kept while it was down. */
  readonly keptGrants: ReadonlySet<TraceEvent>
  /** Holds whose write reached the store soon after it was sent. */
  readonly promptWrites: ReadonlySet<string>
  /** Whether the store compares values instead of tokens. */
  readonly comparesValues: boolean
  /** Whether work is due at certain times. A release then often leaves the lock as it is. */
  readonly hasDueTimes: boolean
  /** Whether the grant for one due time replaces that for the one before. */
  readonly isPerDueTime: boolean
}

type Revoked = Extract<TraceEvent, { kind: 'service-revoked' }>

const isOwnRelease = ({ client, cause, by }: Revoked): boolean =>
  cause === 'request' && (by === undefined || by.client === client)

const revokedText = (event: Revoked, board: Board): string => {
  const { client, cause, by } = event
  switch (cause) {
    case 'expired':
      return `the lease of ${client} expires`
    case 'session-ended':
      return `the session of ${client} ends`
    case 'lost':
      return `the lock service forgets that ${client} has the lock`
    case 'reassigned':
      return `the grant was for another job in the process of ${client}`
    case 'request':
      if (!isOwnRelease(event)) return `${by?.client} removes the lock of ${client}`
      return board.snapshot().granted.some((other) => other !== client)
        ? `the grant to ${client} ends`
        : 'the lock is free'
  }
}

const releasedText = {
  ok: '',
  'not-held': 'finds that the lock was no longer its own',
  unknown: 'does not know whether its release worked',
} as const

const grantedSentence = (
  event: Extract<TraceEvent, { kind: 'granted' }>,
  board: Board,
): Sentence => {
  const { node, token, validUntilMs, wallMs, shared } = event
  const isAlone = board
    .believers()
    .every((name) => name === node || (shared === true && board.isReader(name)))
  const gets = `gets the lock${shared === true ? ' as a reader' : ''}${isAlone ? '' : ' too'}${token === undefined ? '' : `, token ${token}`}`
  if (validUntilMs === undefined) return does(node, gets)
  const until = `${gets}, valid until ${numeral(validUntilMs)}`
  const unit = Number.isFinite(validUntilMs) ? ' ms' : ''
  const clock = wallMs === undefined ? '' : ' by its clock'
  return does(node, `${until}${clock}`, `${until}${unit}${clock}`)
}

const DECIDED = {
  votes: '',
  unable: ': it had agreed, but cannot commit now',
  coordinator: '',
  timeout: ' by itself after a timeout',
  peer: ' after asking the other participants',
  recovery: ' after its restart',
} as const

const decidedSentence = (event: Extract<TraceEvent, { kind: 'decided' }>): Sentence | undefined => {
  const { node, client, hold, decision, cause } = event
  // Its vote has shown that already.
  if (cause === 'votes' && node !== client) return undefined
  const verb = node === client ? `decides to ${decision}` : `${decision}s`
  return does(node, `${verb} ${hold}${DECIDED[cause]}`)
}

const faultSentence = (
  event: Extract<TraceEvent, { kind: 'fault-began' | 'fault-ended' }>,
  fault: AnyFaultPlan | undefined,
  board: Board,
): Sentence | undefined => {
  const kind = fault && faults[fault.kind]
  if (event.kind === 'fault-ended' && kind?.endIsStated === true) return undefined
  const nodes = fault && kind?.effect === 'cut' ? kind.nodes(fault) : []
  if (
    event.kind === 'fault-ended' &&
    nodes.length > 0 &&
    nodes.every((node) => board.healthOf(node) === 'cut')
  )
    return { ...states('', `one of the partitions of ${listOf(nodes)} ends`), tone: 'fault' }
  const text =
    event.kind === 'fault-began'
      ? event.text
      : ((fault && kind?.over?.(fault)) ?? `ends: ${event.text}`)
  return { ...states('', withNumerals(text)), tone: 'fault' }
}

const writtenSentence = (
  event: Extract<TraceEvent, { kind: 'store-written' }>,
  { promptWrites, overwrites }: SentenceContext,
): Sentence => {
  const { client, hold, value, before, what } = event
  if (what !== undefined) return does(client, what)
  const overwritten = overwrites.get(event)
  const values = `${value} over ${before}`
  const inFull = overwritten === undefined ? values : `${value} over ${overwritten}’s ${before}`
  return promptWrites.has(hold)
    ? does(client, `writes ${values}`, `writes ${inFull}`)
    : its(client, `delayed write arrives: ${values}`, `delayed write arrives: ${inFull}`)
}

/** The sentence for an event; undefined if another row covers it. */
export const sentenceOf = (event: TraceEvent, context: SentenceContext): Sentence | undefined => {
  const { board, faultPlans, promptWrites, comparesValues } = context
  const { node } = event
  switch (event.kind) {
    case 'acquiring':
      return { ...does(node, 'requests the lock'), mergeable: true }
    case 'denied':
      return { ...does(node, 'does not get the lock'), tone: 'quiet', mergeable: true }
    case 'granted':
      return grantedSentence(event, board)
    case 'validity-ended': {
      const still = board.healthOf(node) === 'paused'
      return its(node, `lease has expired${still ? '; it is paused and does not notice' : ''}`)
    }
    case 'lost':
      return context.ignoredWarnings.has(event)
        ? does(node, `ignores the warning that the lock may be lost: ${event.why}`)
        : does(node, `learns that the lock may be lost: ${event.why}`)
    case 'reentered':
      return { ...does(node, 'takes its lock a second time'), tone: 'quiet' }
    case 'leaving-inner':
      return { ...does(node, 'releases only the inner grant'), tone: 'quiet' }
    case 'releasing':
      return does(node, context.hasDueTimes ? 'ends its work' : 'releases the lock')
    case 'released': {
      const text = releasedText[event.outcome] ?? ''
      return text === '' ? undefined : does(node, text)
    }
    case 'write-skipped':
      return does(node, `does not write: ${event.why}`)
    case 'read-failed':
      return does(node, `cannot read: ${event.why}`)
    case 'write-sent':
      return promptWrites.has(event.hold)
        ? undefined
        : does(node, `sends its write of ${event.value}`)
    case 'write-unknown':
      return does(node, 'does not know whether its write was applied')
    case 'note':
      return {
        ...states(node, event.text),
        sentence: `${node}: ${event.text}`,
        tone: 'quiet',
        mergeable: true,
      }
    case 'service-granted':
      return context.keptGrants.has(event)
        ? does(node, `still has the lock of ${event.client}`)
        : does(node, `grants the lock to ${event.client}`)
    case 'service-renewed':
      return undefined
    case 'service-prolonged':
      return { ...does(event.by.client, `renews the lock of ${event.client}`), mergeable: true }
    case 'service-revoked':
      if (context.isPerDueTime && event.cause === 'request') return undefined
      if (context.keptGrants.has(event))
        return states(node, `the lock of ${event.client} is kept, but out of reach`)
      return {
        ...states(node, revokedText(event, context.board)),
        ...(isOwnRelease(event) || event.cause === 'reassigned' ? { tone: 'quiet' } : {}),
      }
    case 'store-read':
      return does(event.client, event.what ?? `reads ${event.value}`)
    case 'store-written':
      return writtenSentence(event, context)
    case 'store-refused': {
      const { token, highest, operation } = event
      const why = comparesValues
        ? `the value has changed to ${highest}`
        : token === undefined
          ? 'no token'
          : `token ${token} is older than ${highest}`
      return {
        actor: event.client,
        text: `${operation} refused by the store: ${why}`,
        sentence: `the store refuses the ${operation} of ${event.client}: ${why}`,
      }
    }
    case 'fault-began':
    case 'fault-ended':
      return faultSentence(event, faultPlans[event.fault], board)
    case 'transaction-began':
      return does(node, `begins ${event.hold}`)
    case 'voted':
      return does(
        node,
        event.vote === 'no'
          ? `votes no on ${event.hold}, which is aborted there`
          : `votes yes on ${event.hold}${event.locked ? ' and locks its row' : ''}`,
      )
    case 'pre-committed':
      return does(node, `pre-commits ${event.hold}`)
    case 'decided':
      return decidedSentence(event)
    case 'transaction-ended':
      return does(node, `reports ${event.hold} as ${event.outcome}`)
    case 'resumed':
      // Another pause may go on, or the process may have crashed.
      return ['paused', 'down'].includes(board.healthOf(node))
        ? undefined
        : { ...does(node, 'resumes, unaware of the pause'), tone: 'fault' }
    case 'crashed':
      if (event.stopped !== undefined) {
        const verb = event.stopped === 'killed' ? 'is killed' : 'exits'
        return { ...does(node, `${verb}: ${event.why}`), tone: 'fault' }
      }
      return event.why === undefined
        ? undefined
        : { ...its(node, `process ends: ${event.why}`), tone: 'fault' }
    case 'due':
      return {
        ...its(node, `clock reaches the due time ${numeral(event.dueMs)} ms`),
        tone: 'quiet',
      }
    case 'work-blocked':
      return its(
        node,
        `work ${event.timedOut ? 'times out while it waits' : 'is still waiting'} for ${event.on}`,
      )
    case 'invariant-failed':
      return {
        ...states(node, `the invariant fails${event.why ? `: ${event.why}` : ''}`),
        sentence: `the invariant fails on ${node}${event.why ? `: ${event.why}` : ''}`,
      }
    case 'store-reset':
      return states(node, `the counter is at ${event.value} instead of ${event.before}`)
    case 'stale-read':
      return its(node, 'job has failed, because it has read an old value')
    case 'withdrew':
      return { ...does(node, 'no longer asks for the lock'), tone: 'quiet' }
    case 'restarted':
      return { ...does(node, 'restarts'), tone: 'fault' }
    case 'push-arrived':
      return {
        ...does(node, `receives from ${event.from}: ${requestText(event.body)}`),
        tone: 'quiet',
        mergeable: true,
      }
    case 'peer-stepped': {
      const { handler } = event
      const effects = effectsOfStep(event).join('; ')
      // A fact has just said that it asks or leaves.
      const cause =
        handler === 'request' || handler === 'release' ? `runs ${handler}()` : causeOfStep(event)
      const id = handler === 'start' ? ` as node ${idOfPeer(node)}` : ''
      const text = `${cause}${id}${effects === '' ? '' : `: ${effects}`}`
      return { ...does(node, text), tone: 'quiet', mergeable: true }
    }
    case 'peer-arrived':
      // The messages of built-in services would bury everything else.
      return event.sentMs === undefined
        ? undefined
        : {
            ...does(node, `receives ${messageText(event.body)} from ${event.from}`),
            tone: 'quiet',
            mergeable: true,
          }
    case 'state-changed':
      return { ...does(node, `sets ${changesText(event)}`), tone: 'quiet', mergeable: true }
    default:
      return undefined
  }
}
