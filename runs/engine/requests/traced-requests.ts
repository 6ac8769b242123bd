/** Follows each request of a run to the lock's servers: its hold, its reply and its effect. */

import type { AnyAlgorithm } from '#algorithms'
import { givesOf } from '#algorithms'
import type { FactEvent, FactKind, Origin, StallPoints, TraceEvent } from '#sim'
import type { HoldStage } from '../endings/endings.ts'
import { STORE } from '../plan/lock-setup.ts'
import type { Plan } from '../plan/plan.ts'
import { parametersOf } from '../plan/resolve.ts'
import { leaseOf } from '../run/resolve-plan.ts'
import type { RunOptions, RunRecorder, RunResult, RunWithFacts } from '../run/run-plan.ts'
import { answersOf, isObject, isUpkeep } from './message-rows.ts'
import { followPermits } from './permit-effects.ts'
import { followReaders } from './reader-effects.ts'
import { sqlReplyOf } from './sql-text.ts'

/** Who has the lock on one server, and until when, if the server knows that. */
export interface LockState {
  readonly client: string
  readonly hold: string
  readonly untilMs?: number
}

export interface TracedRequest {
  /** Its number in the trace. */
  readonly message: number
  readonly atMs: number
  readonly client: string
  readonly to: string
  readonly body: unknown
  /** The same for requests that differ only in their values. */
  readonly shape: string
  readonly line: string | undefined
  /** The hold for which it was sent. */
  readonly hold: string
  /** What the client of that hold was doing; `idle` outside of its calls and its work. */
  readonly stage: HoldStage | 'idle'
  /** The step of its client that sends it, if steps are counted. */
  readonly step?: number | undefined
  reply?: string
  stallPoints?: StallPoints | undefined
  /** When the server executed it, and the lock on that server before and after. */
  handledMs?: number
  before?: LockState | undefined
  after?: LockState | undefined
  /** For a semaphore or a read/write lock: all its holders, in words. */
  permits?: { readonly before?: string; readonly after?: string }
}

export interface TracedRun extends RunWithFacts {
  readonly requests: readonly TracedRequest[]
  /** The connections that real code has opened to PostgreSQL. */
  readonly connects: readonly Pick<TracedRequest, 'atMs' | 'client' | 'hold' | 'line'>[]
  /** The longest timeout of a server that no heartbeat can put off; 0 if there is none. */
  readonly deadlineMs: number
}

const VALUES = /'[^']*'|[\da-f-]{8,}|\d+/g

const shapeOf = (body: unknown): string => {
  const { op, kind, type, script, text, sha, name, statement, key, words } = (body ?? {}) as Record<
    string,
    unknown
  >
  if (op === 'fcall') return [op, name].join(' ')
  const target = [statement, key, (words as readonly unknown[] | undefined)?.[0]]
    .find((one) => typeof one === 'string')
    ?.replaceAll(VALUES, '?')
  return [op ?? kind ?? type, script ?? text ?? sha ?? target].join(' ')
}

const READ = /^(?:h?get|hgetall|h?p?ttl|digest|exists|time|select) |^query \s*select(?![^]*\w\()/i

/** Whether a request can only read. */
export const isRead = ({ shape }: TracedRequest): boolean => READ.test(shape)

/** The statements of a request to a SQL server that a cancel request can hit. Those for transactions and settings end at once. */
export const cancellableIn = ({ shape }: TracedRequest): readonly string[] =>
  shape
    .replace(/^query /, '')
    .split(';')
    .filter((one) => !/^\s*(?:$|(?:begin|start|commit|end|rollback|set|autocommit)\b)/i.test(one))

const UNLOCK = /advisory.unlock|^\s*discard all/i
const MAY_WAIT = /\b(?:insert|update|delete|merge|for share)\b|advisory.(?:xact.)?lock/i

/** Whether cancelling a request hits an advisory unlock. That never waits, so no timeout cancels it. */
export const isUnlock = (request: TracedRequest): boolean => {
  const [first = ''] = cancellableIn(request)
  return UNLOCK.test(first) && !MAY_WAIT.test(first)
}

const STAGE_AFTER: { readonly [Kind in FactKind]?: TracedRequest['stage'] } = {
  acquiring: 'acquire',
  granted: 'work',
  denied: 'idle',
  releasing: 'release',
  released: 'idle',
}

/** Knows the hold and the stage of each request. */
const followStages = () => {
  const stages = new Map<string, TracedRequest['stage']>()
  const latest = new Map<string, string>()
  return {
    see(fact: FactEvent): void {
      const stage = STAGE_AFTER[fact.kind]
      if (stage === undefined || !('hold' in fact)) return
      stages.set(fact.hold, stage)
      latest.set(fact.node, fact.hold)
    },
    of(origin: Origin): Pick<TracedRequest, 'hold' | 'stage'> {
      // A loop that the process has started acts for the current hold.
      const hold = stages.has(origin.hold)
        ? origin.hold
        : (latest.get(origin.client) ?? origin.hold)
      const stage = origin.activity === 'releasing' ? 'release' : (stages.get(hold) ?? 'idle')
      // `withLock` may send a request in the turn in which it has called the work.
      return { hold, stage: stage === 'acquire' && origin.activity === 'holding' ? 'work' : stage }
    },
  }
}

/** Adds to each request how it changed the lock. A server states that right after its step. */
const followEffects = (requests: ReadonlyMap<number, TracedRequest>) => {
  const states = new Map<string, LockState>()
  const handling = new Map<string, { request: TracedRequest | undefined; atMs: number }>()
  return (event: TraceEvent): void => {
    const { kind, node, atMs } = event
    if (kind === 'request-arrived' || kind === 'reply-sent') {
      const request = requests.get(event.message)
      handling.set(node, { request, atMs })
      // The end of a connection also answers a request that has never arrived.
      if (request === undefined || (kind === 'reply-sent' && !('before' in request))) return
      if (kind === 'request-arrived') request.before = states.get(node)
      else request.handledMs = atMs
      request.after = states.get(node)
    } else if (kind === 'server-granted' || kind === 'server-revoked') {
      if (kind === 'server-granted') states.set(node, event)
      else if (states.get(node)?.hold === event.hold) states.delete(node)
      const { request, atMs: sinceMs } = handling.get(node) ?? {}
      if (request !== undefined && 'before' in request && sinceMs === atMs)
        request.after = states.get(node)
    }
  }
}

export interface RecorderOptions extends RunOptions {
  /** Whether each request gets the number of the step that sends it. */
  readonly countsSteps?: boolean
}

/** Follows the requests in the full trace of a run. */
export const requestRecorder = (
  { countsSteps = false, ...options }: RecorderOptions,
  algorithm: AnyAlgorithm,
  plan: Plan,
): RunRecorder<TracedRun> => {
  const [facts, events]: [FactEvent[], TraceEvent[]] = [[], []]
  const requests = new Map<number, TracedRequest>()
  const connects: TracedRun['connects'][number][] = []
  const stages = followStages()
  const isReadWrite = givesOf(algorithm, parametersOf(algorithm, plan.parameters)).shared === true
  const seeEffect = algorithm.realCode?.observed.semaphore
    ? followPermits(requests, leaseOf(algorithm, plan.parameters))
    : (isReadWrite ? followReaders : followEffects)(requests)
  let origin: Origin | undefined
  let deadlineMs = 0
  const steps = new Map<string, number>()
  const listeners: RunOptions = {
    ...options,
    ...(countsSteps && { step: (node: string, step: number) => void steps.set(node, step) }),
    requested: (by) => void (origin = by),
    deadline: (afterMs) => void (deadlineMs = Math.max(deadlineMs, afterMs)),
    fact(fact) {
      facts.push(fact)
      options.fact?.(fact)
      stages.see(fact)
    },
    record(event) {
      events.push(event)
      options.record?.(event)
      seeEffect(event)
      const answered = event.kind === 'reply-sent' ? requests.get(event.message) : undefined
      if (answered && 'body' in event) answered.stallPoints ??= sqlReplyOf(event).stallPoints
      if (event.kind !== 'request-sent' || origin === undefined) return
      const { atMs, node: client, to, body, source: line, message } = event
      if (isObject(body) && body['about'] === 'startup')
        connects.push({ atMs, client, line, hold: stages.of(origin).hold })
      if (to === STORE || isUpkeep(body)) return
      requests.set(message, {
        message,
        atMs,
        client,
        to,
        body,
        line,
        shape: shapeOf(body),
        step: steps.get(client),
        ...stages.of(origin),
      })
    },
  }
  const finish = (result: RunResult): TracedRun => {
    for (const [message, reply] of answersOf(events))
      Object.assign(requests.get(message) ?? {}, { reply })
    return { result, facts, requests: [...requests.values()], connects, deadlineMs }
  }
  return { listeners, finish }
}

/** Whether its client got an answer from the server. */
export const hasReply = ({ reply }: TracedRequest): boolean =>
  reply?.startsWith('no reply') === false
