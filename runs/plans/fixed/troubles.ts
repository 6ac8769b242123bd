/** The single troubles that a request can meet. A message takes 1 ms. */

import { RACE_MS } from '../../engine/endings/hindrances.ts'
import { FIRST } from './scene.ts'
import type { Scene } from './scene.ts'

/** A request of the first client: when it is sent, and the servers at which it meets trouble. */
interface AimedRequest {
  readonly atMs: number
  readonly servers: readonly string[]
}

/** The faults of a trouble, and how long it lasts. */
export type AimedTrouble = Required<Pick<Scene, 'faults'>> &
  Pick<Scene, 'keepsData'> & { readonly forMs: number }

type Trouble = (request: AimedRequest, leaseMs: number) => AimedTrouble

/** The next client has the lock by then, and still works. */
const beyond = (leaseMs: number): number => Math.ceil(1.3 * leaseMs)

/** Longer than the usual timeouts, and than all retries of a client with its default settings. */
const OUTAGE_MIN_MS = 15_000
export const LONG_OUTAGE_MS = 100_000
const RESTART_MAX_MS = 2_500

export const outageMs = (leaseMs: number): number => Math.max(beyond(leaseMs), OUTAGE_MIN_MS)

const pause = ({ atMs }: AimedRequest, forMs: number): AimedTrouble => ({
  forMs,
  faults: [{ kind: 'pause', node: FIRST, at: atMs + 1.5, forMs }],
})

/** Delays the request or its reply; without a time, loses it. */
const message = (
  { atMs, servers }: AimedRequest,
  which: 'request' | 'reply',
  byMs?: number,
): AimedTrouble => ({
  forMs: byMs ?? 0,
  faults: servers.map((server) => ({
    kind: 'message',
    ...(which === 'request'
      ? { from: FIRST, to: server, at: Math.max(0, atMs - 0.5) }
      : { from: server, to: FIRST, at: atMs + 0.5 }),
    ...(byMs === undefined ? { action: 'lose' } : { action: 'delay', byMs }),
  })),
})

const down = ({ atMs, servers }: AimedRequest, afterMs: number, forMs: number): AimedTrouble => ({
  forMs,
  keepsData: true,
  faults: servers.map((node) => ({ kind: 'crash', node, at: atMs + afterMs, forMs })),
})

export const TROUBLES = {
  /** Another client acts right after it. */
  race: (request) => pause(request, RACE_MS),
  crash: ({ atMs }) => ({ forMs: 0, faults: [{ kind: 'crash', node: FIRST, at: atMs + 1.5 }] }),
  pause: (request, leaseMs) => pause(request, beyond(leaseMs)),
  lost: (request) => message(request, 'request'),
  'reply-lost': (request) => message(request, 'reply'),
  late: (request, leaseMs) => message(request, 'request', beyond(leaseMs)),
  /** Another job of its process acts before the reply arrives. */
  overtaken: (request) => message(request, 'reply', RACE_MS),
  'reply-slow': (request, leaseMs) => message(request, 'reply', Math.ceil(0.3 * leaseMs)),
  'reply-late': (request, leaseMs) => message(request, 'reply', beyond(leaseMs)),
  restart: (request, leaseMs) =>
    down(request, 0.5, Math.min(Math.ceil(leaseMs / 10), RESTART_MAX_MS)),
  outage: (request, leaseMs) => down(request, 0.5, outageMs(leaseMs)),
  'long-outage': (request) => down(request, 0.5, LONG_OUTAGE_MS),
  /** The servers restart after it, with what their settings keep. */
  'empty-restart': (request) => ({ ...down(request, 2.5, RACE_MS), keepsData: false }),
} as const satisfies Readonly<Record<string, Trouble>>

/** `refused` stands for each error that the request can get. */
export type TroubleName = keyof typeof TROUBLES | 'refused'

/** Those that are also tried at a minority and at a majority of a quorum. */
export const AT_SOME_SERVERS: readonly TroubleName[] = [
  'reply-lost',
  'late',
  'reply-late',
  'outage',
]
