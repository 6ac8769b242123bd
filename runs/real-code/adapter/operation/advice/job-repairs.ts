/** The words of the advice on operations. `test/answers/operations/advice` follows each one of `JOB_REPAIRS` in real code. */

import type { Repair } from '../../../../engine/endings/endings.ts'

const FENCING = 'guides/fencing.md'

const tested = (brief: string, text: string, page?: string): Repair => ({
  brief,
  text,
  isTested: true,
  ...(page !== undefined && { page }),
})

export const JOB_REPAIRS = {
  allowUnknown: () =>
    tested(
      'recover or allow unknown jobs',
      "if the work of an 'unknown' job must be finished or undone, your code has to do that later. If not, assert a range: ok <= written && written <= ok + unknown",
    ),
  noOverlap: () =>
    tested(
      'no lock helps',
      'no two jobs overlapped, so no lock helps: let a job check what earlier ones have done. If these data are right after several jobs, correct the invariant',
    ),
  readInnerErrors: (code: string) =>
    tested(
      'check the replies of EXEC',
      `a command inside MULTI failed with ${code}, and the job went on: check each reply of EXEC for an error, and stop if there is one`,
    ),
  keepGuard: (write: string, key: string, end: string) =>
    tested(
      'keep the key',
      `the second job repeats ${write} after ${key} ${end}: to do it only once, keep the key ${end === 'has expired' ? 'for longer' : 'after a success'}, or record the result and check it first`,
    ),
  recordResult: (write: string, lock: string) =>
    tested(
      'record the result',
      `the second job repeats ${write} after ${lock} was released: to do it only once, record the result, and check it inside the lock`,
    ),

  expireClaim: (write: string, tried: string, later: string) =>
    tested(
      'let the claim expire',
      `a job stopped after ${write}, and ${later} later ${tried} finds no work: let it also take claims whose lease is over, and let the invariant wait that long`,
    ),
  removeWhenDone: (write: string) =>
    tested(
      'remove work when it is done',
      `a job stopped after ${write}, and nobody finds its work again: first claim it with a lease, remove or mark it only when it is done, and take expired claims again`,
    ),
  recoverLater: (write: string, later: string) =>
    tested(
      'recover interrupted work',
      `a job stopped after ${write}, and ${later} later its work is still unfinished: a sweeper must find it after its lease, and the invariant must wait and run it`,
    ),

  sortLocks: (one: string, other: string) =>
    tested(
      'one order of locks',
      `two jobs take ${one} and ${other} in opposite order: sort the locks before you take them`,
    ),
  sortRows: (tables: string) =>
    tested(
      'one order of rows',
      `two jobs lock rows of ${tables} in opposite order, so PostgreSQL aborts one (40P01): lock them in one order, such as by table and id`,
    ),
  sortValues: (write: string) =>
    tested(
      'sort the rows',
      `${write} locks its rows one by one, and two jobs list them in different orders: sort the rows by their key`,
    ),
  lockSorted: (table: string) =>
    tested(
      'ORDER BY … FOR UPDATE',
      `two statements lock rows of ${table} in different orders: begin the transaction with SELECT … ORDER BY the key FOR UPDATE of all its rows`,
    ),
  followForeignKeys: (write: string, tables: string, last: string) =>
    tested(
      'one order of rows',
      `a foreign key makes ${write} lock a row of ${last}: let all jobs lock ${tables} in one order, here with ${last} last`,
    ),
  writeInTurn: (table: string) =>
    tested(
      'pg_advisory_xact_lock',
      `two jobs wait for each other at the exclusion constraint of ${table}: write that table in transactions that begin with pg_advisory_xact_lock`,
    ),
  strongestFirst: (lock: string) =>
    tested(
      'the strongest lock first',
      `two jobs share ${lock}, and then each wants it alone: lock it exclusively first, even before a foreign key refers to it`,
    ),
  lockOnce: (lock: string) =>
    tested(
      'lock only once',
      `a job asks for ${lock} while it holds it: take it only once, in the outer function`,
    ),
  releaseAlways: (lock: string, ended: string) =>
    tested(
      'release in finally',
      `a job ${ended} without releasing ${lock}: release it in a \`finally\` block`,
    ),
  giveTtl: (key: string) =>
    tested(
      'a TTL for the lock',
      `${key} has no TTL, so it stays when its job is interrupted: set the TTL in the command that takes it (SET … PX 10000 NX)`,
    ),
  shareConnection: () =>
    tested(
      'one connection per job',
      'jobs hold a connection and seem to wait for a second one from the pool: send all queries of a job on the connection that it holds',
    ),
  returnConnection: () =>
    tested(
      'release each connection',
      'a job never sends its next query, so the pool seems to be empty: release each connection in a `finally` block',
    ),

  onceInRedis: (write: string) =>
    tested(
      'apply each job once',
      `${write} ran twice, because it was sent again without a reply (ioredis does so, also for MULTI): use one script that records the job's id and skips a known one`,
    ),
  onceInSql: (write: string) =>
    tested(
      'apply each job once',
      `the retry repeats ${write}, which was already committed: insert the job's id under a unique key in the same transaction, and skip a known one`,
    ),
  sendKey: (write: string) =>
    tested(
      'an idempotency key',
      `${write} was made twice: send an Idempotency-Key made from the work, such as the id of the order`,
      FENCING,
    ),
  keepKey: (write: string) =>
    tested(
      'the same idempotency key',
      `${write} was repeated with another idempotency key: make the key from the work, so that each attempt has the same`,
      FENCING,
    ),
  oneTransaction: (done: string, missing: string) =>
    tested(
      'one transaction',
      `${done} was committed without ${missing}: make both in one transaction, on the same connection`,
    ),
  oneScript: (done: string, missing: string) =>
    tested(
      'one script',
      `${done} took effect without ${missing}: make both in one Lua script that is safe to repeat`,
    ),
  finishLater: (done: string, missing: string) =>
    tested(
      'finish pending work',
      `${done} took effect without ${missing}: record the work as pending until both are done, and let a later job repeat it safely`,
    ),
  askBeforeUndo: (write: string, undo: string) =>
    tested(
      'an error may be a success',
      `${write} succeeded, but its reply was lost, and the job went on with ${undo}: treat such an error as unknown, not as failed`,
    ),
  reportError: (write: string) =>
    tested(
      'do not hide the error',
      `${write} failed, but its job returned as usual: let the error reach the caller`,
    ),
  awaitWork: (write: string) =>
    tested(
      'await the work',
      `the job returns before ${write} is done: await it, and every call that leads to it`,
    ),
  checkCount: (write: string) =>
    tested(
      'check the row count',
      `${write} changed no row, but its job went on as usual: check the row count, and throw or start again if it is 0`,
    ),

  commitFirst: (lock: string) =>
    tested(
      'commit, then release',
      `${lock} is released before COMMIT, so the next job reads old data: commit first, then release`,
    ),
  writeInside: (write: string, lock: string) =>
    tested(
      'write inside the lock',
      `${write} runs after ${lock} is released: await it before the release`,
    ),
  readInside: (data: string, lock: string) =>
    tested(
      'read inside the lock',
      `the job reads ${data} before it has ${lock}: take the lock first, then read and decide`,
    ),
  freshSnapshot: (lock: string) =>
    tested(
      'READ COMMITTED',
      `REPEATABLE READ takes its snapshot before the job has ${lock}, so it reads old data: use READ COMMITTED`,
    ),
  lockThenRead: (table: string) =>
    tested(
      'lock, then read',
      `the statement that takes the lock reads ${table} from a snapshot that is older than the lock: check in the next statement of a READ COMMITTED transaction`,
    ),
  insertOnConflict: (table: string) =>
    tested(
      'a unique index',
      `NOT EXISTS does not see a row that another job inserts at the same time: add a unique index on these columns of ${table}, and use ON CONFLICT DO NOTHING`,
    ),
  lockBeforeSubquery: (write: string, table: string) =>
    tested(
      'pg_advisory_xact_lock',
      `${write} reads ${table} while another job changes it: send it in a READ COMMITTED transaction that begins with pg_advisory_xact_lock`,
    ),
  readPrimary: (table: string) =>
    tested(
      'read from the primary',
      `the job reads ${table} from a replica that lacks a commit: read from the primary, or get its pg_current_wal_lsn() and wait for pg_last_wal_replay_lsn() to reach it`,
    ),
  waitForReplay: (mistake: string, instead: string) =>
    tested('wait for the commit', `the job ${mistake}: ${instead}`),
  countVersions: (target: string, unit: string, column: string) =>
    tested(
      'a counter as the version',
      `two writes to ${target} shared a ${unit}, so ${column} did not change: use a counter as the version, and raise it with each write`,
    ),
  randomKey: () =>
    tested(
      'a key without the time',
      'two writes made their keys from the same millisecond, so they got the same key: make it from the id of the work, or from randomUUID()',
    ),
  markRows: (table: string, unit: string, column: string) =>
    tested(
      'mark the rows',
      `two writes to ${table} shared a ${unit}, so a cursor on ${column} skips the second: mark each row as done, and read those without the mark`,
    ),
  compareExactly: (statement: string, column: string) =>
    tested(
      'a version number',
      `${statement} finds no row, because ${column} has microseconds and a Date has not: compare a version number that each write raises`,
    ),
  createRowFirst: (table: string) =>
    tested(
      'create the row first',
      `FOR UPDATE found no row of ${table}, so it locked nothing: first insert the row with ON CONFLICT DO NOTHING, then lock it`,
    ),
  beginFirst: (lock: string) =>
    tested(
      'lock in a transaction',
      `${lock} ends at once outside of a transaction: send BEGIN first, and use that connection until COMMIT`,
    ),
  outlastWork: (lock: string, ttl: string) =>
    tested(
      'a longer lease',
      `the work takes longer than the TTL of ${lock} (${ttl}): raise the TTL, or renew it until the work is done`,
    ),
  sameLock: (data: string, one: string, other: string) =>
    tested(
      'the same lock',
      `two jobs change ${data} under different locks, ${one} and ${other}: name the lock after the data that they share`,
    ),
  lockEverywhere: (write: string, lock: string) =>
    tested(
      'lock on every path',
      `one job makes ${write} without holding ${lock}: every job that writes must get that lock first, or stop`,
    ),

  decideInScript: (read: string, write: string) =>
    tested(
      'check and write in a script',
      `another job writes between ${read} and ${write}: read, decide and write in one Lua script that is safe to repeat`,
    ),
  uniqueIndex: (table: string, columns: string) =>
    tested(
      'a unique index',
      `two jobs found no row and both inserted one: add a unique index on ${table} (${columns}), a partial one if other rows may repeat`,
      FENCING,
    ),
  lockRow: (table: string) =>
    tested(
      'SELECT … FOR UPDATE',
      `two jobs read ${table} before either has written: read with SELECT … FOR UPDATE, in the same transaction as the write`,
    ),
  lockInDatabase: (table: string, write: string) =>
    tested(
      'pg_advisory_xact_lock',
      `another job changes ${table} between the read and ${write}: make both in one READ COMMITTED transaction that begins with pg_advisory_xact_lock`,
    ),
  ownConnection: (write: string, lock: string) =>
    tested(
      'write in that transaction',
      `${write} is outside of the transaction that has ${lock}, so it goes on when that lock is lost: read and write in that transaction`,
    ),
  checkVersion: (write: string) =>
    tested(
      'a token or a version',
      `${write} relies on an outdated read: let it check and raise a version or fencing token, and throw if no row matches`,
      FENCING,
    ),
  tokenWithRead: (table: string, column: string) =>
    tested(
      'take the token with the read',
      `the old holder can still write after the new one has read: take the token with the read (UPDATE ${table} SET ${column} = … RETURNING *)`,
      FENCING,
    ),
  refuseOlder: (write: string, receiver: string) =>
    tested(
      'refuse older writes',
      `a late ${write} overwrites a newer one: send the version of the data with it, and let ${receiver} refuse an older one`,
      FENCING,
    ),
  compareVersion: (write: string, host: string) =>
    tested(
      'refuse older writes',
      `a late ${write} succeeds after a newer one: it seems to have a version, so make sure that ${host} refuses an older one`,
      FENCING,
    ),
  acceptOverlap: (host: string, ending: string) =>
    tested(
      'accept it',
      `no lease can stop a job that already uses ${host}: let ${host} enforce the limit itself, or accept it with locksim.accepts: ['${ending}']`,
    ),
} as const satisfies Readonly<Record<string, (...names: string[]) => Repair>>

/** Both readings of a failure that other outcomes of the jobs would remove. */
export const eitherOrUnknown = (repair: Repair): Repair => ({
  ...repair,
  text: `${repair.text}. But if these data are right after a job with the outcome 'unknown', the invariant must allow for it`,
})

const general = (brief: string, rule: string): Repair => ({
  brief,
  text: `the requests show no known defect. In general, ${rule}`,
  isOnlyRule: true,
})

/** For a run that shows none of these. */
export const GENERAL_REPAIRS = {
  stuck: general(
    'let every wait end',
    'each lock, claim and connection must be freed on every path, and expire if its job dies',
  ),
  race: general(
    'read and write in one step',
    'no other job may change the data between a read and the write that relies on it',
  ),
  interrupted: general(
    'make the job repeatable',
    'the data must be right if a job stops after any request, or sends one twice',
  ),
  lockLost: {
    ...general(
      'let the store check',
      'a job can lose its lock at any time, so the store must refuse each outdated write',
    ),
    page: FENCING,
  },
} as const
