/** The ways in which a correct lock meets the limits of its kind, each with its words and repair. */

import type { AnyAlgorithm } from '#algorithms'
import { servicesOf } from '../plan/lock-setup.ts'
import type { Ending, LimitName, Repair } from './endings.ts'

interface Way {
  readonly name: LimitName
  /** What happens, in the present tense. `hasDisk`: a crash alone loses no data. */
  readonly what: (servers: string, hasDisk: boolean) => string
  /** The repair that can be named without trying it. */
  readonly fix: Repair
}

/** The repair for a client that works after its hold has ended. */
export const TOKENS: Repair = {
  text: 'give fencing tokens, and let the store refuse old ones',
  brief: 'fencing tokens',
  kind: 'tokens',
  page: 'fencing.md',
}

/** Tokens from the same servers are lost with the lock, so they are no repair for lost data. */
const REPLICATION: Repair = {
  text: 'keep the lock on servers that replicate it before they answer, such as etcd or ZooKeeper',
  brief: 'etcd or ZooKeeper',
}

/**
 * An idle timeout is no repair: a holder that works is silent, too, and would lose its lock. All three settings are needed, because the
 * probes take 675 s by default.
 */
export const SERVER_KEEPALIVE: Repair = {
  text: 'let the server find dead connections within 10 s, with TCP keepalive (in PostgreSQL: tcp_keepalives_idle=4, tcp_keepalives_interval=2, tcp_keepalives_count=3)',
  brief: 'TCP keepalive, 10 s',
}

const WAYS = {
  repeated: {
    name: 'repeated',
    what: () => 'a fault can make due work run twice',
    fix: {
      text: 'make the work idempotent: store its due time with its result, under a unique key',
      brief: 'idempotent work',
      page: 'schedulers.md',
    },
  },
  missed: {
    name: 'missed',
    what: () => 'a fault can make all clients miss due work',
    fix: {
      text: 'let each run catch up: do the work of all due times that have no result',
      brief: 'catch up in the next run',
      page: 'schedulers.md',
    },
  },
  'overlaps-next': {
    name: 'late',
    what: () => 'work lasts until the next due time',
    fix: TOKENS,
  },
  'long-work': {
    name: 'long-work',
    what: () => 'a job takes longer than the lease',
    fix: { text: 'renew the lease until the work is done', brief: 'renew the lease' },
  },
  paused: { name: 'late', what: () => 'a client is paused until its lease ends', fix: TOKENS },
  delayed: { name: 'late', what: () => 'a write arrives after its hold has ended', fix: TOKENS },
  'slow-takeover': {
    name: 'late',
    what: () => 'the lock is taken over too slowly',
    fix: {
      text: 'use a shorter lease, and let clients ask again sooner',
      brief: 'a shorter lease',
    },
  },
  connection: {
    name: 'connection',
    what: () => 'the connection of the holder breaks',
    fix: TOKENS,
  },
  aborted: {
    name: 'connection',
    what: () => "an error ends the holder's transaction",
    fix: TOKENS,
  },
  'cut-off': {
    name: 'cut-off',
    what: (servers) => `the holder cannot reach ${servers}`,
    fix: TOKENS,
  },
  forgets: {
    name: 'forgets',
    what: (servers, hasDisk) =>
      `${servers} ${hasDisk ? 'loses its disk' : 'restarts without its data'}`,
    fix: REPLICATION,
  },
  'member-forgets': {
    name: 'forgets',
    what: (servers) => `a server of ${servers} loses its disk`,
    fix: {
      text: 'do not restart a server that has lost its disk: remove it from the cluster, and add a new one',
      brief: 'add it as a new member',
    },
  },
  evicted: {
    name: 'evicted',
    what: () => 'redis is full and evicts keys',
    fix: {
      text: 'set maxmemory-policy noeviction; if this Redis is also a cache, give the lock a Redis of its own',
      brief: 'noeviction, or own Redis',
    },
  },
  failover: {
    name: 'failover',
    what: () => 'a replica is promoted in a failover',
    fix: REPLICATION,
  },
  'two-primaries': {
    name: 'failover',
    what: () => 'two primaries accept writes',
    fix: {
      text: 'stop the old primary before a replica is promoted, and do not let it return as a primary',
      brief: 'stop the old primary',
    },
  },
  'waits-for-old-leader': {
    name: 'failover',
    what: () => 'a client waits for a replaced leader',
    fix: {
      text: 'give each request and each wait a timeout, and connect to the new leader after it',
      brief: 'a timeout for each request',
    },
  },
  clock: {
    name: 'clock',
    what: () => 'a clock jumps or is wrong',
    fix: {
      text: 'measure leases with monotonic clocks, and do not let NTP step the clocks of servers',
      brief: 'clocks that never jump',
    },
  },
  'dead-connection': {
    name: 'stuck',
    what: () => 'the machine of the holder loses power',
    fix: SERVER_KEEPALIVE,
  },
  'half-open': {
    name: 'stuck',
    what: () => 'a broken connection seems to be alive',
    fix: SERVER_KEEPALIVE,
  },
  'waits-for-dead-server': {
    name: 'stuck',
    what: (servers) => `workers keep waiting after ${servers} has lost power`,
    fix: {
      text: 'let the client close a connection on which a reply is overdue (in ioredis: socketTimeout)',
      brief: 'a socket timeout',
    },
  },
  'waits-for-dead-database': {
    name: 'stuck',
    what: () => 'clients wait for a server that lost power',
    fix: {
      text: 'let the client find dead connections (in pg: keepAlive: true, keepAliveInitialDelayMillis: 10_000), or give each query a timeout',
      brief: 'keepAlive in the client',
      page: 'postgres.md',
    },
  },
  pooler: {
    name: 'setting',
    what: () => 'a pooler shares sessions (PgBouncer)',
    fix: {
      text: 'use a direct connection, or a lock of the transaction; if you have no pooler, state --service pooler=none',
      brief: 'connect directly',
    },
  },
  setting: {
    name: 'setting',
    what: (servers) => `${servers} runs with a special setting`,
    fix: { text: 'keep the default settings of the servers', brief: 'its default settings' },
  },
} as const satisfies Readonly<Record<string, Way>>

/** One of the ways to a limit. */
export type WayName = keyof typeof WAYS

/** The limit to which this way leads. */
export const endingBy = (way: WayName, parties: Pick<Ending, 'client'> = {}): Ending => ({
  name: WAYS[way].name,
  way,
  ...parties,
})

/** What happens: "client-1 renews the lock of client-2", "redis restarts without its data". */
export const endingText = (algorithm: AnyAlgorithm, { way, breach }: Ending): string => {
  if (breach !== undefined) return breach.text
  const [first] = servicesOf(algorithm).values()
  const { what }: Way = WAYS[way as WayName]
  return what(first?.service.nodeName ?? 'the server', first?.service.name === 'sql')
}

/** The repair that can be named without trying it. That of a defect is its broken rule. */
export const namedRepair = ({ way, breach }: Ending, hint = breach?.hint): Repair => {
  if (breach === undefined) return WAYS[way as WayName].fix
  const { demand } = breach
  const text = hint === undefined ? demand : `${demand}: ${hint}`
  return { text, brief: demand }
}
