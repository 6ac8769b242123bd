/** Models and real code, mostly after published reports, with all their defects and limits. */

import type { Truth } from './truth.ts'

const ANY = 'late connection cut-off forgets failover clock stuck cancelled setting'

const OF_ROW = { limits: 'late cut-off', may: 'forgets failover clock' }
const OF_KEY = { limits: 'late cut-off forgets failover', may: 'clock' }
const OF_CONNECTION = { limits: 'connection stuck', may: 'late failover clock cut-off' }
// A session lock of PostgreSQL does not work behind a pooler that shares sessions.
const OF_POOLED = { ...OF_CONNECTION, limits: 'connection stuck setting' }
const EARLY = { defects: 'stops-early' }

/** Locks that react to SIGTERM. */
export const ON_SIGTERM: readonly Truth[] = [
  { lock: 'dbscheduler-stop.mjs#published', ...EARLY, ...OF_ROW, fix: /stop the heartbeat last/ },
  { lock: 'dbscheduler-stop.mjs#repaired', ...OF_ROW, fix: /tokens/ },
  { lock: 'sigterm.sim.mjs#clearsTimer', ...EARLY, ...OF_KEY, fix: /stop the heartbeat last/ },
  { lock: 'sigterm.sim.mjs#drains', ...OF_KEY, fix: /tokens/ },
  // The work goes on until the answer to the release has arrived.
  { lock: 'sigterm.sim.mjs#releasesAndExits', ...EARLY, ...OF_KEY, fix: /before you release/ },
  // The work ends with the process, and the key with its TTL.
  { lock: 'sigterm.sim.mjs#exits', ...OF_KEY, fix: /tokens/ },
  // Renewals fail on the closed connection.
  { lock: 'sigterm.sim.mjs#quits', ...EARLY, ...OF_KEY, fix: /stop the heartbeat last/ },
  { lock: 'release-on-cancel.mjs#early', ...EARLY, ...OF_KEY, fix: /before you release/ },
  { lock: 'release-on-cancel.mjs#late', ...OF_KEY, fix: /tokens/ },
  { lock: 'closed-pool.mjs#early', ...EARLY, ...OF_POOLED, fix: /before you close/ },
  { lock: 'closed-pool.mjs#late', ...OF_POOLED, fix: /tokens/ },
]

// Without keepalive, `pg` waits for ever for a server that has lost power.
const OF_LEASE = { limits: 'late', may: 'cut-off forgets failover clock stuck' }
const OF_RENEWED = { ...OF_LEASE, limits: 'late cut-off' }
// A server that loses its disk also ends its connections.
const OF_SESSION = { ...OF_CONNECTION, may: `${OF_CONNECTION.may} forgets` }

const ON_CONNECTION = /write on the connection that has the lock; .* tokens/

/** Real code on PostgreSQL. */
const ON_POSTGRES: readonly Truth[] = [
  {
    lock: 'pg-sessions.sim.mjs#advisory',
    ...OF_SESSION,
    // After a failed unlock, it does not close its connection.
    limits: 'connection stuck cancelled setting',
    fix: ON_CONNECTION,
  },
  { lock: 'pg-sessions.sim.mjs#xact', ...OF_SESSION, fix: ON_CONNECTION },
  { lock: 'pg-sessions.sim.mjs#forUpdate', ...OF_SESSION, fix: ON_CONNECTION },
  // Jobs of one process get the same connection, on which the lock is reentrant.
  {
    lock: 'pg-sessions.sim.mjs#pooled',
    defects: 'not-renewed not-released granted-twice',
    also: 'ends-other without-lock',
    may: ANY,
    fix: /pool\.connect\(\), not pool\.query\(\)/,
  },
  { lock: 'pg-rows.sim.mjs#lease', ...OF_LEASE, fix: /tokens/ },
  { lock: 'pg-rows.sim.mjs#aged', ...OF_LEASE, fix: /tokens/ },
  { lock: 'pg-rows.sim.mjs#fenced', ...OF_LEASE, fix: /let the store check tokens/ },
  { lock: 'pg-rows.sim.mjs#renewing', ...OF_RENEWED, fix: /tokens/ },
  {
    lock: 'pg-rows.sim.mjs#renewsAny',
    defects: 'renews-other',
    ...OF_RENEWED,
    fix: /renew in one step/,
  },
  {
    lock: 'pg-rows.sim.mjs#deletesAny',
    defects: 'ends-other',
    ...OF_LEASE,
    fix: /delete in one step/,
  },
  {
    lock: 'pg-rows.sim.mjs#racing',
    defects: 'granted-twice',
    also: 'never-expires not-released',
    may: ANY,
    fix: /a unique index/,
  },
  {
    lock: 'pg-rows.sim.mjs#flag',
    defects: 'without-lock granted-twice',
    also: 'ends-other never-expires not-released',
    may: ANY,
    fix: /repeat the condition in the WHERE/,
  },
  {
    lock: 'pg-rows.sim.mjs#ignoresExpiry',
    defects: 'never-expires',
    also: 'not-released',
    may: ANY,
    fix: /take over a row whose stored expiry has passed/,
  },
]

/** All of them. */
export const REPORTED: readonly Truth[] = [
  ...ON_SIGTERM,
  ...ON_POSTGRES,
  {
    lock: 'dynamo-nowait.mjs#published',
    defects: 'never-expires',
    also: 'not-released',
    may: 'late cut-off stuck clock',
    fix: null,
  },
  {
    lock: 'dynamo-nowait.mjs#repaired',
    defects: 'not-renewed',
    // A release that overtakes the reply to a heartbeat names the old version.
    also: 'not-released',
    limits: 'late cut-off',
    may: 'clock',
    fix: null,
  },
  {
    lock: 'etcd-resign.mjs#published',
    defects: 'not-released',
    limits: 'late cut-off',
    may: 'clock',
    fix: /release what a failed attempt may have got/,
  },
  { lock: 'etcd-resign.mjs#repaired', limits: 'late cut-off', may: 'clock forgets', fix: /tokens/ },
  {
    lock: 'goodjob-twice.mjs#published',
    defects: 'not-released',
    also: 'granted-twice',
    ...OF_POOLED,
    fix: /unlock as often as you have locked/,
  },
  {
    lock: 'goodjob-twice.mjs#repaired',
    ...OF_POOLED,
    fix: /tokens/,
  },
  {
    lock: 'que-pool.mjs#published',
    defects: 'not-released',
    also: 'granted-twice',
    ...OF_POOLED,
    fix: /unlock on the connection that has the lock/,
  },
  {
    lock: 'que-pool.mjs#repaired',
    ...OF_POOLED,
    fix: /tokens/,
  },
  {
    lock: 'no-renewal.mjs#published',
    defects: 'not-renewed',
    limits: 'late forgets',
    may: 'cut-off clock failover',
    fix: /renew the lease in every hold.*; or use a TTL/,
  },
  {
    lock: 'redbeat-error.mjs#published',
    defects: 'without-lock',
    // After the error it starts no loop, so nothing renews the lock or reports its loss.
    also: 'not-renewed never-told',
    limits: 'late cut-off forgets',
    may: 'clock failover',
    fix: /count an error.* as a refusal/,
  },
  {
    lock: 'redbeat-error.mjs#repaired',
    limits: 'late cut-off forgets',
    may: 'clock failover',
    fix: /tokens/,
  },
  {
    lock: 'redbeat-extend.mjs#published',
    defects: 'renews-other',
    // It renews the key of the next holder, and so never learns of its loss.
    also: 'never-told',
    limits: 'late cut-off forgets',
    may: 'clock failover',
    fix: /compare the owner and renew/,
  },
  {
    lock: 'redbeat-extend.mjs#repaired',
    limits: 'late cut-off forgets',
    may: 'clock failover',
    fix: /tokens/,
  },
  {
    lock: 'renewed-once.mjs#published',
    defects: 'not-renewed',
    limits: 'late cut-off forgets',
    may: 'clock failover',
    fix: /renew the lease in every hold/,
  },
  {
    lock: 'renewed-once.mjs#repaired',
    limits: 'late cut-off forgets',
    may: 'clock failover',
    fix: /tokens/,
  },
  {
    lock: 'sidekiq-reaper.mjs#published',
    defects: 'ends-other',
    limits: 'late forgets',
    may: 'cut-off clock stuck failover',
    fix: null,
  },
  {
    lock: 'sidekiq-reaper.mjs#repaired',
    limits: 'late forgets',
    may: 'cut-off clock stuck failover',
    fix: /tokens/,
  },
  {
    lock: 'sim-fallopen.sim.mjs#published',
    defects: 'without-lock',
    limits: 'late forgets failover',
    may: 'clock',
    fix: /count an error.* as a refusal/,
  },
  {
    lock: 'sim-fallopen.sim.mjs#repaired',
    limits: 'late forgets failover',
    may: 'clock',
    fix: /tokens/,
  },
  {
    lock: 'renewing.sim.mjs',
    limits: 'late cut-off forgets failover',
    may: 'clock',
    fix: /tokens/,
  },
  { lock: 'tokens.sim.mjs', limits: 'late cut-off forgets failover', may: 'clock', fix: /tokens/ },
  {
    lock: 'bare-pexpire.sim.mjs',
    defects: 'renews-other',
    limits: 'late cut-off forgets failover',
    may: 'clock',
    fix: /compare the owner and renew/,
  },
  {
    lock: 'plain-del.sim.mjs',
    defects: 'ends-other',
    limits: 'late cut-off forgets failover',
    may: 'clock',
    fix: /delete in one step/,
  },
  { lock: 'redis-set-px', limits: 'late forgets failover', may: 'clock', fix: /tokens/ },
  { lock: 'redlock', limits: 'late forgets', may: 'clock cut-off', fix: /tokens/ },
  {
    lock: 'redisson-lock',
    defects: 'ends-other',
    limits: 'late cut-off forgets failover',
    may: 'clock',
    shows:
      /reentrant-acquire .* expires .* reentrant-acquire .* finally executed: EVAL reentrant-release/,
    fix: /give each acquisition its own owner/,
  },
  {
    lock: 'postgres-advisory',
    ...OF_POOLED,
    fix: /tokens/,
  },
  { lock: 'zk-sequential', limits: 'late cut-off', may: 'clock setting', fix: /tokens/ },
  { lock: 'etcd-mutex', limits: 'late cut-off', may: 'clock', fix: /tokens/ },
  {
    lock: 'shedlock',
    defects: 'ends-other',
    also: 'runs-twice',
    limits: 'late clock repeated missed',
    may: 'forgets failover cut-off stuck',
    fix: /new random owner value/,
  },
  {
    lock: 'db-insert',
    defects: 'never-expires',
    may: 'late forgets failover stuck',
    fix: /let the lock expire/,
  },
  {
    lock: 'dynamodb-lease',
    defects: 'not-renewed',
    limits: 'late cut-off',
    may: 'clock',
    fix: null,
  },
  {
    lock: 'kubernetes-lease',
    defects: 'ends-other',
    limits: 'late',
    may: 'cut-off clock',
    fix: /--set releaseLooks=true/,
  },
  { lock: 'consul-session', limits: 'late cut-off', may: 'failover clock', fix: /tokens/ },
  { lock: 'curator-mutex', limits: 'late', may: ANY, fix: /tokens/ },
  {
    lock: 'node-redlock',
    defects: 'without-lock nobody-gets-it',
    limits: 'late',
    may: ANY,
    fix: /odd number of servers|--set version=4.2.0/,
  },
  { lock: 'redis-semaphore', limits: 'late', may: ANY, fix: /tokens/ },
  { lock: 'mysql-get-lock', limits: 'connection', may: ANY, fix: /tokens/ },
  { lock: 'db-for-update', limits: 'connection', may: ANY, fix: /tokens/ },
  {
    lock: 'redis-blind-delete',
    defects: 'ends-other',
    limits: 'late',
    may: ANY,
    fix: /delete in one step/,
  },
  {
    lock: 'spring-redis-lock',
    defects: 'ends-other',
    limits: 'late',
    may: ANY,
    fix: /use a new client instance/,
  },
  {
    lock: 'redis-setnx-expire',
    defects: 'never-expires',
    also: 'ends-other not-released',
    may: ANY,
    fix: /let the lock expire, by the same request.*--set atomic=true/,
  },
  {
    lock: 'redis-setnx-published',
    defects: 'never-expires ends-other',
    also: 'not-released not-renewed',
    may: ANY,
    fix: /let the lock expire|delete in one step/,
  },
  {
    lock: 'memcached-add',
    defects: 'ends-other without-lock not-renewed',
    also: 'granted-twice',
    may: ANY,
    fix: /delete in one step/,
  },
  { lock: 'redis-token-list', defects: 'never-expires', may: ANY, fix: /let the lock expire/ },
  { lock: 'db-insert-blocking', defects: 'never-expires', may: ANY, fix: /let the lock expire/ },
  {
    lock: 'consul-session-published',
    defects: 'never-expires not-released',
    also: 'nobody-gets-it',
    may: ANY,
    fix: null,
  },
  {
    lock: 'redlock-published',
    defects: 'ends-other not-renewed',
    also: 'nobody-gets-it',
    may: ANY,
    fix: /compare the owner and delete in one step/,
  },
  {
    lock: 'zk-sequential-published',
    defects: 'without-lock ends-other not-released',
    may: ANY,
    fix: null,
  },
  {
    lock: 'zk-ephemeral',
    defects: 'nobody-gets-it not-released',
    also: 'ends-other',
    may: ANY,
  },
  {
    lock: 'db-queue',
    defects: 'never-expires',
    also: 'nobody-gets-it',
    may: ANY,
    fix: /let the lock expire/,
  },
  { lock: 'no-lock', defects: 'without-lock', may: ANY, fix: null },
]
