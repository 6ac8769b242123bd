/** The steps of a sequence, and the contents of its recording. */

import type { RedisRequest } from '../../../../sim/services/redis/requests.ts'

/** One event. Servers are named by their index; server 0 is the master at the start. */
export type Step =
  | { readonly client: number; readonly server: number; readonly request: RedisRequest }
  | { readonly passMs: number }
  /** Sets the wall clock. Before and after that, the server has time to notice expired keys. */
  | { readonly jumpMs: number }
  /** A client closes its connections and opens new ones. */
  | { readonly leaves: number }
  /** The network holds back data from and to a server until it is healed, or breaks its connections and refuses new ones. */
  | { readonly cutOff: number; readonly how: 'holds' | 'breaks' }
  /** The end of this condition, with time to recover. */
  | { readonly heals: number }
  /** REPLICAOF NO ONE. */
  | { readonly promotes: number }
  /** REPLICAOF, with time to synchronise. */
  | { readonly follows: number; readonly leader: number }

/** How often a server searches for expired keys that no client reads. */
export const SWEEP_MS = 100

/** How long servers have to connect and to synchronise. */
export const RECOVERY_MS = 5_000

/** The time between two snapshots. */
export const SNAPSHOT_MS = 2_000

export interface Sequence {
  readonly servers: 1 | 3
  /** For a single server: at the end the power fails, and it restarts with its files. */
  readonly persistence?: 'snapshots' | 'everysec' | 'always'
  /** It shuts down before the power fails. */
  readonly shutsDown?: boolean
  readonly steps: readonly Step[]
}

/** An answer in the form of the model, a published message, or the end of the connection. */
export type Said =
  | { readonly answer: unknown }
  | { readonly channel: string; readonly message: string }
  | { readonly closed: true }

/** Data that a client received in a step, with the delay in ms, and the connection if it is another one. */
export type Heard = Said & {
  readonly afterMs?: number
  readonly on?: readonly [client: number, server: number]
}

export const heardIn = (
  step: Step,
  client: number,
  server: number,
  afterMs: number,
  said: Said,
): Heard => {
  const isOwn = 'request' in step && step.client === client && step.server === server
  return {
    ...(isOwn ? {} : { on: [client, server] }),
    ...(afterMs > 0 ? { afterMs } : {}),
    ...said,
  }
}

/** A key on a server: its type, when it expires (-1 for never), and its value. */
export type Found = readonly [key: string, type: string, expiresAtMs: number, value: unknown]

/** The behaviour of the real servers. */
export interface Recording extends Sequence {
  readonly startMs: number
  readonly steps: readonly (Step & { readonly heard?: readonly Heard[] })[]
  /** The data of each server at the end. */
  readonly found: readonly (readonly Found[])[]
}

export const CLIENTS = 3

/** The names of keys, by their usual type. */
export const KEYS = {
  string: ['s1', 's2'],
  list: ['l1', 'l2'],
  hash: ['h1'],
  zset: ['z1'],
  count: ['n1'],
  latch: ['latch1', 'latch2'],
  lock: ['lock', 'counter'],
  fair: ['fair', 'queue', 'times'],
} as const

/** All of them, and the empty key. */
export const ALL_KEYS: readonly string[] = [...Object.values(KEYS).flat(), '']

/** A short form of a request. */
export const nameOf = (request: RedisRequest): string =>
  'script' in request ? request.script : request.op

/** A short form of a step. */
export const nameOfStep = (step: Step): string =>
  'request' in step ? nameOf(step.request) : (Object.keys(step)[0] ?? '')
