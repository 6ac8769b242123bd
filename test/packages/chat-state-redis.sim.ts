/** The locks of `@chat-adapter/state-redis` 4.41.1, which the Chat SDK takes for a thread. */

import { createRedisState } from '@chat-adapter/state-redis'

const state = createRedisState({ url: 'redis://redis:6379' })

type Lock = NonNullable<Awaited<ReturnType<typeof state.acquireLock>>>

export const acquire = async (thread: string) => {
  await state.connect()
  return state.acquireLock(thread, 10_000)
}
export const release = (lock: Lock) => state.releaseLock(lock)
export const validUntil = (lock: Lock) => lock.expiresAt
