/** Releasing a Redisson lock: a script that can be repeated, after which the watchdog stops, also if it has failed. */

import type { Effect, Process, Reply } from '#sim'
import type { ReleaseOutcome } from '../../algorithm.ts'
import { channelOf, latchMsOf } from './redisson-client.ts'
import type { Holder, Redisson } from './redisson-client.ts'
import type { RedissonValues } from './redisson-parameters.ts'
import { sending } from './redisson-retries.ts'
import { endWatch } from './redisson-watchdog.ts'

/** Parameters of a release. */
export interface Unlocking {
  readonly leaseMs: number
  readonly unlockLatch: boolean
  readonly keepsDeadEntry?: boolean
  readonly releasedBy?: RedissonValues['releasedBy']
  /** Whether it undoes an unconfirmed acquisition, which has no watchdog of its own. */
  readonly isUndo?: boolean
}

/**
 * Sends the script of a release. `ask` gets the owner, the latch and the latch's TTL. Redisson also waits for the replicas after it,
 * which only delays the caller; the model does not.
 */
export function* unlocking(
  client: Redisson,
  me: Holder,
  { unlockLatch, keepsDeadEntry, releasedBy, isUndo }: Omit<Unlocking, 'leaseMs'>,
  ask: (owner: string, latch: string, latchMs: number) => Effect<Reply<number | null>>,
): Process<ReleaseOutcome> {
  if (releasedBy === 'nobody') return 'unknown'
  const isOther = releasedBy === 'another-thread'
  const owner = isOther ? `${client.owner}-other` : client.owner
  const latch = unlockLatch ? `redisson_unlock_latch:{${me.lock}}:${me.token()}` : ''
  const { retries } = client
  const latchMs = latchMsOf(client)
  const reply = yield* sending(retries, () => ask(owner, latch, latchMs), retries.resendsUnlock)
  const isUnlocked = reply.ok && reply.value !== null
  const isWatched = !isOther && isUndo !== true
  if (isWatched && (isUnlocked || keepsDeadEntry !== true)) yield* endWatch(client)
  if (!reply.ok) return reply.why === 'refused' ? 'not-held' : 'unknown'
  return reply.value === null ? 'not-held' : 'ok'
}

/** Releases a lock that consists of a hash only. */
export const unlockHash = (client: Redisson, me: Holder, how: Unlocking): Process<ReleaseOutcome> =>
  unlocking(client, me, how, (owner, latch, latchMs) =>
    client.redis.evaluate<number | null>(
      'reentrant-release',
      [me.lock, channelOf(me.lock), latch],
      [owner, `${how.leaseMs}`, `${latchMs}`],
    ),
  )
