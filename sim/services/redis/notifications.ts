/** Keyspace notifications: messages about changes of keys (docs/manual/keyspace-notifications.md, notify.c). */

import type { Outbox } from '../service.ts'
import { deliver } from './publish.ts'
import type { RedisRequest } from './requests.ts'
import type { Entry, RedisState } from './state.ts'
import { notModelled } from './refusals.ts'

/** The notification state of a server. */
export interface Notifications {
  /** `notify-keyspace-events` as CONFIG GET shows it; undefined until a client sets it or subscribes to key events. */
  flags: string | undefined
  /** The writes of the current command, if notifications are on. */
  readonly written: Map<string, Entry | undefined>
}

/**
 * A real server sends notifications only if they are configured. A simulated server has no redis.conf, so a subscription counts as that
 * configuration.
 */
export const expectNotifications = (state: RedisState, channel: string): void => {
  if (!channel.startsWith('__key')) return
  if (state.replication?.role === 'replica') notModelled(`${channel} on a replica`)
  state.notifications.flags ??= 'AKE'
}

/** An event and the flag that its class has in `notify-keyspace-events`. */
export type KeyEvent = readonly [flag: string, name: string]

const DELETED: KeyEvent = ['g', 'del']
const REMOVALS = { expired: ['x', 'expired'], evicted: ['e', 'evicted'] } as const
const GIVEN_TIME: KeyEvent = ['g', 'expire']

/** The events of commands by the flag of their class: `command`, or `command:event` where the names differ. */
const CLASSES = {
  $: 'set setnx:set getset:set mset:set msetnx:set incrby incr:incrby',
  l: 'rpush lpush rpop lpop lrem ltrim lset linsert',
  s: 'sadd srem',
  h: 'hset hsetnx:hset hdel hincrby',
  z: 'zadd zincrby:zincr zrem zremrangebyscore zremrangebyrank zpopmin zpopmax',
  t: 'xadd xtrim xdel',
  g: 'persist copy:copy_to',
}

const EVENTS: ReadonlyMap<string, KeyEvent> = new Map(
  Object.entries(CLASSES).flatMap(([flag, commands]) =>
    commands.split(' ').map((each) => {
      const [command = '', event = command] = each.split(':')
      return [command, [flag, event]] as const
    }),
  ),
)

const TIMES = ['pxMs', 'exSeconds', 'pxAtMs', 'atMs']

/** Simpler commands with the same effect on a key. */
const partsOf = (request: RedisRequest, key: string): readonly string[] => {
  if (request.op !== 'lmove') return ['persists' in request ? 'persist' : request.op]
  const pushes = request.to === key ? [request.toEnd === 'left' ? 'lpush' : 'rpush'] : []
  const pops = request.key === key ? [request.end === 'left' ? 'lpop' : 'rpop'] : []
  return [...pushes, ...pops]
}

/** The effect of a command on a key; `entry` is its new content. */
const eventsOf = (
  request: RedisRequest | readonly KeyEvent[],
  key: string,
  entry: Entry | undefined,
): readonly KeyEvent[] => {
  if (!('op' in request)) return entry === undefined ? [...request, DELETED] : request
  if (request.op === 'flushall') return []
  if (request.op === 'together') return eventsOf(request.requests[0] ?? request, key, entry)
  if (request.op === 'rename' || request.op === 'renamenx') {
    return [['g', entry === undefined ? 'rename_from' : 'rename_to']]
  }
  const events = partsOf(request, key).flatMap((part) => {
    const event = EVENTS.get(part)
    return event === undefined ? [] : [event]
  })
  if (entry === undefined) return [...events, DELETED]
  return TIMES.some((time) => time in request) ? [...events, GIVEN_TIME] : events
}

/** Sends these events, those of a command, or those for keys that the server has removed by itself. */
export const notify = (
  state: RedisState,
  cause: RedisRequest | readonly KeyEvent[] | keyof typeof REMOVALS,
  out: Outbox,
): void => {
  const { flags = '', written } = state.notifications
  if (written.size === 0) return
  const database = state.database ?? 0
  for (const [key, entry] of written) {
    const events = typeof cause === 'string' ? [REMOVALS[cause]] : eventsOf(cause, key, entry)
    for (const [flag, name] of events) {
      if (!flags.includes(flag) && !flags.includes('A')) continue
      if (flags.includes('K')) deliver(state, `__keyspace@${database}__:${key}`, name, out)
      if (flags.includes('E')) deliver(state, `__keyevent@${database}__:${name}`, key, out)
    }
  }
  written.clear()
}
