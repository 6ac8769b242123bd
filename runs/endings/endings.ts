/** The ways in which a hold can end badly: each is a defect of this lock, or a limit of its kind. One entry per way, with its words. */

import type { AnyAlgorithm } from '#algorithms'
import { servicesOf } from '../plan/lock-setup.ts'

/** What the owner of a lock can repair in its code. */
const DEFECTS = [
  'without-lock',
  'ends-other',
  'renews-other',
  'not-renewed',
  'stops-early',
  'not-released',
  'never-expires',
  'granted-twice',
  'same-token',
  'nobody-gets-it',
  'runs-twice',
  'misses-run',
  'lasts-too-long',
] as const

/** What a correct lock of the same kind suffers too, in the order of reports. */
export const LIMITS = [
  'repeated',
  'missed',
  'late',
  'connection',
  'cut-off',
  'forgets',
  'failover',
  'clock',
  'stuck',
  'setting',
] as const

/** The name of a defect or a limit. Versions of a lock are compared by these names. */
export type EndingName = (typeof DEFECTS)[number] | (typeof LIMITS)[number]

/** All names, the defects first. */
export const ENDING_NAMES: readonly EndingName[] = [...DEFECTS, ...LIMITS]

/** Who took part. */
interface Parties {
  /** The client whose hold ended badly. */
  readonly client: string
  /** The client or job whose request ended or renewed that hold. */
  readonly by: string
  /** The name of the lock's servers, such as `redis` or `the database`. */
  readonly servers: string
}

/** What to change so that a hold cannot end in a certain way. */
export interface Repair {
  /** What to change. */
  readonly text: string
  /** The same in a few words, for the table of limits. */
  readonly brief: string
  /** Set if it protects the data from an old holder: by tokens, or by the lock's own connection. */
  readonly kind?: 'tokens' | 'own-connection'
  /** The options of `locksim run` that show the effect, if there are any. */
  readonly options?: string
  /** The page of the documentation that explains it, if there is one. */
  readonly page?: string
  /** The number of failing runs in which it was tried. The guarantee held in each. Left out if it was only named. */
  readonly triedIn?: number
}

interface Way {
  readonly name: EndingName
  /** What happens, in the present tense. */
  readonly what: (parties: Parties) => string
  /** The repair that can be named without trying it. */
  readonly fix: string | Repair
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
  brief: 'replicate before answering',
}

/**
 * An idle timeout is no repair: a holder that works is silent, too, and would lose its lock. All three settings are needed, because the
 * probes take 675 s by default.
 */
export const SERVER_KEEPALIVE: Repair = {
  text: 'let the server find dead connections within 10 s, with TCP keepalive (in PostgreSQL: tcp_keepalives_idle=4, tcp_keepalives_interval=2, tcp_keepalives_count=3)',
  brief: 'TCP keepalive, 10 s',
}

const NEW_OWNER_VALUE =
  'use a new owner value for each acquire, not one per thread or host; compare it and delete in one step'

const NO_REPEATED_UNLOCK =
  'send each unlock only once, because it releases whatever the connection has by then; after an error, close the connection'

const WAYS = {
  'never-had-it': {
    name: 'without-lock',
    what: ({ client }) => `${client} works without the lock`,
    fix: 'do not work without the lock: count an error, a timeout or a late answer as a refusal',
  },
  'gave-it-back': {
    name: 'without-lock',
    what: ({ client }) => `${client} gives the lock back and goes on working`,
    fix: 'do not work without the lock: keep it until the last write is answered',
  },
  'unlocked-twice': {
    name: 'without-lock',
    what: ({ client }) => `a repeated unlock of ${client} ends the hold in which it still works`,
    fix: NO_REPEATED_UNLOCK,
  },
  'ends-of-other-client': {
    name: 'ends-other',
    what: ({ client, by }) => `${by} removes the lock of ${client}`,
    fix: 'compare the owner and delete in one step, with a new owner value for each acquire',
  },
  'ends-own-next': {
    name: 'ends-other',
    what: ({ client }) => `a late request of ${client} removes the lock of its next hold`,
    fix: NEW_OWNER_VALUE,
  },
  'ends-own-earlier': {
    name: 'ends-other',
    what: ({ client }) =>
      `${client} uses and removes the lock that an earlier hold of its own left`,
    fix: NEW_OWNER_VALUE,
  },
  'unlocks-own-next': {
    name: 'ends-other',
    what: ({ client }) => `a repeated unlock of ${client} ends its next hold`,
    fix: NO_REPEATED_UNLOCK,
  },
  'taken-early': {
    name: 'ends-other',
    what: ({ client, by }) => `${by} removes the lock of ${client} before its lease is over`,
    fix: 'spare young locks: remove one only if it is older than its lease, and compare and delete in one step',
  },
  'renews-other': {
    name: 'renews-other',
    what: ({ client, by }) => `${by} renews the lock of ${client}`,
    fix: 'compare the owner and renew in one step',
  },
  'no-renewal': {
    name: 'not-renewed',
    what: ({ client }) => `the lease of ${client} expires while it works`,
    fix: 'renew the lease in every hold, until the work is done',
  },
  'renewal-stopped': {
    name: 'not-renewed',
    what: ({ client }) =>
      `${client} does not renew its lease after a fault, although there is time`,
    fix: 'renew the lease until the work is done, also after a renewal that failed or got no answer',
  },
  'idle-connection': {
    name: 'not-renewed',
    what: ({ client }) => `the connection that has the lock of ${client} ends while it works`,
    fix: 'keep the connection that has the lock open, and in use, until the work is done',
  },
  'heartbeat-ends': {
    name: 'stops-early',
    what: ({ client }) => `after SIGTERM, the heartbeat of ${client} ends before its work`,
    fix: 'on SIGTERM, stop the heartbeat last: renew the lease, and keep its connection open, until the work is done',
  },
  'released-on-signal': {
    name: 'stops-early',
    what: ({ client }) => `after SIGTERM, ${client} releases the lock before its work ends`,
    fix: 'on SIGTERM, let the work end before you release the lock; or exit without a release',
  },
  'closed-on-signal': {
    name: 'stops-early',
    what: ({ client }) => `after SIGTERM, the session of ${client} ends before its work`,
    fix: 'on SIGTERM, let the work end before you close the session or connection that has the lock',
  },
  'release-missed': {
    name: 'not-released',
    what: ({ client }) => `the release of ${client} does not reach its lock`,
    fix: 'unlock on the connection, or with the owner value, that has the lock, and check the answer: it says that nothing was released',
  },
  'still-counted': {
    name: 'not-released',
    what: ({ client }) => `${client} releases the lock, and still has it`,
    fix: 'release all that was taken: unlock as often as the lock was taken, and on every server',
  },
  'release-failed': {
    name: 'not-released',
    what: ({ client }) => `the release of ${client} fails, and its lock stays`,
    fix: 'repeat the release until it is answered',
  },
  'attempt-left-it': {
    name: 'not-released',
    what: ({ client }) => `a failed attempt of ${client} leaves a lock behind`,
    fix: 'after a failed attempt, release what it may have got, and repeat the release until it is answered',
  },
  'no-lease': {
    name: 'never-expires',
    what: ({ client }) => `nothing ends the lock that ${client} leaves behind`,
    fix: 'let the lock expire: give it a TTL, or tie it to a session',
  },
  'outlives-lease': {
    name: 'never-expires',
    what: ({ client }) => `the lock of ${client} outlives its lease after a crash`,
    fix: 'let the lock expire: set its TTL in the step that takes it, and do not count the lease anew at each attempt',
  },
  'granted-twice': {
    name: 'granted-twice',
    what: () => 'two clients get the lock at once, although no server has failed',
    fix: 'check and take the lock in one step, with an owner that no other client shares',
  },
  'same-token': {
    name: 'same-token',
    what: () => 'two holds get the same fencing token, so the store accepts both',
    fix: 'give each grant a higher token, in the step that takes the lock',
  },
  'nobody-gets-it': {
    name: 'nobody-gets-it',
    what: () => 'the lock is free, and the clients that wait never get it',
    fix: 'let clients that wait ask again after a random delay, and remove what failed attempts have left',
  },
  'job-stuck': {
    name: 'nobody-gets-it',
    what: () => 'no worker has the job, and the queue gives it to none',
    fix: 'move the job between its states in one step; when its worker is gone, put it back and clear all that marks it as taken',
  },
  'ends-too-soon': {
    name: 'runs-twice',
    what: ({ client }) => `the lock of ${client} ends while others still ask for the same due time`,
    fix: 'keep the lock after the work until all clients have asked, or lock a key that names the due time and leave it there',
  },
  'due-time-shared': {
    name: 'runs-twice',
    what: () => 'two clients take the same due time',
    fix: 'compare and write the last due time in one step',
  },
  'outlasts-period': {
    name: 'lasts-too-long',
    what: ({ client }) => `the lock of ${client} lasts until the next due time, which is missed`,
    fix: 'let the lock expire well before the next due time, and renew it during longer work',
  },
  'all-refused': {
    name: 'misses-run',
    what: () => 'all clients are refused at a due time, although none of them works',
    fix: 'let a client that is refused leave nothing that stops another one, or ask again until the work is done',
  },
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
  'cut-off': {
    name: 'cut-off',
    what: ({ servers }) => `the holder cannot reach ${servers}`,
    fix: TOKENS,
  },
  forgets: {
    name: 'forgets',
    what: ({ servers }) => `${servers} restarts without its data`,
    fix: REPLICATION,
  },
  'member-forgets': {
    name: 'forgets',
    what: ({ servers }) => `a server of ${servers} loses its disk`,
    fix: {
      text: 'do not restart a server that has lost its disk: remove it from the cluster, and add a new one',
      brief: 'add it as a new member',
    },
  },
  failover: {
    name: 'failover',
    what: () => 'a replica is promoted in a failover',
    fix: REPLICATION,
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
    what: ({ servers }) => `workers keep waiting after ${servers} has lost power`,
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
  setting: {
    name: 'setting',
    what: ({ servers }) => `${servers} runs with a special setting`,
    fix: { text: 'keep the default settings of the servers', brief: 'its default settings' },
  },
} as const satisfies Readonly<Record<string, Way>>

/** One of the ways to end that have the same name. It decides the words and the repair. */
export type WayName = keyof typeof WAYS

/** How a hold ended, as plain data. */
export interface Ending {
  readonly name: EndingName
  readonly way: WayName
  /** The client whose hold it was, if there is one. */
  readonly client?: string
  /** The client or job whose request ended or renewed it. */
  readonly by?: string
}

/** An ending of this way. */
export const endingBy = (way: WayName, parties: Pick<Ending, 'client' | 'by'> = {}): Ending => ({
  name: WAYS[way].name,
  way,
  ...parties,
})

/** Whether it is a defect of this lock, and not a limit of its kind. */
export const isDefect = (name: EndingName | undefined): boolean =>
  DEFECTS.some((defect) => defect === name)

/** Whether work that was due was not done. */
export const isMiss = (name: EndingName | undefined): boolean =>
  name === 'misses-run' || name === 'lasts-too-long' || name === 'missed'

/** Whether every lock with a lease has this limit, even if its servers never fail. */
export const isOfAnyLease = (name: EndingName | undefined): boolean =>
  name === 'late' || name === 'cut-off'

/** Whether a version of a lock is worse if only it has this ending. Other limits are the price of repairs, such as a TTL. */
export const isRegression = (name: EndingName): boolean =>
  isDefect(name) || name === 'forgets' || name === 'failover'

/** What happens: "client-1 renews the lock of client-2", "redis restarts without its data". */
export const endingText = (algorithm: AnyAlgorithm, ending: Ending): string => {
  const { way, client = 'a client', by = 'another client' } = ending
  const [first] = servicesOf(algorithm).values()
  return WAYS[way].what({ client, by, servers: first?.service.nodeName ?? 'the server' })
}

/** The repair that can be named without trying it. */
export const namedRepair = ({ way }: Ending): Repair => {
  const { fix } = WAYS[way]
  return typeof fix === 'string' ? { text: fix, brief: fix } : fix
}

/** A repair as pages show it. */
export type Advice = Omit<Repair, 'brief'>
