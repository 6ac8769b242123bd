/** Shared by Redisson's locks: the client's id, its commands, the replica check, and waiting by pub/sub. */

import { clock, receive, spawn } from '#sim'
import type { Process, Reply, ServiceClients, Task } from '#sim'
import type { RedissonValues } from './redisson-parameters.ts'
import { retryDelayMs } from './redisson-retries.ts'
import type { Retries } from './redisson-retries.ts'

/**
 * The shortest sleep of a waiting client. Redisson itself does not sleep at all if the remaining lease is 0 ms, and
 * sends requests as fast as the network allows. Ten per second have the same effect, and the run ends.
 */
export const SPIN_MS = 100

type RedisClient = ServiceClients['redis']['primary']

/** How long a command waits for its answer: the default of Config.timeout. */
export const COMMAND_TIMEOUT_MS = 3_000
// The defaults of subscriptionTimeout and slavesSyncTimeout.
const SUBSCRIPTION_TIMEOUT_MS = 7_500
const SYNC_TIMEOUT_MS = 1_000

/** The Redisson client of one process, for one server or replicated group. */
export interface Redisson {
  readonly redis: RedisClient
  /** Client id and thread id: every process has one thread that locks. */
  readonly owner: string
  /** Replicas of the master that it is configured with. */
  readonly replicas: number
  readonly retries: Retries
  /** How many holds of this lock are in the list of watchdogs, and the task that renews them. */
  watched: number
  watchdog: Task | undefined
}

/** What these functions need of the client. */
export interface Holder {
  readonly lock: string
  token(): string
  lost(why: string): Process
}

/** Result of one attempt: we have the lock, another client has it for `ttlMs` more, no replica has confirmed it, or the command failed. */
export type Tried<Held> =
  | { readonly kind: 'held'; readonly grant: Held }
  | { readonly kind: 'busy'; readonly ttlMs: number }
  | { readonly kind: 'unconfirmed' }
  | { readonly kind: 'failed'; readonly mayHaveHappened: boolean }

/** A new Redisson client with a unique id. */
export const redissonOn = (
  redis: RedisClient,
  owner: string,
  replicas: number,
  retries: Retries,
): Redisson => ({
  redis: redis.within(COMMAND_TIMEOUT_MS),
  owner,
  replicas,
  retries,
  watched: 0,
  watchdog: undefined,
})

/** How long a server remembers that it has answered a release: as long as a client may repeat it. */
export const latchMsOf = ({ retries }: Redisson): number => {
  const { retryAttempts } = retries
  const attemptMs = COMMAND_TIMEOUT_MS + Math.floor(retryDelayMs(retries, retryAttempts))
  return Math.max(1, attemptMs * retryAttempts)
}

/** The channel on which releases of the lock are published. */
export const channelOf = (lock: string): string => `redisson_lock__channel:{${lock}}`

/** The counter of a fenced lock. */
export const tokenKeyOf = (lock: string): string => `redisson_lock_token:{${lock}}`

/** The result of an attempt whose command failed. */
export const failed = (reply: Reply<unknown> & { readonly ok: false }): Tried<never> => ({
  kind: 'failed',
  mayHaveHappened: reply.why === 'timeout',
})

/**
 * INFO replication and WAIT: whether enough of the connected replicas have the lock; undefined if a command failed.
 * If none is connected, none is needed (CommandAsyncService.syncedEval, `availableSlaves > 0`).
 */
export function* isSynced(
  { redis, replicas }: Redisson,
  rule: RedissonValues['syncedReplicas'],
): Process<boolean | undefined> {
  if (replicas === 0 || rule === 'off') return true
  const connected = yield* redis.connectedReplicas()
  if (!connected.ok) return undefined
  if (connected.value === 0) return true
  const acknowledged = yield* redis.wait(connected.value, SYNC_TIMEOUT_MS)
  if (!acknowledged.ok) return undefined
  // The code only checks that "none of slaves were synced", although the option's description says more.
  return acknowledged.value >= (rule === 'any' ? 1 : connected.value)
}

function* unsubscribe(redis: RedisClient, channel: string): Process {
  yield* redis.unsubscribe(channel)
}

/**
 * RLock.lock and tryLock: tries, subscribes, tries again, and then sleeps until a message comes or the remaining
 * lease that the server reported has passed. `waitMs` is Infinity for lock. Like the Java code it uses the wall
 * clock.
 *
 * It subscribes again after each sleep that no message ended. The library does that when it notices that its
 * connection is gone, which this model cannot see.
 */
export function* tryOrWait<Held>(
  { redis }: Redisson,
  channel: string,
  tryOnce: () => Process<Tried<Held>>,
  waitMs: number,
  waitsAtMostTtl: boolean,
): Process<Tried<Held>> {
  const first = yield* tryOnce()
  if (first.kind !== 'busy' || waitMs <= 0) return first

  const untilMs = (yield* clock()) + waitMs
  const messages = redis.messages(channel)
  while (messages.waiting > 0) yield* receive(messages)
  const subscriber = redis.within(Math.min(SUBSCRIPTION_TIMEOUT_MS, waitMs))
  const subscribed = yield* subscriber.subscribe(channel)
  if (!subscribed.ok) return failed(subscribed)

  let tried = yield* tryOnce()
  while (tried.kind === 'busy') {
    const leftMs = untilMs - (yield* clock())
    if (leftMs <= 0) break
    // A negative answer means "for ever" to lock, and "until my waiting time has passed" to tryLock.
    const knownMs = waitsAtMostTtl && tried.ttlMs >= 0 ? tried.ttlMs : Infinity
    const message = yield* receive(messages, Math.min(leftMs, Math.max(knownMs, SPIN_MS)))
    if (message === undefined) yield* subscriber.subscribe(channel)
    tried = yield* tryOnce()
  }
  yield* spawn('unsubscribe', unsubscribe(redis, channel))
  return tried
}
