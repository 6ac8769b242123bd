/** The memcached service: items in memory with an expiry in whole seconds, evicted when room is needed. */

import { ok } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import type { Origin } from '../../kernel/trace.ts'
import { defineService } from '../service.ts'
import type { Input, Outbox, RequestInput } from '../service.ts'
import { memcachedClients } from './client.ts'
import type { MemcachedClients, MemcachedRequest, Stored } from './client.ts'
import { Cache } from './eviction.ts'
import type { Slot } from './eviction.ts'

export interface MemcachedOptions {
  /** The number of items that fit into the cache (`-m` divided by the size of an item); 0 for no limit. */
  readonly itemsMax: number
  /** How many items per second other applications store in the same cache. This evicts locks. */
  readonly otherStoresPerSecond: number
}

/** One item. */
interface Item extends Slot {
  readonly value: string
  readonly unique: number
  /** The second of the server's own timer at which it expires; Infinity for never. */
  readonly expiresInSecond: number
  /** The origin of the request that stored it, for the checkers. */
  readonly origin: Origin
}

/** One server: its options and its memory. */
export interface MemcachedState {
  readonly options: MemcachedOptions
  nowMs: number
  readonly items: Map<string, Item>
  /** Undefined if there is room for all items. */
  cache: Cache | undefined
  /** The last "cas unique" that was issued. */
  unique: number
  lostInCrash: boolean
}

/** The state of one server that checkers can read. */
export interface MemcachedView {
  /** The item, and the origin of the request that stored it. */
  item(key: string): Item | undefined
}

const STORED = ok<Stored>('STORED')
const NOT_STORED = ok<Stored>('NOT_STORED')
const EXISTS = ok<Stored>('EXISTS')
const NOT_FOUND = ok<Stored>('NOT_FOUND')
const DELETED = ok(true)
const NOTHING_DELETED = ok(false)
const MISS = ok(null)

const SECOND_MS = 1_000
/**
 * memcached.h, REALTIME_MAXDELTA: a value of more than 30 days is a Unix time. A simulation begins at 0 and not at a date, so such a time
 * is always in 1970: a lease that is too long expires at once.
 */
const EXPTIME_MAX_SECONDS = 60 * 60 * 24 * 30

/** The timer ticks once per second and does not change in between (memcached.c, clock_handler). */
const secondOf = (ms: number): number => Math.floor(ms / SECOND_MS)

const newCache = ({ itemsMax, otherStoresPerSecond }: MemcachedOptions): Cache | undefined =>
  itemsMax === 0 ? undefined : new Cache(itemsMax, otherStoresPerSecond)

const remove = ({ items, cache }: MemcachedState, key: string, item: Item): void => {
  items.delete(key)
  cache?.remove(item)
}

/** Removes expired items: an item expires as soon as the timer shows its second (items.c, do_item_get). */
const expire = (state: MemcachedState, out: Outbox): void => {
  const second = secondOf(state.nowMs)
  let isExpired = false
  for (const [key, item] of state.items) {
    if (item.expiresInSecond > second) continue
    remove(state, key, item)
    isExpired = true
  }
  if (isExpired) out.changed('expired')
}

/** Removes evicted items. */
const forget = ({ items }: MemcachedState, out: Outbox): void => {
  let isLost = false
  for (const [key, { queue }] of items) {
    if (queue !== undefined) continue
    items.delete(key)
    isLost = true
  }
  if (isLost) out.changed('lost')
}

const store = (
  state: MemcachedState,
  key: string,
  value: string,
  exptimeSeconds: number,
  origin: Origin,
  out: Outbox,
): Reply<Stored> => {
  const { items, cache, nowMs } = state
  const before = items.get(key)
  if (before !== undefined) remove(state, key, before)
  const lasts = exptimeSeconds >= 0 && exptimeSeconds <= EXPTIME_MAX_SECONDS
  if (lasts) {
    const expiresInSecond = exptimeSeconds === 0 ? Infinity : secondOf(nowMs) + exptimeSeconds
    const unique = ++state.unique
    const slot = { usedInSecond: 0, queue: undefined, isFetched: false, isActive: false }
    const item: Item = { value, unique, expiresInSecond, origin, ...slot }
    items.set(key, item)
    cache?.store(item)
  }
  if (before !== undefined || lasts) out.changed('request', origin)
  return STORED
}

const answer = (
  state: MemcachedState,
  { body, origin }: RequestInput<MemcachedRequest>,
  out: Outbox,
): Reply<unknown> => {
  const { key } = body
  const { cache } = state
  if (cache !== undefined && 'value' in body) {
    // The server makes room before it looks for the key, so it may evict the very lock that is requested.
    cache.makeRoom()
    forget(state, out)
  }
  const item = state.items.get(key)
  switch (body.op) {
    case 'set':
      return store(state, key, body.value, body.exptimeSeconds, origin, out)
    case 'add':
      if (item === undefined) return store(state, key, body.value, body.exptimeSeconds, origin, out)
      cache?.find(item)
      return NOT_STORED
    case 'cas':
      if (item === undefined) return NOT_FOUND
      if (item.unique !== body.unique) return EXISTS
      return store(state, key, body.value, body.exptimeSeconds, origin, out)
    case 'get':
    case 'gets':
      if (item === undefined) return MISS
      cache?.read(item)
      return ok(body.op === 'get' ? item.value : { value: item.value, unique: item.unique })
    case 'delete':
      if (item === undefined) return NOTHING_DELETED
      remove(state, key, item)
      out.changed('request', origin)
      return DELETED
  }
}

const step = (
  state: MemcachedState,
  input: Input<MemcachedRequest>,
  nowMs: number,
  out: Outbox,
): void => {
  state.nowMs = nowMs
  switch (input.kind) {
    case 'crash':
      state.lostInCrash = state.items.size > 0
      state.items.clear()
      state.cache = newCache(state.options)
      // The counter belongs to the process (items.c, get_cas_id), so numbers are reused after a restart.
      state.unique = 0
      return
    case 'restart':
      if (state.lostInCrash) out.changed('lost')
      return
    default:
      if (state.items.size > 0) expire(state, out)
      if (state.cache !== undefined) {
        state.cache.pass(nowMs)
        forget(state, out)
      }
      if (input.kind === 'request') out.reply(input, answer(state, input, out))
  }
}

const wakeAtMs = (state: MemcachedState): number => {
  const { items, cache } = state
  let wakeMs = Infinity
  for (const item of items.values()) {
    wakeMs = Math.min(wakeMs, item.expiresInSecond * SECOND_MS, cache?.nextMs(item) ?? Infinity)
  }
  return wakeMs
}

const leaseEndMs = ({ items }: MemcachedState, hold: string): number | undefined => {
  for (const { origin, expiresInSecond } of items.values()) {
    if (origin.hold === hold) return expiresInSecond * SECOND_MS
  }
  return undefined
}

/**
 * memcached 1.6 with its default settings. All data are in memory, and not replicated; the clients decide which server stores a key. Expiry
 * uses a timer that is driven by the monotonic clock and ticks once per second, so an item with `exptime` n expires after n − 1 to n
 * seconds.
 *
 * Not modelled: exptime as a current Unix time, slab classes, `touch`, `incr`, `append`, `flush_all`.
 */
export const memcached = defineService<
  MemcachedState,
  MemcachedRequest,
  never,
  MemcachedOptions,
  MemcachedClients,
  MemcachedView
>({
  name: 'memcached',
  summary: 'independent memcached servers; items expire in whole seconds and can be evicted',
  sources: [
    'memcached 1.6 doc/protocol.txt: storage commands, "cas", "Expiration times"',
    'memcached 1.6 memcached.c (clock_handler, realtime), items.c (do_item_bump, lru_pull_tail, lru_maintainer_juggle)',
    'recordings of memcached 1.6',
  ],
  nodeName: 'memcached',
  clock: 'monotonic',
  options: { itemsMax: 0, otherStoresPerSecond: 0 },
  optionWords: {},
  create: ({ options }) => ({
    options,
    nowMs: 0,
    items: new Map(),
    cache: newCache(options),
    unique: 0,
    lostInCrash: false,
  }),
  step,
  wakeAtMs,
  leaseEndMs,
  client: memcachedClients,
  contents: ({ items }) =>
    [...items].map(([key, { value, expiresInSecond, origin }]) => ({
      name: `key ${key}`,
      value,
      expiresAtMs: expiresInSecond * SECOND_MS,
      owner: origin.client,
    })),
  view: (state) => ({ item: (key) => state.items.get(key) }),
})
