/** Redis for real code: each endpoint is a server, and the lock is a key. */

import type { TraceEvent } from '#sim'
import { EPOCH_MS } from '../../../node/node-process.ts'
import { CLIENT_CLASSES } from '../../../node/patches/client-classes.ts'
import { REDIS_ATTRIBUTION } from '../../../node/patches/redis-attribution.ts'
import { UPSTASH_ATTRIBUTION } from '../../../node/patches/upstash-attribution.ts'
import { isRestHost } from '../../../node/upstash/connect-rest.ts'
import { ANY_KEY, lineFor } from '../../module-exports.ts'
import type { Backend, Complaints } from '../backend.ts'
import { QUEUE_TEMPLATES } from './queue-templates.ts'
import { isDirectory, isSingle } from './redis-places.ts'
import { LOCK_TEMPLATES } from './redis-templates.ts'
import { watchRedis } from './redis-watch.ts'

const complaints: Complaints = {
  none: 'acquire left no key on the servers; is an `await` missing?',
  stays: (name) =>
    `acquire created the key ${name}, but release did not delete it; check that the module passes it what it needs, such as the token`,
  several: (names) =>
    `acquire created the keys ${names.join(', ')}, and it is not clear which one is the lock; add ${ANY_KEY}`,
  unknown: (key, names) =>
    `acquire did not create the key ${key}, which the export \`locksim\` names; it created ${names.join(', ') || 'none'}`,
}

/** The number of replicas in a WAIT or WAITAOF. */
const awaitedBy = (event: TraceEvent): number =>
  event.kind === 'request-sent' ? ((event.body as { replicas?: number }).replicas ?? 0) : 0

const isWaitForDisk = (event: TraceEvent): boolean =>
  event.kind === 'request-sent' && (event.body as { op?: string }).op === 'waitaof'

const isRejectedSet = (event: TraceEvent): boolean => {
  const { op, name, error } = Object('body' in event && event.body) as Record<string, unknown>
  return op === 'wrong' && name === 'set' && error === 'ERR syntax error'
}

const SET_SYNTAX =
  "Redis rejected the options of SET. ioredis sends an object as \"[object Object]\", and takes them as set(key, value, 'PX', milliseconds, 'NX')"

const providerAt = ([first = '']: readonly string[]) =>
  isRestHost(first.replace(/:\d+$/, '')) ? ('upstash' as const) : undefined

/** See github.com/upstash/docs, redis/features/consistency.mdx. */
const UPSTASH_READS =
  'Upstash may answer a read from a replica, so a job can miss the write of the one before it; in locksim no read is stale. Read and write your data in one Lua script'

/** A single endpoint is the current leader, as with a virtual address. With Sentinel, hosts are the names of servers. */
export const redisBackend: Backend = {
  name: 'Redis',
  service: 'redis',
  watch: watchRedis,
  handsOut: true,
  complaints,
  missingIn: (events) =>
    events.some(isWaitForDisk)
      ? `it sends WAITAOF, and did not get the lock; state your append-only file with ${lineFor("service: { persistence: 'always' }")}`
      : undefined,
  whyRefused: (events) => (events.some(isRejectedSet) ? SET_SYNTAX : undefined),
  replicasAwaitedIn: (events) => events.reduce((most, one) => Math.max(most, awaitedBy(one)), 0),
  libraries: {
    clients: [
      ['ioredis'],
      ['iovalkey'],
      ['@redis/client'],
      ['redis', '@redis/client'],
      ['@upstash/redis'],
    ],
    patches: { ...REDIS_ATTRIBUTION, ...CLIENT_CLASSES, ...UPSTASH_ATTRIBUTION },
    stateless:
      /^(?:(?:io)?redis|@(?:io)?redis\/.*|@upstash\/redis|redis-(?:parser|errors|semaphore)|denque|cluster-key-slot|debug)$/,
  },
  advice: {},
  errorHints: [
    [
      /Socket closed unexpectedly|(?:read|write) E[A-Z]+/,
      'in redis, listen to `error` on the client',
      'redis',
    ],
  ],
  providerAt,
  warningsOn: ({ endpoints, ofForm }) =>
    providerAt(endpoints.redis) && ofForm?.fields?.observed?.dataServers.length
      ? [UPSTASH_READS]
      : [],
  templates: [...LOCK_TEMPLATES, ...QUEUE_TEMPLATES],
  serversFor: (endpoints) => (isSingle(endpoints) ? 1 : endpoints.length),
  options: () => ({ epochMs: EPOCH_MS }),
  serverAt(machine, host, endpoint, endpoints, isComplete) {
    if (endpoints.some(isDirectory)) {
      const named = machine.directory('redis').servers.indexOf(host)
      return isDirectory(endpoint) ? 0 : named < 0 ? undefined : named
    }
    if (isComplete && endpoints.length === 1) return machine.leaderOf('redis')
    const index = endpoints.indexOf(endpoint)
    return index < 0 ? undefined : index
  },
}
