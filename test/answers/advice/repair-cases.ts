/** For each repair of a limit, locks that get it, and what their owners then type. */

import type { REPAIRS } from '../../../runs/explain/answer/repairs.ts'
import { withKeepalive } from '../../../runs/plans/systematic/sturdier-plans.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import {
  appended,
  COUNT_UP,
  edited,
  FENCED_KEY,
  FOR_UPDATE,
  GRANTED,
  KEY,
  known,
  LONG_WORK,
  nobodyIn,
  pooled,
  restartOf,
  ROW,
  SESSION,
  SET,
  TRANSACTION,
  twoAtOnce,
  UNRENEWED,
  UPSTASH,
  withPoolOptions,
  withSettings,
  withToken,
  XACT,
} from './versions.ts'
import type { AdviceCase, CasesOf, Version } from './versions.ts'

const copied = (advice: string, pattern: RegExp): string => {
  const found = advice.match(pattern)
  if (found === null) throw new Error(`nothing like ${pattern} in: ${advice}`)
  return found.join(', ')
}

const synchronous = (version: Version): Version => ({
  ...version,
  service: { replication: 'synchronous' },
})

/** The same lock with the flag that the advice prints. */
const byFlag = (before: Version) => ({
  before,
  after: (advice: string): Version => ({
    ...before,
    service: Object.fromEntries([copied(advice, /(?<=--service )[\w=]+/).split('=')]),
  }),
})

const UNLOGGED = edited(ROW, ['CREATE TABLE', 'CREATE UNLOGGED TABLE'])

const PAUSE = twoAtOnce({
  faults: [{ kind: 'pause', node: 'client-1', at: GRANTED, forMs: 15_000 }],
})
const EVICTION = twoAtOnce({ faults: [{ kind: 'evict', node: 'redis', at: GRANTED }] })
const HOLDER_LOSES_POWER = nobodyIn({
  faults: [{ kind: 'crash', node: 'client-1', at: GRANTED, silent: true }],
})
const DATABASE_LOSES_POWER = nobodyIn({
  faults: [{ kind: 'crash', node: 'database', at: 1_500, forMs: 200, silent: true }],
})

/** The first server loses power, and a replica that lags takes over. */
const promotion = (service: 'redis' | 'sql', crashMs: number, lagMs = 0) => {
  const [node, lag] =
    service === 'sql' ? ['database', 'replicationLagMs'] : ['redis', 'replicationDelayMs']
  return {
    servers: 2,
    services: { [service]: { replication: 'asynchronous', [lag]: lagMs } },
    faults: [
      {
        kind: 'crash',
        node: `${node}-1`,
        at: { ...GRANTED, afterMs: crashMs },
        silent: true,
      } as const,
      { kind: 'failover', to: `${node}-2`, at: { ...GRANTED, afterMs: crashMs + 100 } } as const,
    ],
  }
}

const SQL_FAILOVER = twoAtOnce(promotion('sql', 10, 100))

const TWO_PRIMARIES = twoAtOnce({
  ...promotion('sql', 0),
  faults: [{ kind: 'failover', to: 'database-2', at: 500, demote: false }],
})

const againstEviction = (version: Version, eviction: string): AdviceCase => ({
  before: { ...version, service: { eviction } },
  after: { ...version, service: { eviction: 'noeviction' } },
  run: EVICTION,
})

const withServerKeepalive = (version: Version): AdviceCase => ({
  before: withSettings(version, 'tcp_keepalives_idle=10'),
  after: (advice) => withSettings(version, advice),
  run: HOLDER_LOSES_POWER,
})

const withQueryTimeout = (version: Version) => (advice: string) =>
  withPoolOptions(version, copied(advice, /\w+imeout\w*: [\d_]+/g))

const WAITING = edited(KEY, [SET, `${SET} && (await redis.wait(1, 500)) >= 1`])
const BULLMQ = { module: 'packages/queues/bullmq.sim.ts' }
const SOCKET_TIMEOUT = /socketTimeout: [\d_]+/

export const REPAIR_CASES: CasesOf<keyof typeof REPAIRS> = {
  tokens: [
    { before: KEY, after: { ...FENCED_KEY, fencing: 'all' }, run: PAUSE },
    {
      before: edited(ROW, [/export const token.*/, '']),
      after: { ...ROW, fencing: 'all' },
      run: PAUSE,
    },
  ],
  ownConnection: [
    {
      before: edited(TRANSACTION, ['worksInTransaction: true', '']),
      after: TRANSACTION,
      run: restartOf('database'),
    },
    { before: SESSION, after: withToken(SESSION, COUNT_UP), run: restartOf('database') },
  ],
  renew: [{ before: UNRENEWED, after: KEY, run: LONG_WORK }],
  shorterLease: [
    { before: edited(KEY, [/10_?000/g, '90000']), after: KEY, run: HOLDER_LOSES_POWER },
  ],
  appendAlways: [{ ...byFlag(KEY), run: restartOf('redis') }],
  durableRedis: [
    { ...byFlag(KEY), run: twoAtOnce(promotion('redis', 10, 100)) },
    byFlag(WAITING),
    {
      before: KEY,
      after: KEY,
      run: twoAtOnce(promotion('redis', 10, 100)),
      replan: (plan, advice) => ({
        ...plan,
        store: { fencing: copied(advice, /(?<=--fencing )\w+/) as 'compare' },
      }),
    },
    { ...byFlag(KEY), run: restartOf('redis', true) },
  ],
  leaveUpstash: [
    { before: UPSTASH, after: synchronous(UNRENEWED), run: twoAtOnce(promotion('redis', 10, 100)) },
    { before: UPSTASH, after: synchronous(UNRENEWED), run: restartOf('redis') },
  ],
  noEviction: [againstEviction(KEY, 'volatile-lru')],
  noUpstashEviction: [againstEviction(UPSTASH, 'allkeys-random')],
  socketTimeout: [
    {
      before: edited(KEY, [SOCKET_TIMEOUT, '']),
      after: (advice) => edited(KEY, [SOCKET_TIMEOUT, copied(advice, SOCKET_TIMEOUT)]),
      run: nobodyIn(promotion('redis', 1_500)),
    },
    {
      before: BULLMQ,
      after: (advice) => edited(BULLMQ, ["host: 'redis'", `$&, ${copied(advice, SOCKET_TIMEOUT)}`]),
      run: nobodyIn(promotion('redis', 1_500)),
    },
    {
      before: edited(KEY, [SOCKET_TIMEOUT, '']),
      after: (advice) => edited(KEY, [SOCKET_TIMEOUT, copied(advice, SOCKET_TIMEOUT)]),
      // TCP sends the request again just before the restart, and then after 102 s.
      run: nobodyIn({
        workload: { startMs: [0, 100], workMs: 500, retryMs: 2_000 },
        faults: [{ kind: 'crash', node: 'redis', at: 800, forMs: 107_000, silent: true }],
      }),
    },
  ],
  upstashTimeout: [
    {
      before: UPSTASH,
      after: (advice) => edited(UPSTASH, ["'token'", `$&, ${copied(advice, /signal: .*\d\)/)}`]),
      run: nobodyIn({
        ...promotion('redis', 1_500),
        faults: [
          // Without a connection, `fetch` gives up after 10 s. So the server must die after it has accepted one.
          { kind: 'partition', groups: [['client-2'], ['redis-1']], at: 1_002, forMs: 5_000 },
          ...promotion('redis', 1_500).faults,
        ],
      }),
    },
  ],
  standby: [
    { ...byFlag(ROW), run: SQL_FAILOVER },
    { ...byFlag(TRANSACTION), run: TWO_PRIMARIES },
  ],
  standbyForDisk: [
    {
      before: ROW,
      after: synchronous(ROW),
      run: restartOf('database', true),
      replan: (plan) => parsePlan({ ...plan, ...SQL_FAILOVER.plan }),
    },
  ],
  leaveSession: [
    { before: SESSION, after: synchronous(ROW), run: SQL_FAILOVER },
    { before: XACT, after: synchronous(TRANSACTION), run: SQL_FAILOVER },
    { before: FOR_UPDATE, after: synchronous(ROW), run: SQL_FAILOVER },
  ],
  logTables: [
    {
      before: UNLOGGED,
      after: edited(UNLOGGED, ['token bigint)', 'token bigint); ALTER TABLE locks SET LOGGED']),
      run: restartOf('database'),
    },
    { before: synchronous(UNLOGGED), after: synchronous(ROW), run: SQL_FAILOVER },
  ],
  waitForCommit: [
    {
      before: withSettings(ROW, 'synchronous_commit=off'),
      after: (advice) => withSettings(ROW, advice),
      run: restartOf('database'),
    },
    {
      before: synchronous(withSettings(ROW, 'synchronous_commit=local')),
      after: (advice) => synchronous(withSettings(ROW, advice)),
      run: SQL_FAILOVER,
    },
  ],
  serverKeepalive: [withServerKeepalive(SESSION), withServerKeepalive(FOR_UPDATE)],
  poolerKeepalive: [
    {
      before: pooled(XACT),
      after: pooled(XACT),
      run: HOLDER_LOSES_POWER,
      replan(plan, advice) {
        const setting = (name: string) =>
          Number(copied(advice, new RegExp(`(?<=tcp_keep${name}=)\\d+`)))
        return withKeepalive(plan, 1_000 * (setting('idle') + setting('intvl') * setting('cnt')))
      },
    },
  ],
  clientKeepalive: [
    {
      before: SESSION,
      after: (advice) => withPoolOptions(SESSION, copied(advice, /keepAlive\w*: \w+/g)),
      run: DATABASE_LOSES_POWER,
    },
    { before: SESSION, after: withQueryTimeout(SESSION), run: DATABASE_LOSES_POWER },
  ],
  queryTimeout: [
    { before: SESSION, after: withQueryTimeout(SESSION), run: nobodyIn(promotion('sql', 1_500)) },
    { before: ROW, after: withQueryTimeout(ROW), run: nobodyIn(promotion('sql', 1_500)) },
  ],
  destroyConnection: [
    {
      before: edited(SESSION, ['() => client.release(true)', '() => client.release()']),
      after: SESSION,
      run: nobodyIn({
        faults: [
          {
            kind: 'refuse',
            node: 'database',
            error: '57014',
            at: { node: 'client-1', event: 'releasing' },
            from: 'client-1',
          },
        ],
      }),
    },
  ],
  avoidPooler: [{ before: SESSION, after: XACT }, byFlag(SESSION)],
  ownState: [
    {
      before: edited(
        KEY,
        ['const owner =', 'owner ='],
        ['({ name, owner, timer })', '({ name, timer })'],
        appended('let owner'),
      ),
      after: KEY,
    },
  ],
  connectionPerHold: [
    {
      before: known('pg-sessions#pooled'),
      after: SESSION,
      run: twoAtOnce({ workload: { workMs: 2_000, startMs: [0, 1_000], clientsPerProcess: 2 } }),
    },
  ],
}
