/** The words of all repairs that are not about a broken rule. `test/answers/advice` applies each one of `REPAIRS` to real code. */

import type { Repair } from '../../engine/endings/endings.ts'
import { HINTS } from '../../engine/endings/hints.ts'

/** What each provider calls a setting, and whether it has it. */
export const MANAGED = 'real-code/managed-services.md'

/** Their receivers check no token. */
const IDEMPOTENCY = '(mails and payments need an idempotency key)'

const GIVE_TOKENS = `give fencing tokens from a counter that is never lost, and let the store refuse old ones ${IDEMPOTENCY}`
const STANDBY_SETTINGS = "(synchronous_standby_names='*', synchronous_commit=on)"
export const DURABLE_REDIS = 'synchronous durability (MemoryDB, not WAIT)'
const SYNCHRONOUS = '--service replication=synchronous'

/** `query_timeout` cancels nothing: a connection that returns to its pool may still get the lock. */
const QUERY_TIMEOUT =
  'give each query a timeout, and close that connection after it (in pg: query_timeout: 15_000, connectionTimeoutMillis: 5_000, client.release(true))'

/** What some repairs cost on any lock. If a repair is tried, its measured price replaces this, unless it only confirms it. */
const OF_STANDBY = 'nobody gets the lock if the replica dies'
// The simulator counts from the cut. Linux counts from the last packet, and probes after 4, 6 and 8 s.
const OF_KEEPALIVE =
  'two jobs can run at once if the holder is cut off for more than 10 s, or for 4 s if all three probes fall into them'

export const REPAIRS = {
  tokens: { text: GIVE_TOKENS, brief: 'fencing tokens', kind: 'tokens', page: 'guides/fencing.md' },
  ownConnection: {
    text: `write on the connection that has the lock; for data elsewhere, ${GIVE_TOKENS}`,
    brief: 'fencing tokens',
    kind: 'own-connection',
    page: 'guides/fencing.md',
  },
  renew: { text: 'renew the lease until the work is done', brief: 'renew the lease' },
  shorterLease: {
    text: 'use a shorter lease, and let clients ask again sooner',
    brief: 'a shorter lease',
  },
  appendAlways: {
    text: 'let Redis write to disk before it answers (appendonly yes, appendfsync always; not every provider offers that)',
    brief: 'appendfsync always',
    options: '--service persistence=always',
    page: MANAGED,
  },
  durableRedis: {
    text: `use a version column (--fencing compare), or ${DURABLE_REDIS}`,
    brief: 'synchronous durability',
    options: SYNCHRONOUS,
    page: MANAGED,
  },
  leaveUpstash: {
    text: 'Upstash replicates after it answers, and has no setting for that; keep the lock in a Redis with synchronous durability, such as MemoryDB',
    brief: 'another Redis provider',
    page: MANAGED,
  },
  noEviction: {
    text: 'set maxmemory-policy noeviction; if this Redis is also a cache, give the lock a Redis of its own',
    brief: 'noeviction, or own Redis',
    page: MANAGED,
  },
  noUpstashEviction: {
    text: 'turn off Eviction for this Upstash database; if it is also a cache, give the lock a database of its own',
    brief: 'turn off Eviction',
    page: MANAGED,
  },
  socketTimeout: {
    text: 'let the client close a connection on which a reply is overdue (in ioredis: socketTimeout: 15_000, which must be longer than its longest blocking command)',
    brief: 'socketTimeout: 15_000',
  },
  upstashTimeout: {
    text: 'give each request a timeout (in @upstash/redis: signal: () => AbortSignal.timeout(5_000))',
    brief: 'a signal with a timeout',
  },
  standby: {
    text: `let commits wait for a standby ${STANDBY_SETTINGS}, and promote no other`,
    brief: 'a synchronous standby',
    options: SYNCHRONOUS,
    price: OF_STANDBY,
    page: MANAGED,
  },
  standbyForDisk: {
    text: `keep a synchronous standby ${STANDBY_SETTINGS}, and promote it if the primary loses its disk`,
    brief: 'a synchronous standby',
    page: MANAGED,
  },
  leaveSession: {
    text: `no standby gets advisory or row locks, so write on the connection that has the lock, or keep a lease in a row; both need a synchronous standby ${STANDBY_SETTINGS}`,
    brief: 'row lease, sync standby',
    page: MANAGED,
  },
  logTables: {
    text: 'a crash or a failover resets what is UNLOGGED, so run ALTER TABLE … SET LOGGED for the tables of the lock, and use a logged sequence for its tokens',
    brief: 'SET LOGGED',
  },
  waitForCommit: { text: HINTS.waitForCommit, brief: 'synchronous_commit=on' },
  // An idle timeout would take the lock from a holder that works. All three are needed, because the probes take 675 s by default.
  serverKeepalive: {
    text: 'let PostgreSQL find dead connections within 10 s (tcp_keepalives_idle=4, tcp_keepalives_interval=2, tcp_keepalives_count=3)',
    brief: 'tcp_keepalives_idle=4, _interval=2, _count=3',
    price: OF_KEEPALIVE,
    page: 'real-code/postgres.md',
  },
  poolerKeepalive: {
    text: 'let the pooler find dead clients within 10 s, because PostgreSQL sees only the pooler (in PgBouncer: tcp_keepidle=4, tcp_keepintvl=2, tcp_keepcnt=3)',
    brief: 'PgBouncer: tcp_keepidle=4, tcp_keepintvl=2, tcp_keepcnt=3',
    price: OF_KEEPALIVE,
  },
  clientKeepalive: {
    text: `let the client find dead connections (in pg: keepAlive: true, keepAliveInitialDelayMillis: 10_000); or ${QUERY_TIMEOUT}`,
    brief: 'keepAlive in the client',
    page: 'real-code/postgres.md',
  },
  queryTimeout: { text: QUERY_TIMEOUT, brief: 'query_timeout, and close' },
  destroyConnection: {
    text: 'a cancelled unlock is rare, but its connection keeps the lock; destroy the connection after a failed unlock (in pg: client.release(true))',
    brief: 'destroy its connection',
    page: 'real-code/postgres.md',
  },
  avoidPooler: {
    text: `${HINTS.avoidPooler}; if you have no pooler, state --service pooler=none`,
    brief: 'pg_advisory_xact_lock',
    page: MANAGED,
  },
  ownState: {
    text: 'the jobs share an object or other state: give each its own',
    brief: 'separate state for each job',
  },
  // A session may take its advisory lock again, so jobs that get the same connection of a pool all have the lock.
  connectionPerHold: {
    text: 'the jobs share a connection, or the variable that has it: take one for each acquisition (in pg: pool.connect(), not pool.query()), and keep it until the release',
    brief: 'a connection per holder',
  },
} as const satisfies Readonly<Record<string, Repair>>

/** Built-in locks whose tokens survive the loss of a server. */
export const LOCKS_WITH_TOKENS = ['zk-sequential', 'etcd-mutex'] as const

/** The run that shows tokens at work. */
export const FENCED_RUN = {
  lock: LOCKS_WITH_TOKENS[0],
  scenario: 'gc-pause',
  seed: 42,
  fencing: 'all',
} as const

/** For a lock on independent servers. None of them sees every grant, so none can count the grants, as Kleppmann shows for Redlock. */
export const useOtherLock = (name: string): Repair => ({
  text: `${name} has no fencing tokens; use a lock that has them, such as ${LOCKS_WITH_TOKENS.join(' or ')}, and let the store check them`,
  brief: 'use a lock with tokens',
  kind: 'tokens',
  example: `npx locksim run ${FENCED_RUN.lock} --scenario ${FENCED_RUN.scenario} --seed ${FENCED_RUN.seed} --fencing ${FENCED_RUN.fencing}`,
})

/** The repair in brief for a lock that gives tokens already. */
export const CHECK_TOKENS = 'check fencing tokens'

/** For a lock that gives tokens, or does so with these `settings`. Those of reads count, too: otherwise an old holder may still write between a read and a write of the new one. */
export const checkTokens = (checksWrites: boolean, settings: readonly string[] = []): Repair => ({
  ...REPAIRS.tokens,
  text: `let the store check ${checksWrites ? 'the tokens of reads, too' : 'tokens'} ${IDEMPOTENCY}`,
  brief: settings.length === 0 ? CHECK_TOKENS : REPAIRS.tokens.brief,
  options: [...settings.map((setting) => `--set ${setting}`), '--fencing all'].join(' '),
})

/** If the store checks all that it can, there is nothing to advise against an old holder. */
export const ALREADY_FENCED: Repair = {
  text: 'the store already rejects the requests of an old holder',
  brief: 'already fenced',
  isOnlyRule: true,
}

/** For other servers, or about something that no run has: the machines, and what the work does. */
export const UNTESTED = {
  idempotentWork: {
    text: 'make the work idempotent: store its due time with its result, under a unique key; send it with mails and payments as their idempotency key',
    brief: 'idempotent work',
    page: 'real-code/schedulers.md',
  },
  catchUp: {
    text: 'let each run catch up: do the work of all due times that have no result',
    brief: 'catch up in the next run',
    page: 'real-code/schedulers.md',
  },
  lockInTask: {
    text: 'this lock only chooses one client for each due time, and does not keep their tasks apart; take a second lock inside the task, and hold it until the task ends',
    brief: 'a lock inside the task',
    page: 'real-code/schedulers.md',
  },
  spareCapacity: {
    text: 'leave room for more jobs than permits, or let the resource enforce the limit itself',
    brief: 'spare capacity',
    page: 'real-code/semaphores.md',
  },
  consensus: {
    text: 'keep the lock on servers that replicate it before they answer, such as etcd or ZooKeeper',
    brief: 'etcd or ZooKeeper',
  },
  waitAfterRestart: {
    text: 'let the server write each grant to its disk before it answers, or grant nothing for one lease after a restart',
    brief: 'a delayed restart',
  },
  orderedChannels: {
    text: 'keep the messages between two nodes in order, for example with sequence numbers or one TCP connection',
    brief: 'ordered channels',
  },
  dropCopies: {
    text: 'number the messages of each channel, and let the receiver drop those that it has seen',
    brief: 'drop duplicates',
  },
  reliableChannels: {
    text: 'let the channel resend each message until it is acknowledged, and deliver it once and in order',
    brief: 'reliable channels',
  },
  detectFailures: {
    text: 'let a node restart with its state, or add a failure detector; that cannot tell a pause from a crash, so the data then need fencing',
    brief: 'a failure detector',
  },
  queue: {
    text: 'let the server queue the clients, as ZooKeeper does with sequential nodes',
    brief: 'a queue',
  },
  threeServers: {
    text: 'run three servers, so that two still have the data if one loses its disk',
    brief: 'three servers',
  },
  // etcd documentation, "Replace a failed machine". Hazelcast removes and promotes CP members likewise.
  newMember: {
    text: 'do not restart a server that has lost its disk: remove it from the cluster, and add a new one',
    brief: 'replace the member',
  },
  // ZooKeeper Administrator's Guide, "Troubleshooting".
  rejoinEnsemble: {
    text: 'restart a server that has lost its data only while all the others are up and have a leader, from which it then copies them',
    brief: 'rejoin while the others are up',
  },
  // Consul documentation, "Outage recovery". The ID of a server is in its data directory.
  rebuildServer: {
    text: 'rebuild a server that has lost its disk only while the others have a leader; it joins with a new node ID, and `consul force-leave` removes the old one',
    brief: 'rebuild it with a new node ID',
  },
  stopOldPrimary: {
    text: 'stop the old primary before a replica is promoted, and do not let it return as a primary',
    brief: 'stop the old primary',
  },
  semiSynchronous: {
    text: 'let commits wait for a replica (rpl_semi_sync_source_enabled=ON, rpl_semi_sync_replica_enabled=ON, rpl_semi_sync_source_timeout=4294967295), and promote no other',
    brief: 'semisynchronous replica',
  },
  leaveMysqlSession: {
    text: 'no replica gets the locks of GET_LOCK or FOR UPDATE, so write on the connection that has the lock, or keep a lease in a row; both need a semisynchronous replica (rpl_semi_sync_source_enabled=ON)',
    brief: 'row lease, sync replica',
  },
  requestTimeout: {
    text: 'give each request and each wait a timeout; after it, close that connection and connect to the current leader',
    brief: 'a timeout for each request',
  },
  systemKeepalive: {
    text: 'let the server find dead connections within 10 s, with TCP keepalive (on Linux: net.ipv4.tcp_keepalive_time=4, net.ipv4.tcp_keepalive_intvl=2, net.ipv4.tcp_keepalive_probes=3)',
    brief: 'sysctl tcp_keepalive_time=4, _intvl=2, _probes=3',
    price: OF_KEEPALIVE,
  },
  steadyClocks: {
    text: 'measure leases in clients with monotonic clocks, and do not let NTP step the clocks of servers (ntpd -x; in chrony, no makestep)',
    brief: 'clocks that never jump',
  },
  defaults: { text: 'keep the default settings of the servers', brief: 'its default settings' },
} as const satisfies Readonly<Record<string, Repair>>
