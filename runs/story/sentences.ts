/** The sentences of a story: one for each event. */

import { numeral, withNumerals } from '#checkers'
import { faults } from '#sim'
import type { AnyFaultPlan, TraceEvent } from '#sim'
import type { Board } from './board.ts'
import { requestText } from './message-rows.ts'

/** How prominent a sentence is. */
export type Tone = 'plain' | 'quiet' | 'fault'

/** One sentence of a story. */
export interface Sentence {
  /** The acting node; empty for the announcement of a fault. */
  readonly actor: string
  readonly text: string
  readonly tone?: Tone
  /** Whether repetitions may be merged into one row. */
  readonly mergeable?: boolean
}

/** If a write reaches the store within this time, its sending has no line of its own. */
export const PROMPT_MS = 100

/** Data that a sentence needs besides the event. */
export interface SentenceContext {
  readonly board: Board
  /** Holds whose write reached the store soon after it was sent. */
  readonly promptWrites: ReadonlySet<string>
  /** Whether the store compares values instead of tokens. */
  readonly comparesValues: boolean
}

type Revoked = Extract<TraceEvent, { kind: 'service-revoked' }>

const isOwnRelease = ({ client, cause, by }: Revoked): boolean =>
  cause === 'request' && (by === undefined || by.client === client)

const revokedText = (event: Revoked): string => {
  const { client, cause, by } = event
  switch (cause) {
    case 'expired':
      return `the lease of ${client} expires`
    case 'session-ended':
      return `the session of ${client} ends`
    case 'lost':
      return `the grant to ${client} is lost`
    case 'request':
      return isOwnRelease(event)
        ? 'the lock is free'
        : `${by?.client} removes the lock of ${client}`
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
  const { node, token, validUntilMs, wallMs } = event
  const isAlone = board.believers().every((name) => name === node)
  const parts = [
    isAlone ? 'gets the lock' : 'gets the lock too',
    ...(token === undefined ? [] : [`token ${token}`]),
    ...(validUntilMs === undefined
      ? []
      : [`valid until ${numeral(validUntilMs)}${wallMs === undefined ? '' : ' by its clock'}`]),
  ]
  return { actor: node, text: parts.join(', ') }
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
  return { actor: node, text: `${verb} ${hold}${DECIDED[cause]}` }
}

/** That a fault is over: `client-1 is partitioned from redis for 500 ms` becomes `client-1 is no longer partitioned from redis`. */
const overText = (text: string): string => {
  const began = text.replace(/(?:, messages are held back)?(?: for [\d.]+ ms)?$/, '')
  const over = began
    .replace(/ cannot reach (.*)/, ' can reach $1 again')
    .replace(/ (?:(is|are)|drift) /, (verb, be?: string) =>
      be === undefined ? ` no longer${verb}` : `${verb}no longer `,
    )
  return over === began ? `ends: ${began}` : over
}

const faultSentence = (
  event: Extract<TraceEvent, { kind: 'fault-began' | 'fault-ended' }>,
): Sentence | undefined => {
  if (event.kind === 'fault-began')
    return { actor: '', text: withNumerals(event.text), tone: 'fault' }
  if (faults[event.what as AnyFaultPlan['kind']]?.endIsStated === true) return undefined
  return { actor: '', text: withNumerals(overText(event.text)), tone: 'fault' }
}

/** The sentence for an event; undefined if another row covers it. */
export const sentenceOf = (
  event: TraceEvent,
  { board, promptWrites, comparesValues }: SentenceContext,
): Sentence | undefined => {
  const { node } = event
  switch (event.kind) {
    case 'acquiring':
      return { actor: node, text: 'requests the lock', mergeable: true }
    case 'denied':
      return { actor: node, text: 'does not get the lock', tone: 'quiet', mergeable: true }
    case 'granted':
      return grantedSentence(event, board)
    case 'validity-ended': {
      const still = board.healthOf(node) === 'paused'
      return {
        actor: node,
        text: `its lease has expired${still ? '; it is paused and does not notice' : ''}`,
      }
    }
    case 'lost':
      return { actor: node, text: `learns that the lock may be lost: ${event.why}` }
    case 'releasing':
      return { actor: node, text: 'releases the lock' }
    case 'released': {
      const text = releasedText[event.outcome] ?? ''
      return text === '' ? undefined : { actor: node, text }
    }
    case 'write-skipped':
      return { actor: node, text: `does not write: ${event.why}` }
    case 'read-failed':
      return { actor: node, text: `cannot read: ${event.why}` }
    case 'write-sent':
      return promptWrites.has(event.hold)
        ? undefined
        : { actor: node, text: `sends its write of ${event.value}` }
    case 'write-unknown':
      return { actor: node, text: 'does not know whether its write was applied' }
    case 'note':
      return { actor: node, text: event.text, tone: 'quiet', mergeable: true }
    case 'service-granted':
      return { actor: node, text: `grants the lock to ${event.client}` }
    case 'service-renewed':
      return undefined
    case 'service-prolonged':
      return { actor: event.by.client, text: `renews the lock of ${event.client}`, mergeable: true }
    case 'service-revoked':
      return {
        actor: node,
        text: revokedText(event),
        ...(isOwnRelease(event) ? { tone: 'quiet' } : {}),
      }
    case 'store-read':
      return { actor: event.client, text: event.what ?? `reads ${event.value}` }
    case 'store-written': {
      if (event.what !== undefined) return { actor: event.client, text: event.what }
      const values = `${event.value} over ${event.before}`
      const prompt = promptWrites.has(event.hold)
      return {
        actor: event.client,
        text: prompt ? `writes ${values}` : `its delayed write arrives: ${values}`,
      }
    }
    case 'store-refused': {
      const { token, highest, operation } = event
      const why = comparesValues
        ? `the value has changed to ${highest}`
        : token === undefined
          ? 'no token'
          : `token ${token} is older than ${highest}`
      return { actor: event.client, text: `${operation} refused by the store: ${why}` }
    }
    case 'fault-began':
    case 'fault-ended':
      return faultSentence(event)
    case 'transaction-began':
      return { actor: node, text: `begins ${event.hold}` }
    case 'voted':
      return {
        actor: node,
        text:
          event.vote === 'no'
            ? `votes no on ${event.hold}, which is aborted there`
            : `votes yes on ${event.hold}${event.locked ? ' and locks its row' : ''}`,
      }
    case 'pre-committed':
      return { actor: node, text: `pre-commits ${event.hold}` }
    case 'decided':
      return decidedSentence(event)
    case 'transaction-ended':
      return { actor: node, text: `reports ${event.hold} as ${event.outcome}` }
    case 'resumed':
      // Another pause may go on, or the process may have crashed.
      return ['paused', 'down'].includes(board.healthOf(node))
        ? undefined
        : { actor: node, text: 'resumes, unaware of the pause', tone: 'fault' }
    case 'crashed':
      return event.why === undefined
        ? undefined
        : { actor: node, text: `its process ends: ${event.why}`, tone: 'fault' }
    case 'restarted':
      return { actor: node, text: 'restarts', tone: 'fault' }
    case 'push-arrived':
      return {
        actor: node,
        text: `receives from ${event.from}: ${requestText(event.body)}`,
        tone: 'quiet',
        mergeable: true,
      }
    default:
      return undefined
  }
}
