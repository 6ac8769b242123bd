/** What Redisson does after a script has granted the lock: it checks the replicas and starts the watchdog. */

import { sleep } from '#sim'
import type { Process } from '#sim'
import { isSynced } from './redisson-client.ts'
import type { Holder, Redisson, Tried } from './redisson-client.ts'
import type { RedissonValues } from './redisson-parameters.ts'
import { retryDelayMs } from './redisson-retries.ts'
import { beginWatch } from './redisson-watchdog.ts'

/** An attempt that the server has granted. */
export interface Granted<Held> {
  readonly grant: Held
  /** The client's monotonic clock before it sent the request. */
  readonly askedMs: number
  readonly leaseMs: number
  /** Whether a watchdog renews it. */
  readonly isWatched: boolean
}

/**
 * Waits for the replicas. If enough have the lock, a watchdog starts, if there is to be one. Otherwise the lock is
 * still taken on the master.
 */
export function* confirmGrant<Held>(
  client: Redisson,
  me: Holder,
  { grant, askedMs, leaseMs, isWatched }: Granted<Held>,
  parameters: RedissonValues,
): Process<Tried<Held>> {
  const isSafe = yield* isSynced(client, parameters.syncedReplicas)
  if (isSafe === undefined) return { kind: 'failed', mayHaveHappened: true }
  if (!isSafe) return { kind: 'unconfirmed' }
  if (isWatched) {
    const { lock } = me
    yield* beginWatch(client, { lock, askedMs, leaseMs, lost: (why) => me.lost(why) }, parameters)
  }
  return { kind: 'held', grant }
}

/** Undoes an acquisition that too few replicas have confirmed, and repeats it (handleNoSync, ServiceManager.execute). */
export function* untilConfirmed<Held>(
  { retries }: Redisson,
  tryOnce: () => Process<Tried<Held>>,
  undo: () => Process<unknown>,
): Process<Tried<Held>> {
  for (let attempt = 1; ; attempt++) {
    const tried = yield* tryOnce()
    if (tried.kind !== 'unconfirmed') return tried
    yield* undo()
    if (attempt > retries.retryAttempts) return tried
    yield* sleep(retryDelayMs(retries, attempt))
  }
}
