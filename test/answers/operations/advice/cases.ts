/** For each piece of advice on operations: code that gets it in a run, and the same code after following it. */

import type { AnyFaultPlan } from '#sim'
import { busyScene, jobScene } from '../../../../runs/plans/systematic/operation/job-scenes.ts'
import type { ScenarioPlan } from '../../../../runs/engine/plan/plan.ts'
import type { JOB_REPAIRS } from '../../../../runs/real-code/adapter/operation/advice/job-repairs.ts'
import { pauseAt } from '../../../../runs/engine/workloads/operation/job-troubles.ts'

/** Modules are named by their path from `test/answers/operations`, without the extension. */
export interface AdvisedRun {
  readonly before: string
  readonly scene: ScenarioPlan
  /** A part of the advice, with the names that the code uses. */
  readonly says: string
}

const own = (name: string) => ({ before: `advice/${name}`, after: `advice/${name}Fixed` })
const inPostgres = (name: string) => ({
  before: `postgres/${name}`,
  after: `postgres/${name}Fixed`,
})
const app = (name: string, before: string, after: string) => ({
  before: `apps/${name}#${before}`,
  after: `apps/${name}#${after}`,
})

const client = 'client-1'
const at = (nth: number) => ({ node: client, event: 'job-asks', nth }) as const
const scene = (rivalsMs: readonly number[], ...faults: AnyFaultPlan[]) =>
  jobScene(1, rivalsMs, { faults })

const TOGETHER = scene([0])
const raceAt = (nth: number) => scene([50], pauseAt({ client, nth, forMs: 200 }))
const lateAt = (nth: number, rivalsMs = [6_900], ...more: AnyFaultPlan[]) =>
  scene(rivalsMs, pauseAt({ client, nth, forMs: 7_000 }), ...more)
const stallAt = (nth: number, after: 'snapshot' | 'lock', rivalsMs = [50]) =>
  scene(rivalsMs, { kind: 'stall', node: 'database', from: client, at: at(nth), after, byMs: 200 })
const crashAt = (nth: number, ...rivalsMs: number[]) =>
  scene(rivalsMs, { kind: 'crash', node: client, at: at(nth) })
const lagOf = (node: string) => scene([], { kind: 'lag', node, at: at(1), forMs: 200 })
const FAST = { ...busyScene(0, [], 2), network: { latencyMs: { minMs: 0.125, maxMs: 0.125 } } }
const lostAt = (nth: number, from: string, to = client) =>
  scene([], { kind: 'message', action: 'lose', from, to, at: at(nth) })

export const CASES: Readonly<
  Record<keyof typeof JOB_REPAIRS, AdvisedRun & { readonly after: string }>
> = {
  allowUnknown: {
    ...own('writes#allowUnknown'),
    scene: lostAt(1, 'database'),
    says: 'ok + unknown',
  },
  noOverlap: { ...own('writes#noOverlap'), scene: jobScene(2, []), says: 'no lock helps' },
  readInnerErrors: {
    ...own('recovery#readInnerErrors'),
    scene: jobScene(2, []),
    says: 'inside MULTI failed with WRONGTYPE',
  },
  keepGuard: {
    ...own('recovery#keepGuard'),
    scene: jobScene(2, []),
    says: 'repeats INSERT INTO orders after remind was deleted',
  },
  recordResult: {
    ...own('recovery#recordResult'),
    scene: jobScene(2, []),
    says: 'after advisory lock 7 was released',
  },
  expireClaim: {
    ...own('recovery#expireClaim'),
    scene: lostAt(1, 'database'),
    says: '61 minutes later UPDATE parcels finds no work',
  },
  removeWhenDone: {
    ...own('recovery#removeWhenDone'),
    scene: crashAt(2),
    says: 'stopped after RPOP todo',
  },
  recoverLater: {
    ...own('recovery#recoverLater'),
    scene: crashAt(2),
    says: 'stopped after INSERT INTO orders',
  },
  sortLocks: {
    ...app('transfer', 'faulty', 'repaired'),
    scene: TOGETHER,
    says: 'lock:a and lock:b in opposite order',
  },
  sortValues: {
    ...inPostgres('deadlocks#bulk'),
    scene: stallAt(1, 'lock'),
    says: 'INSERT INTO sold locks its rows one by one',
  },
  lockSorted: {
    ...inPostgres('deadlocks#joined'),
    scene: stallAt(2, 'lock'),
    says: 'rows of sold in different orders',
  },
  followForeignKeys: {
    ...inPostgres('deadlocks#keyOrder'),
    scene: TOGETHER,
    says: 'INSERT INTO files lock a row of tickets',
  },
  writeInTurn: {
    ...inPostgres('deadlocks#overlapping'),
    scene: TOGETHER,
    says: 'at the exclusion constraint of stays',
  },
  strongestFirst: {
    ...inPostgres('deadlocks#upgrade'),
    scene: TOGETHER,
    says: 'share the row (id)=(1) of runs',
  },
  lockThenRead: {
    ...inPostgres('statements#seat'),
    scene: stallAt(2, 'snapshot'),
    says: 'reads tickets from a snapshot',
  },
  insertOnConflict: {
    ...inPostgres('statements#unlogged'),
    scene: stallAt(1, 'snapshot'),
    says: 'these columns of seen',
  },
  lockBeforeSubquery: {
    ...inPostgres('statements#quota'),
    scene: stallAt(1, 'snapshot', [50, 100]),
    says: 'INSERT INTO guests reads guests',
  },
  compareExactly: {
    ...inPostgres('statements#stamp'),
    scene: jobScene(2, []),
    says: 'updated_at has microseconds',
  },
  readPrimary: {
    ...inPostgres('replica#stale'),
    scene: scene([50], { kind: 'lag', node: 'database-2', at: at(1), forMs: 200 }),
    says: 'reads accounts from a replica',
  },
  waitForReplay: {
    before: 'postgres/lag#tooEarly',
    after: 'postgres/lag#caughtUp',
    scene: lagOf('database-2'),
    says: 'gets the LSN before INSERT INTO orders is committed',
  },
  countVersions: {
    ...inPostgres('times#millis'),
    scene: FAST,
    says: 'to pages shared a millisecond, so stamp did not change',
  },
  randomKey: { ...inPostgres('times#key'), scene: TOGETHER, says: 'the same millisecond' },
  markRows: { ...inPostgres('times#cursor'), scene: FAST, says: 'to events shared a millisecond' },
  createRowFirst: {
    ...inPostgres('statements#missingRow'),
    scene: TOGETHER,
    says: 'no row of visits',
  },
  lockOnce: {
    ...own('locks#lockOnce'),
    scene: jobScene(2, []),
    says: 'lock:stock while it holds it',
  },
  releaseAlways: {
    ...own('locks#releaseAlways'),
    scene: jobScene(3, []),
    says: 'threw without releasing lock:stock',
  },
  giveTtl: { ...own('locks#giveTtl'), scene: crashAt(2, 1_000_000), says: 'lock:stock has no TTL' },
  shareConnection: {
    ...own('locks#shareConnection'),
    scene: { ...TOGETHER, workload: { ...TOGETHER.workload, clientsPerProcess: 2 } },
    says: 'wait for a second one',
  },
  returnConnection: {
    ...own('locks#returnConnection'),
    scene: jobScene(3, []),
    says: 'release each connection',
  },
  onceInRedis: {
    ...app('transfer', 'half', 'repaired'),
    scene: lostAt(3, 'redis'),
    says: 'a ran twice',
  },
  onceInSql: {
    ...own('writes#onceInSql'),
    scene: lostAt(3, 'database'),
    says: 'retry repeats UPDATE stock',
  },
  sendKey: {
    ...app('charge', 'faulty', 'repaired'),
    scene: crashAt(4, 6_000),
    says: 'POST payments/charges was made twice',
  },
  keepKey: { ...own('writes#keepKey'), scene: lostAt(1, 'store'), says: 'another idempotency key' },
  oneTransaction: {
    ...own('writes#oneTransaction'),
    scene: crashAt(2),
    says: 'INSERT INTO orders was committed without UPDATE stock',
  },
  oneScript: {
    ...own('writes#oneScript'),
    scene: crashAt(2),
    says: 'SADD orders took effect without INCR',
  },
  finishLater: {
    ...own('writes#finishLater'),
    scene: crashAt(2),
    says: 'without POST payments/charges',
  },
  askBeforeUndo: {
    ...own('writes#askBeforeUndo'),
    scene: lostAt(2, 'store'),
    says: 'went on with DELETE FROM orders',
  },
  reportError: {
    ...own('writes#reportError'),
    scene: lostAt(1, client, 'database'),
    says: 'UPDATE stock failed',
  },
  awaitWork: { ...own('locks#awaitWork'), scene: raceAt(4), says: 'returns before UPDATE stock' },
  checkCount: { ...own('writes#checkCount'), scene: TOGETHER, says: 'UPDATE stock changed no row' },
  commitFirst: {
    ...app('late-commit', 'faulty', 'repaired'),
    scene: raceAt(6),
    says: 'advisory lock 7 is released before COMMIT',
  },
  writeInside: {
    ...own('locks#writeInside'),
    scene: raceAt(4),
    says: 'UPDATE stock runs after lock:stock',
  },
  readInside: {
    ...app('signup', 'faulty', 'half'),
    scene: TOGETHER,
    says: 'reads users before it has lock:ann',
  },
  freshSnapshot: {
    ...own('locks#freshSnapshot'),
    scene: TOGETHER,
    says: 'snapshot before the job has advisory lock 7',
  },
  beginFirst: {
    ...own('locks#beginFirst'),
    scene: TOGETHER,
    says: 'FOR UPDATE on stock ends at once',
  },
  outlastWork: {
    ...own('locks#outlastWork'),
    scene: TOGETHER,
    says: 'TTL of lock:stock (1,000 ms)',
  },
  sameLock: { ...own('locks#sameLock'), scene: raceAt(3), says: 'lock:order:1 and lock:order:2' },
  lockEverywhere: {
    ...own('locks#lockEverywhere'),
    scene: raceAt(3),
    says: 'without holding lock:stock',
  },
  decideInScript: {
    ...app('semaphore', 'faulty', 'half'),
    scene: scene([0, 0]),
    says: 'between ZCARD slots and ZADD slots',
  },
  uniqueIndex: {
    ...app('signup', 'half', 'repaired'),
    scene: lateAt(3),
    says: 'unique index on users (name)',
  },
  lockRow: { ...own('locks#lockRow'), scene: TOGETHER, says: 'two jobs read stock' },
  lockInDatabase: {
    ...own('locks#lockInDatabase'),
    scene: scene([0, 0]),
    says: 'between the read and INSERT INTO orders',
  },
  checkVersion: {
    ...app('balance', 'faulty', 'repaired'),
    scene: lateAt(3),
    says: 'UPDATE account relies on an outdated read',
  },
  tokenWithRead: {
    ...app('balance', 'half', 'repaired'),
    scene: lateAt(4, [6_900], pauseAt({ client: 'client-2', nth: 4, forMs: 500 })),
    says: 'take the token with the read (UPDATE account SET token',
  },
  refuseOlder: { ...own('writes#refuseOlder'), scene: lateAt(3), says: 'a late PUT search/stock' },
  compareVersion: {
    ...own('writes#compareVersion'),
    scene: lateAt(3),
    says: 'make sure that search refuses',
  },
  sortRows: { ...own('locks#sortRows'), scene: TOGETHER, says: 'rows of orders in opposite order' },
  ownConnection: {
    ...own('locks#ownConnection'),
    scene: scene([70], pauseAt({ client, nth: 4, forMs: 200 }), {
      kind: 'crash',
      node: 'database',
      at: at(4),
      forMs: 1,
    }),
    says: 'INSERT INTO orders is outside of the transaction that has advisory lock 7',
  },
  acceptOverlap: {
    ...app('semaphore', 'half', 'repaired'),
    scene: lateAt(3, [6_000, 6_000]),
    says: "renderer enforce the limit itself, or accept it with locksim.accepts: ['late']",
  },
}

/** Code that only looks like one of these cases. */
export const LOOKALIKES: Readonly<Record<string, AdvisedRun>> = {
  'only a weaker invariant if the code may have to recover the work': {
    before: 'advice/recovery#undecided',
    scene: lostAt(1, 'database'),
    says: 'claims whose lease is over, and let the invariant wait that long. But if',
  },
  'a lease for a row that is marked as done before the work': {
    before: 'advice/recovery#marksFirst',
    scene: crashAt(2),
    says: 'mark it only when it is done',
  },
  'a shorter lease if the recovery has repeated a request': {
    before: 'advice/recovery#relaysTwice',
    scene: crashAt(3),
    says: 'POST payments/charges was made twice',
  },
  'a second read if the locked row is only the newest one': {
    before: 'postgres/public/money-credits',
    scene: stallAt(1, 'snapshot'),
    says: 'pg_advisory_xact_lock',
  },
  'the row count of a statement whose WITH has written': {
    before: 'postgres/public/queue-steps',
    scene: stallAt(1, 'snapshot', [50, 100]),
    says: 'pg_advisory_xact_lock',
  },
  'a later LSN to a job that waits for another replica than it reads': {
    before: 'postgres/lag#wrongReplica',
    scene: lagOf('database-3'),
    says: 'waits for database-2, but reads orders from database-3',
  },
  'a later LSN to a job that waits only until its commit is received': {
    before: 'postgres/lag#onlyReceived',
    scene: scene([], { kind: 'lag', node: 'database-2', at: at(1), forMs: 200, receives: true }),
    says: 'wait for pg_last_wal_replay_lsn()',
  },
  'a unique index for periods that overlap': {
    before: 'advice/locks#booksPeriod',
    scene: TOGETHER,
    says: 'pg_advisory_xact_lock',
  },
  'a version to a write that checks one': {
    before: 'advice/locks#unraisedVersion',
    scene: lateAt(3),
    says: 'no known defect',
  },
  'an idempotency key to a job that sends the same one': {
    before: 'advice/writes#hasKey',
    scene: lostAt(1, 'store'),
    says: 'no known defect',
  },
  'a read inside the lock to a job that reads there again': {
    before: 'advice/locks#checksTwice',
    scene: raceAt(5),
    says: 'await it before the release',
  },
  'one lock to jobs that cache under different keys': {
    before: 'advice/locks#caches',
    scene: TOGETHER,
    says: 'FOR UPDATE',
  },
}
