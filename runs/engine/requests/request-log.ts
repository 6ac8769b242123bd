/** The exact log of a failing run: its traced requests, with what their servers and their callers report. Searches need less. */

import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import type {
  Caller,
  CodeWait,
  Connection,
  FactEvent,
  KeyAccess,
  Origin,
  Reply,
  TraceEvent,
  UncaughtError,
} from '#sim'
import { CONNECTION_BREAKS } from '#sim'
import { RACE_MS } from '../endings/hindrances.ts'
import type { Plan } from '../plan/plan.ts'
import { maskedData } from '../run/masked-events.ts'
import type { RunOptions, RunRecorder } from '../run/run-plan.ts'
import { answersOf, asIntegers, isObject, valueText } from './message-rows.ts'
import { replyTo } from './reply-words.ts'
import type { RequestMeaning } from './request-meaning.ts'
import { meaningOfRequest } from './request-result.ts'
import type { LockState, RecorderOptions, TracedRequest, TracedRun } from './traced-requests.ts'
import { requestRecorder } from './traced-requests.ts'
import { serverMessagesIn } from './server-messages.ts'
import type { ServerMessage } from './server-messages.ts'

/** When something happened. The index in the trace orders the events of one instant. */
export interface TracePosition {
  readonly atMs: number
  readonly index: number
}

export interface LoggedRequest extends TracedRequest, RequestMeaning {
  readonly connection: Connection | undefined
  /** The keys that it read or wrote in Redis, and the rows that it wrote in SQL. */
  readonly accesses: readonly KeyAccess[]
  /** The connections for whose locks it last waited in SQL. */
  readonly blockers: readonly Connection[]
  readonly sent: TracePosition
  /** When it took effect or was answered; otherwise when it arrived, or was sent. */
  readonly done: TracePosition
  /** When its caller got the reply of the server; undefined if it never did. */
  readonly seen: TracePosition | undefined
  /** When it was answered, had timed out or was lost with its connection; undefined if it stays under way. */
  readonly ended: TracePosition | undefined
}

type PoolWait = TracePosition & Readonly<Record<'client' | 'what', string>>

/** A wait in the code of a call, from its beginning until `untilMs`. */
export type LoggedWait = CodeWait & TracePosition & { readonly hold: string; untilMs: number }

/** A process of a node that has returned by itself. */
export type ProcessEnd = TracePosition & Readonly<Record<'node' | 'name' | 'hold', string>>

/** A timer that the user's code has set. Of an interval, it is the first period. */
export interface LoggedTimer extends Pick<Origin, 'client' | 'hold' | 'activity'> {
  readonly setMs: number
  readonly ms: number
  /** The lines of the user's code that led to it, the innermost first. */
  readonly lines: readonly string[]
  fired?: number
  cleared?: number
  /** What its job began to wait for in a client library when it fired. */
  waitsFor?: string
}

export interface RequestLog extends TracedRun {
  /** What servers have sent to clients without being asked. */
  readonly pushes: readonly (TracePosition & { readonly node: string; readonly body: unknown })[]
  /** What the servers of a user's service have sent to each other. */
  readonly peerMessages: readonly ServerMessage[]
  /** The ends of the daemons and background processes of a model. */
  readonly processEnds: readonly ProcessEnd[]
  /** In the order of sending. */
  readonly requests: readonly LoggedRequest[]
  /** The first wait for a full pool of each client that has sent nothing since. */
  readonly poolWaits: readonly PoolWait[]
  /** Where the calls of real code have waited, in that order. */
  readonly codeWaits: readonly LoggedWait[]
  readonly timers: readonly LoggedTimer[]
  /** The errors in background tasks that have ended a process of real code. */
  readonly uncaught: readonly (UncaughtError & { readonly atMs: number })[]
  readonly indexOf: (fact: FactEvent) => number
}

/** What is collected about a request during the run. */
interface Notes {
  connection?: Connection
  caller?: Caller | undefined
  readonly accesses: KeyAccess[]
  blockers: readonly Connection[]
  readonly sent: TracePosition
  done: TracePosition
  arrived?: TracePosition
  seen?: TracePosition
  reply?: Reply<unknown>
  isLost?: true
  ended?: TracePosition
  /** The lock on its server right before the reply. */
  lastState?: LockState | undefined
}

/** The main process of a client, and those of the client libraries. */
const NOT_OF_MODEL = /^(?:client$|zookeeper |etcd |cp )/

const collectNotes = () => {
  const events: TraceEvent[] = []
  const all = new Map<number | undefined, Notes>()
  const states = new Map<string, LockState>()
  const poolWaits = new Map<string, PoolWait>()
  const processEnds: ProcessEnd[] = []
  const timers: LoggedTimer[] = []
  const uncaught: RequestLog['uncaught'][number][] = []
  const nowMs = (): number => events.at(-1)?.atMs ?? 0
  const codeWaits: LoggedWait[] = []
  const betweenEvents = (): TracePosition => ({
    atMs: nowMs(),
    index: events.length - 0.5,
  })
  let sender: Pick<Notes, 'connection' | 'caller'> = {}
  const record = (event: TraceEvent): void => {
    const now = { atMs: event.atMs, index: events.push(event) - 1 }
    if (event.kind === 'server-granted') states.set(event.node, event)
    if (event.kind === 'server-revoked' && states.get(event.node)?.hold === event.hold)
      states.delete(event.node)
    if (event.kind === 'request-sent')
      all.set(event.message, { ...sender, accesses: [], blockers: [], sent: now, done: now })
    if (event.kind === 'request-sent') poolWaits.delete(event.node)
    const notes = 'message' in event ? all.get(event.message) : undefined
    if (notes === undefined) return
    if (event.kind === 'request-arrived') notes.done = notes.arrived ??= now
    if (event.kind === 'reply-arrived' && notes.reply !== undefined) notes.seen = now
    if (event.kind === 'reply-arrived' || event.kind === 'timed-out') notes.ended ??= now
    if (event.kind === 'message-lost' && event.why === CONNECTION_BREAKS)
      Object.assign(notes, { isLost: true, ended: now })
    const reply = event.kind === 'reply-sent' ? (event.body as Reply<unknown>) : undefined
    if (reply !== undefined && (reply.ok || reply.why !== 'timeout'))
      Object.assign(notes, { reply, done: now, lastState: states.get(event.node) })
  }
  const log: NonNullable<RunOptions['log']> = {
    sends: (connection, caller) => void (sender = { connection, caller }),
    accessed: (request, access) => void all.get(request)?.accesses.push(access),
    waits: (request, blockers) => void Object.assign(all.get(request) ?? {}, { blockers }),
    timer({ client, hold, activity }, ms, lines) {
      const timer: LoggedTimer = { client, hold, activity, setMs: nowMs(), ms, lines }
      timers.push(timer)
      return (end) => void (timer[end] = nowMs())
    },
    uncaught: (error) => void uncaught.push({ ...error, atMs: nowMs() }),
    queues({ client }, what) {
      for (const one of timers)
        if (one.client === client && one.fired === nowMs()) one.waitsFor = what
      if (!poolWaits.has(client)) poolWaits.set(client, { ...betweenEvents(), client, what })
    },
    awaits({ hold }, wait) {
      const logged = { ...wait, ...betweenEvents(), hold, untilMs: Infinity }
      codeWaits.push(logged)
      return () => void (logged.untilMs = Math.min(logged.untilMs, betweenEvents().atMs))
    },
    returned(name, { client: node, hold }, atMs) {
      if (!NOT_OF_MODEL.test(name))
        processEnds.push({ atMs, index: events.length - 0.5, node, name, hold })
    },
  }
  return { events, all, poolWaits, codeWaits, processEnds, timers, uncaught, record, log }
}

/** A request that waits for its reply has made only those changes that name its hold. */
const ownEffect = (events: readonly TraceEvent[], request: TracedRequest, notes: Notes) => {
  const { arrived, done, reply, lastState } = notes
  if (
    arrived === undefined ||
    reply === undefined ||
    request.permits ||
    lastState === request.before
  )
    return { done }
  const change = events
    .slice(arrived.index, done.index)
    .findIndex((one) =>
      one.kind === 'server-granted'
        ? one.hold === request.hold
        : 'by' in one && 'hold' in one && one.by?.hold === request.hold,
    )
  if (change < 0) return { done, before: lastState }
  const index = arrived.index + change
  return { done: { atMs: (events[index] as TraceEvent).atMs, index: index - 0.5 } }
}

/** A reply in the terms of the client that has asked. */
const asSeen = (text: string, { reply }: Notes, lock: AnyAlgorithm) => {
  if (reply?.ok !== true) return text
  if (typeof reply.value === 'boolean') return isRealCode(lock) ? asIntegers(text) : text
  const [row] = text === '1 row' && Array.isArray(reply.value) ? reply.value : []
  const columns = isObject(row) ? valueText(row['columns']) : ''
  return columns === '' ? text : `${text} (${columns})`
}

/** Joins the traced requests of a run with the notes on them. */
const logOf = (
  traced: TracedRun,
  {
    events,
    all,
    poolWaits,
    codeWaits,
    processEnds,
    timers,
    uncaught,
  }: ReturnType<typeof collectNotes>,
  indices: ReadonlyMap<FactEvent, number>,
): RequestLog => {
  const { algorithm, idle, endedAtMs } = traced.result
  const mask = algorithm.realCode?.hooks.mask ?? ((text: string) => text)
  const replies = answersOf(events, replyTo)
  const peerMessages = serverMessagesIn(events)
  // The end of a run cuts off the last replies, unless its servers are in a deadlock.
  const cutOffMs = idle && peerMessages.length > 0 ? Infinity : endedAtMs - RACE_MS
  const requests = traced.requests
    .filter((one) => one.reply !== undefined || one.atMs < cutOffMs)
    .map((request): LoggedRequest => {
      const notes = all.get(request.message) as Notes
      const { connection, blockers, sent, seen, isLost, ended } = notes
      const accesses = maskedData(notes.accesses, mask)
      const error = isLost ? undefined : notes.caller?.error
      const late = notes.reply ? `${replyTo(notes.reply, request.body)}, but` : 'no reply;'
      const reply =
        error === undefined
          ? replies.get(request.message)
          : `${late} the caller got "${mask(error)}"`
      return {
        ...request,
        ...meaningOfRequest(request.body, notes.reply, accesses),
        ...ownEffect(events, request, notes),
        ...(reply !== undefined && { reply: asSeen(reply, notes, algorithm) }),
        connection,
        accesses,
        blockers,
        sent,
        seen: error === undefined && !isLost ? seen : undefined,
        ended,
      }
    })
  return {
    ...traced,
    requests,
    poolWaits: [...poolWaits.values()],
    codeWaits,
    pushes: events.flatMap((one, index) =>
      one.kind === 'push-arrived' ? { atMs: one.atMs, node: one.node, body: one.body, index } : [],
    ),
    peerMessages,
    timers,
    uncaught,
    processEnds: isRealCode(algorithm) ? [] : processEnds,
    indexOf: (fact) => indices.get(fact) ?? 0,
  }
}

/** The log as it was at a fact. A request that is answered later has no reply yet. */
export const logUntil = (log: RequestLog, fact: FactEvent): RequestLog => {
  const last = log.indexOf(fact)
  const isPast = ({ index }: TracePosition): boolean => index <= last
  return {
    ...log,
    facts: log.facts.slice(0, log.facts.indexOf(fact) + 1),
    pushes: log.pushes.filter(isPast),
    peerMessages: log.peerMessages.filter(isPast),
    requests: log.requests
      .filter(({ sent }) => isPast(sent))
      .map((one) =>
        isPast(one.done)
          ? one
          : { ...one, reply: 'no reply yet', before: undefined, after: undefined, done: one.sent },
      ),
  }
}

export const logRecorder = (
  options: RecorderOptions,
  algorithm: AnyAlgorithm,
  plan: Plan,
): RunRecorder<RequestLog> => {
  const notes = collectNotes()
  const { events, record, log } = notes
  const indices = new Map<FactEvent, number>()
  const fact = (one: FactEvent): void => void indices.set(one, events.length)
  const { listeners, finish } = requestRecorder({ ...options, record, log, fact }, algorithm, plan)
  return { listeners, finish: (result) => logOf(finish(result), notes, indices) }
}
