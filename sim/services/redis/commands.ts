/** The registry of Redis commands. Each entry has a method of the client, a request, and the implementation of the server. */

import { ok } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import { collectionCommands } from './collection-commands.ts'
import { reads, writes } from './command.ts'
import { publish, subscriberCounts } from './publish.ts'
import { infoText, roleOf } from './info.ts'
import {
  copy,
  expiretime,
  flushall,
  getdel,
  getex,
  keysLike,
  mget,
  pexpireat,
  pexpiretime,
  rename,
  renamenx,
  typeOf,
} from './key-commands.ts'
import { OK, PONG } from './refusals.ts'
import { connectedReplicas } from './replicas.ts'
import type {
  Comparison,
  CopyOptions,
  CopyRequest,
  DelexRequest,
  ExpireAtRequest,
  ExpireCondition,
  GetexOptions,
  GetexRequest,
  GetSetRequest,
  InfoRequest,
  Pairs,
  PexpireRequest,
  PingRequest,
  ScanRequest,
  SetOptions,
  SetRequest,
} from './requests.ts'
import { useDatabase } from './sessions.ts'
import { streamCommands } from './streams/stream-commands.ts'
import {
  del,
  delex,
  exists,
  expireIn,
  get,
  getrange,
  getset,
  incr,
  incrBy,
  mset,
  msetnx,
  persist,
  pexpire,
  pttl,
  set,
  setnx,
  strlen,
  ttl,
} from './strings.ts'
import { redisSlot } from './wire-slot.ts'

/** Every command that does not block, by its name in a request. */
export const commands = {
  /**
   * `SET key value` with its options.
   * @returns `OK`, or null if the condition was not met; with `get`, the old value
   */
  set: writes(
    (key: string, value: string, options?: SetOptions): SetRequest => ({
      ...options,
      op: 'set',
      key,
      value,
    }),
    // Only `setIfAbsent` returns a boolean.
    (state, request, origin) => set(state, request, origin) as Reply<string | null>,
  ),
  /**
   * `SETNX key value`: stores the value if the key does not exist, without a time to live.
   * @returns whether it was stored
   */
  setnx: writes('setnx key value', setnx),
  /**
   * `GET key`: reads a string.
   * @returns the value, or null if there is no such key
   */
  get: reads('get key', get),
  /**
   * `GETSET key value`: replaces the value and removes the time to live. `ownedIf` only tells the checkers for which
   * old value, or below which number, the caller has acquired the lock.
   * @returns the old value, or null
   */
  getset: writes((key: string, value: string, ownedIf?: string | number): GetSetRequest => {
    if (ownedIf === undefined) return { op: 'getset', key, value }
    return typeof ownedIf === 'string'
      ? { op: 'getset', key, value, ownedIf }
      : { op: 'getset', key, value, ownedIfBelow: ownedIf }
  }, getset),
  /**
   * `DEL key …`: deletes keys.
   * @returns how many of them existed
   */
  del: writes('del keys…', del),
  /**
   * `EXISTS key …`: counts existing keys.
   * @returns how many of them exist
   */
  exists: reads('exists keys…', exists),
  /**
   * `PEXPIRE key pxMs`: sets the time to live.
   * @returns 1, or 0 if there is no such key or the condition was not met
   */
  pexpire: writes(
    (key: string, pxMs: number, condition?: ExpireCondition): PexpireRequest =>
      condition === undefined
        ? { op: 'pexpire', key, pxMs }
        : { op: 'pexpire', key, pxMs, condition },
    pexpire,
  ),
  /**
   * `EXPIRE key exSeconds`: sets the time to live in seconds.
   * @returns 1, or 0 if there is no such key
   */
  expire: writes((key: string, exSeconds: number) => ({ op: 'expire', key, exSeconds }), expireIn),
  /**
   * `PTTL key`: reads the remaining time to live.
   * @returns the time in ms, -1 for a key that does not expire, -2 if there is no such key
   */
  pttl: reads('pttl key', pttl),
  /**
   * `INCR key`: adds 1 to a number; a missing key counts as 0.
   * @returns the new number
   */
  incr: writes('incr key', incr),
  /**
   * `INCRBY key by`: adds a number, which may be negative.
   * @returns the new number
   */
  incrby: writes('incrby key by#', incrBy),
  /**
   * `TTL key`: `pttl` in seconds.
   * @returns the time in seconds, -1 for a key that does not expire, -2 if there is no such key
   */
  ttl: reads('ttl key', ttl),
  /**
   * `PERSIST key`: removes the time to live.
   * @returns 1, or 0 if there was none
   */
  persist: writes('persist key', persist),
  /**
   * `PEXPIREAT key atMs`: sets the date at which the key expires, in ms since 1970.
   * @returns 1, or 0 if there is no such key or the condition was not met
   */
  pexpireat: writes(
    (key: string, atMs: number, condition?: ExpireCondition): ExpireAtRequest =>
      condition === undefined
        ? { op: 'pexpireat', key, atMs }
        : { op: 'pexpireat', key, atMs, condition },
    pexpireat,
  ),
  /**
   * `PEXPIRETIME key`: reads the date at which the key expires.
   * @returns the date in ms since 1970, -1 for a key that does not expire, -2 if there is no such key
   */
  pexpiretime: reads('pexpiretime key', pexpiretime),
  /**
   * `EXPIRETIME key`: `pexpiretime` in seconds.
   * @returns the date in seconds since 1970, -1 for a key that does not expire, -2 if there is no such key
   */
  expiretime: reads('expiretime key', expiretime),
  /**
   * `GETEX key`: reads a string and changes its time to live.
   * @returns the value, or null if there is no such key
   */
  getex: writes(
    (key: string, options?: GetexOptions): GetexRequest => ({
      ...options,
      op: 'getex',
      key,
    }),
    getex,
  ),
  /**
   * `RENAME key to`: renames a key, and replaces the one that had the new name.
   * @returns `OK`
   */
  rename: writes('rename key to', rename),
  /**
   * `RENAMENX key to`: renames a key if the new name is unused.
   * @returns 1, or 0 if the name is in use
   */
  renamenx: writes('renamenx key to', renamenx),
  /**
   * `COPY key to`: copies a key.
   * @returns 1, or 0 if there is no such key or the new name is in use
   */
  copy: writes(
    (key: string, to: string, options?: CopyOptions): CopyRequest => ({
      op: 'copy',
      key,
      to,
      ...options,
    }),
    copy,
  ),
  /**
   * `GETDEL key`: reads a string and deletes its key.
   * @returns the value, or null if there is no such key
   */
  getdel: writes('getdel key', getdel),
  /**
   * `MGET key …`: reads several strings.
   * @returns the values in order, with null for each key that holds no string
   */
  mget: reads('mget keys…', mget),
  /**
   * `STRLEN key`: reads the length of a string.
   * @returns the length in bytes, 0 if there is no such key
   */
  strlen: reads('strlen key', strlen),
  /**
   * `TYPE key`: reads the type of a key.
   * @returns `string`, `list`, `hash`, `set`, `zset`, `stream` or `none`
   */
  type: reads('type key', typeOf),
  /**
   * `KEYS pattern`: finds keys by name.
   * @returns the names
   */
  keys: reads('keys pattern', (state, pattern) => ok(keysLike(state, pattern))),
  /**
   * `SCAN 0 MATCH pattern TYPE type`: finds keys by name, all in one call.
   * @returns the next cursor, which is always 0, and the names
   */
  scan: reads(
    (pattern: string, type?: string): ScanRequest =>
      type === undefined ? { op: 'scan', pattern } : { op: 'scan', pattern, type },
    (state, { pattern, type }) => ok(['0', keysLike(state, pattern, type)] as const),
  ),
  /**
   * `DBSIZE`: counts all keys.
   * @returns their number
   */
  dbsize: reads('dbsize', (state) => ok(state.keys.size)),
  /**
   * `FLUSHALL`: deletes all keys.
   * @returns `OK`
   */
  flushall: writes(() => ({ op: 'flushall' }), flushall),
  /**
   * `SELECT database`: the same for all commands of a run. Keys in a second database end it with a message.
   * @returns `OK`
   */
  select: reads(
    (database: number) => ({ op: 'select', database }),
    (state, { database }) => {
      useDatabase(state, database)
      return OK
    },
  ),
  /**
   * `MSET key value …`: stores several strings.
   * @returns `OK`
   */
  mset: writes(
    (pairs: Pairs) => ({ op: 'mset', pairs }),
    (state, { pairs }, origin) => mset(state, pairs, origin),
  ),
  /**
   * `MSETNX key value …`: stores several strings if none of the keys exists.
   * @returns 1, or 0 if nothing was stored
   */
  msetnx: writes(
    (pairs: Pairs) => ({ op: 'msetnx', pairs }),
    (state, { pairs }, origin) => msetnx(state, pairs, origin),
  ),
  /**
   * `GETRANGE key first last`: reads a part of a string.
   * @returns the part
   */
  getrange: reads('getrange key first# last#', getrange),
  /**
   * `DELEX key IFEQ value` of Redis 8.4 (`DELIFEQ` in Valkey 9): deletes the key if it holds this value.
   * @returns 1, or 0 if it was not deleted
   */
  delex: writes(
    (key: string, comparison: Comparison): DelexRequest => ({ op: 'delex', key, comparison }),
    delex,
  ),
  /**
   * `TIME`: reads the server's wall clock. It does not advance during a script.
   * @returns seconds since 1970, and µs of the current second, both as strings
   */
  time: reads('time', ({ clockMs, options }) => {
    const seconds = Math.floor(clockMs / 1_000)
    const microseconds = Math.floor((clockMs - seconds * 1_000) * 1_000)
    return ok([`${seconds + options.epochMs / 1_000}`, `${microseconds}`] as const)
  }),
  ...collectionCommands,
  ...streamCommands,
  /**
   * `PUBLISH channel message`: sends a message to the current subscribers of a channel.
   * @returns how many connections to this server get it
   */
  publish: reads('publish channel message', (state, channel, message, _origin, out) =>
    publish(state, channel, message, out),
  ),
  /**
   * `PUBSUB NUMSUB channel …`: counts subscribers.
   * @returns channel, number, channel, number …
   */
  pubsub: reads(
    (...channels: readonly string[]) => ({ op: 'pubsub', channels }),
    (state, { channels }) => subscriberCounts(state, channels),
  ),
  /**
   * `SCRIPT LOAD text`: stores a script until the server restarts.
   * @returns its SHA-1, for `evalsha`
   */
  scriptLoad: reads(
    (text: string) => ({ op: 'scriptLoad', text }),
    (state, { text }) => redisSlot.get().loadScript(state, text),
  ),
  /**
   * `SCRIPT EXISTS sha …`: checks which scripts the server knows.
   * @returns 1 or 0 for each
   */
  scriptExists: reads(
    (...shas: readonly string[]) => ({ op: 'scriptExists', shas }),
    ({ scripts }, { shas }): Reply<readonly number[]> =>
      ok(shas.map((sha) => (scripts.has(sha.toLowerCase()) ? 1 : 0))),
  ),
  /**
   * `SCRIPT FLUSH`: forgets all scripts.
   * @returns `OK`
   */
  scriptFlush: reads(
    () => ({ op: 'scriptFlush' }),
    ({ scripts }): Reply<string> => {
      scripts.clear()
      return OK
    },
  ),
  /**
   * `PING`: only a round trip. `about` says in the trace what it stands for.
   * @returns `PONG`
   */
  ping: reads(
    (about?: string): PingRequest => (about === undefined ? { op: 'ping' } : { op: 'ping', about }),
    () => PONG,
  ),
  /**
   * `INFO section …`: the values that client libraries use.
   * @returns the text
   */
  info: reads(
    (...sections: readonly string[]): InfoRequest => ({ op: 'info', sections }),
    (state, { sections }) => ok(infoText(state, sections)),
  ),
  /**
   * `ROLE`: whether the server is a master or a replica.
   * @returns `master`, its offset and its replicas; or `slave`, its master, port, state and offset
   */
  role: reads(
    () => ({ op: 'role' }),
    (state) => ok(roleOf(state)),
  ),
  /** INFO replication, of which only `connected_slaves` is returned. */
  'info-replication': reads(
    () => ({ op: 'info-replication' }),
    (state) => ok(connectedReplicas(state)),
  ),
}

type Commands = typeof commands

/** The requests of these commands. */
export type CommandRequest = {
  [Name in keyof Commands]: ReturnType<Commands[Name]['ask']>
}[keyof Commands]
