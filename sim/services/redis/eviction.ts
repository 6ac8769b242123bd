/** Eviction: the keys that a full server removes (evict.c). */

import type { Outbox } from '../service.ts'
import { isMaster, write } from './keys.ts'
import { notify } from './notifications.ts'
import type { RedisOptions, RedisState } from './state.ts'

export const EVICTION_POLICIES: readonly RedisOptions['eviction'][] = [
  'noeviction',
  'volatile-lru',
  'volatile-lfu',
  'volatile-random',
  'volatile-ttl',
  'allkeys-lru',
  'allkeys-lfu',
  'allkeys-random',
]

/** `maxmemory` as clients read it. The model does not count bytes, but a policy has no effect without a limit. */
export const maxMemoryOf = (policy: RedisOptions['eviction']): number =>
  policy === 'noeviction' ? 0 : 2 ** 30

/** LRU, LFU and TTL only order the keys: enough other data displace them all. A replica waits for the deletions of its master. */
const evictableKeys = (state: RedisState): readonly string[] => {
  const { eviction } = state.options
  if (eviction === 'noeviction' || !isMaster(state)) return []
  return state.keys
    .all()
    .filter(([, { expiresAtMs }]) => eviction.startsWith('allkeys') || expiresAtMs < Infinity)
    .map(([key]) => key)
}

/** Whether the server will evict keys at its next input. */
export const fillMemory = (state: RedisState): boolean => {
  state.mustEvict = evictableKeys(state).length > 0
  return state.mustEvict
}

export const evict = (state: RedisState, out: Outbox): void => {
  state.mustEvict = false
  for (const key of evictableKeys(state)) write(state, key, undefined)
  notify(state, 'evicted', out)
  out.changed('lost')
}
