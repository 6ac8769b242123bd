/** The protected store: one counter, which the lock protects, and which may check fencing tokens. */

import type { Effect, Origin, Reply } from '../kernel/index.ts'
import { ok, refused } from '../kernel/reply.ts'
import { defineService } from './service.ts'
import type { Input, Outbox, Refuses, RequestInput } from './service.ts'

/**
 * What the store checks: nothing, the tokens of writes, the tokens of reads as well, or, without tokens, that the value is unchanged since
 * the writer read it (compare and set, as with a version column).
 */
export type Fencing = 'off' | 'writes' | 'all' | 'compare'

export type StoreRequest =
  | { readonly op: 'read'; readonly token?: number }
  | {
      readonly op: 'write'
      readonly value: number
      readonly token?: number
      /** The value that the writer read, as the condition of a compare-and-set. */
      readonly expected?: number
    }
  | HostRequest

/** The operation of a `HostRequest`, for faults that affect it. */
export const HOST_OPERATION = 'host'

/** A request of real code to a host that this store represents, e.g. `POST /charges` to `payments`. */
export interface HostRequest {
  readonly op: typeof HOST_OPERATION
  readonly host: string
  readonly what: string
  /** Whether it is a write. */
  readonly writes: boolean
  /** Only in an operation, whose advice must recognise a repeated write. */
  readonly payload?: {
    /** The body, without an idempotency key. */
    readonly content: string
    readonly idempotencyKey: string | undefined
    /** Whether a header has a condition or a version. */
    readonly isConditional: boolean
  }
  /** The implementation of the host. `memory` is its state between requests. With `errorStatus`, it fails before it does anything. */
  answer(memory: object, errorStatus?: number): HostAnswer
}

export interface HostAnswer {
  /** Whether the request was executed. */
  readonly isDone: boolean
  readonly response: unknown
}

export interface StoreOptions {
  readonly fencing: Fencing
}

/** The register and the highest token so far, both on disk. */
export interface StoreState {
  readonly fencing: Fencing
  value: number
  highestToken: number
  /** The state of each host, by its name. Created at the first request. */
  hosts: Map<string, object> | undefined
  readonly refuses: Refuses | undefined
}

/** The state that checkers can read. */
export interface StoreView {
  readonly value: number
  /** -1 while no token was registered. Tokens are 0 or more, and -1 can be stored as JSON. */
  readonly highestToken: number
}

export interface StoreClient {
  read(token?: number, timeoutMs?: number): Effect<Reply<number>>
  /** `expected` is the value that was read; only a store that compares uses it. */
  write(value: number, token?: number, timeoutMs?: number, expected?: number): Effect<Reply<true>>
}

/** The error code for a token that is lower than an earlier one. */
export const STALE_TOKEN = 'stale token'
/** The error code for a missing token. */
export const TOKEN_MISSING = 'token missing'

/** The error code for a write whose value was changed since it was read. */
const CHANGED_SINCE = 'changed since it was read'

// The set of answers is fixed, so one object for each is enough.
const WRITTEN: Reply<true> = ok(true)
const REFUSED_STALE = refused(STALE_TOKEN)
const REFUSED_MISSING = refused(TOKEN_MISSING)

const REFUSED_CHANGED = refused(CHANGED_SINCE)
const read: StoreRequest = { op: 'read' }

/**
 * Whether the token is accepted; registers it if so. An equal token is accepted, because one hold does several operations with its token.
 *
 * An operation without a token is refused wherever tokens are checked. If it were accepted, a stale holder could bypass the check by
 * leaving its token out.
 */
const admit = (
  state: StoreState,
  request: RequestInput<StoreRequest>,
  operation: 'read' | 'write',
  out: Outbox,
): boolean => {
  const { token } = request.body as { readonly token?: number }
  if (token !== undefined && token >= state.highestToken) {
    state.highestToken = token
    return true
  }
  const { client, hold }: Origin = request.origin
  const highest = state.highestToken
  if (token === undefined) {
    out.fact({ kind: 'store-refused', client, hold, operation, highest })
    out.reply(request, REFUSED_MISSING)
  } else {
    out.fact({ kind: 'store-refused', client, hold, operation, token, highest })
    out.reply(request, REFUSED_STALE)
  }
  return false
}

const INTERNAL_ERROR = '500'

const answerAsHost = (
  state: StoreState,
  request: RequestInput<unknown>,
  { host, what, writes, answer }: HostRequest,
  out: Outbox,
): void => {
  const hosts = (state.hosts ??= new Map<string, object>())
  const memory = hosts.get(host) ?? {}
  hosts.set(host, memory)
  const fails = state.refuses?.(INTERNAL_ERROR, request.connection) === true
  const { isDone, response } = answer(memory, fails ? Number(INTERNAL_ERROR) : undefined)
  const { client, hold } = request.origin
  const before = state.value
  if (isDone && writes) {
    const value = ++state.value
    out.fact({ kind: 'store-written', client, hold, value, before, what: `${what} at ${host}` })
  } else if (isDone) {
    out.fact({ kind: 'store-read', client, hold, value: before, what: `${what} at ${host}` })
  }
  out.reply(request, ok(response))
}

/**
 * One durable register on one server, which executes one operation after another.
 *
 * `fencing: 'writes'` is the storage server of the fencing diagram: it stores the highest token of a write and rejects lower ones. It does
 * not detect a stale write that comes *between* a newer holder's read and write. `fencing: 'all'` registers the tokens of reads too, and
 * closes that gap.
 */
export const store = defineService({
  name: 'store',
  summary: 'the store that the lock protects: one counter, which can check fencing tokens',
  sources: [
    'Martin Kleppmann, How to do distributed locking (2016), "Making the lock safe with fencing"',
    'antirez, Is Redlock safe? (2016), on tokens and the resource that checks them',
  ],
  nodeName: 'store',
  clock: 'monotonic',
  options: { fencing: 'off' } as StoreOptions,
  optionWords: { fencing: ['off', 'writes', 'all', 'compare'] },
  /**
   * The node `store` answers an HTTP request of real code with the error `500`. The HTTP stub is
   * not called.
   */
  refusals: () => [INTERNAL_ERROR],

  create({ options, refuses }): StoreState {
    return { fencing: options.fencing, value: 0, highestToken: -1, hosts: undefined, refuses }
  },

  step(state: StoreState, input: Input<StoreRequest>, _nowMs, out) {
    // Crash and restart change nothing: value and highest token are one record on disk, written before the reply. If the token were only in
    // memory, a stale write would be accepted after a restart.
    if (input.kind !== 'request') return

    const { body, origin } = input
    const { client, hold } = origin
    if (body.op === 'host') {
      answerAsHost(state, input, body, out)
      return
    }
    const { token } = body
    if (body.op === 'read') {
      if (state.fencing === 'all' && !admit(state, input, 'read', out)) return
      const { value } = state
      out.fact(
        token === undefined
          ? { kind: 'store-read', client, hold, value }
          : { kind: 'store-read', client, hold, token, value },
      )
      out.reply(input, ok(value))
      return
    }

    const { value, expected } = body
    if (state.fencing === 'compare') {
      if (expected !== state.value) {
        const highest = state.value
        out.fact({ kind: 'store-refused', client, hold, operation: 'write', highest })
        out.reply(input, REFUSED_CHANGED)
        return
      }
    } else if (state.fencing !== 'off' && !admit(state, input, 'write', out)) return
    const before = state.value
    state.value = value
    out.fact(
      token === undefined
        ? { kind: 'store-written', client, hold, value, before }
        : { kind: 'store-written', client, hold, token, value, before },
    )
    out.reply(input, WRITTEN)
  },

  wakeAtMs: () => Infinity,

  client([port]): StoreClient {
    if (port === undefined) throw new RangeError('the store has exactly one server')
    return {
      read: (token, timeoutMs) =>
        port.call<number>(token === undefined ? read : { op: 'read', token }, timeoutMs),
      write(value, token, timeoutMs, expected) {
        if (expected !== undefined) {
          return port.call<true>({ op: 'write', value, expected }, timeoutMs)
        }
        return port.call<true>(
          token === undefined ? { op: 'write', value } : { op: 'write', value, token },
          timeoutMs,
        )
      },
    }
  },

  view: (state: StoreState): StoreView => state,

  contents: ({ value, highestToken, hosts }: StoreState) =>
    hosts === undefined
      ? [
          { name: 'counter', value },
          ...(highestToken < 0 ? [] : [{ name: 'highest token', value: highestToken }]),
        ]
      : [...hosts].map(([name, memory]) => ({ name, value: memory })),
})
