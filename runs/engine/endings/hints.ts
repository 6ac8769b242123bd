/** The edits that repair a broken rule. `test/answers/advice` applies each one of `HINTS` to real code. */

export const HINTS = {
  errorIsRefusal: 'count an error, a timeout or a late answer as a refusal',
  waitUntilReady: 'while the connection is not ready, wait for it or refuse the lock',
  passErrorOn: 'pass an error of the work on, or take the lock again',
  heedRefusal: 'begin the work only after a reply which says that the lock was taken',
  needMajority:
    'proceed only if a majority of all servers granted the lock; an error or a refusal is not a grant',
  newValue: 'make a new random owner value in each acquire',
  compareNewValue: 'make a new random owner value in each acquire, and put it into the condition',
  keepValue: 'keep the owner value with its acquisition, not in a shared variable or map',
  correctComparison: 'correct its condition: it may act only if the stored owner is its own',
  checkInStatement: 'check and write in one step: repeat the condition in the WHERE of the write',
  checkInScript: 'check and write in one step: put both into one script',
  uniqueName:
    'let the INSERT decide: give the name of the lock a unique index, and count a conflict as a refusal',
  takeOnlyFree: 'write only if the lock is free or has expired (SET with NX, or a WHERE)',
  clientOptions: (form: string) => `pass the options in the form that ${form}` as const,
  keepAtStart:
    'delete no locks when a process starts, because other processes may hold them; let the lock of a dead process expire instead',
  removeOnlyOwn: 'after a failed attempt, remove the lock only if it has your own owner value',
  expireOnlyOwn:
    'set the expiry only when the lock is taken, in the same step (SET with NX and PX)',
  renewalUnit: (unit: string) =>
    `correct the unit of the renewal: the server reads its number as ${unit}` as const,
  oneLease: 'let each renewal set the expiry to one lease from now',
  passConnection: 'pass the connection that has the lock on to the inner call',
  takeExpired: 'let acquire take over a row whose stored expiry has passed',
  sameKey: 'release the key that acquire has taken',
  keepTransaction: 'the lock ends with its transaction, so commit only after the work',
  alwaysReturnConnection:
    'give the connection back to its pool on every path, also after a refusal or an error',
  oneOrder: 'take the locks in one order, for example sorted by name',
  compareAndDelete: 'compare the owner and delete in one step',
  compareAndRenew: 'compare the owner and renew in one step',
  expire: 'let the lock expire, or tie it to a session',
  expireAtOnce: 'let the lock expire, by the same request that takes it',
  renewInTime: 'renew before the lease ends',
  renewAgain: 'each renewal must be followed by another before the lease ends',
  renewEveryHold: 'renew the lease in every hold, before it ends',
  renewAfterError: 'go on after a renewal that failed or got no answer',
  renewSooner: 'leave time for a second try: renew after a third of the lease or sooner',
  catchInTask:
    'catch the error inside that task; if a renewal fails, try again, and tell the holder when the lock may be lost',
  reportInsteadOfThrow:
    'do not throw there: tell the holder by a callback such as `lost`, or by an AbortSignal',
  renewalConnection:
    'give the renewal a pool of its own, so that the work cannot use up its connections',
  reachRenewal:
    'check each condition between the timer and its request, and let the renewal wait for no mutex, queue or connection that is taken during the work',
  moveExpiry:
    'a renewal must move the expiry of the lock: compare its key, its value and its condition with what acquire stores',
  longerRenewal: 'a renewal must set a lease that lasts until the next one',
  stopRenewal: 'stop the renewal, even if the release fails',
  stopTimer: 'stop that timer on every path, in a `finally` that covers all that follows its start',
  closeConnection:
    'close that connection on every path, or take it from one pool that all calls share',
  repeatRelease: 'repeat the release until it is answered',
  stopRetries:
    'when acquire gives up, stop its retries, leave any queue, and release a grant that comes late',
  undoAttempt: 'release what a failed attempt may have got',
  reloadScript: 'after NOSCRIPT, load the script again or send it with EVAL',
  reloadLibrary: 'after "Function not found", load the library again',
  awaitWork: 'await the work before the release (`return await work()`)',
  abortWork: 'keep the lock until the work has ended, or stop the work with an AbortSignal',
  releaseLast: 'on SIGTERM, let the work end before you release the lock',
  closeLast: 'on SIGTERM, let the work end before you close the session',
  heartbeatLast: 'on SIGTERM, stop the heartbeat last, and keep its connection open',
  earlierValidity: 'count the lease from before the request',
  unlockAsOften: 'unlock as often as you have locked',
  unlockThere: 'unlock on the connection that has the lock, with the same key and mode',
  rollBackFirst:
    'roll back the failed transaction first; pg_advisory_xact_lock then needs no unlock',
  rollBack: 'roll back if the work throws',
  returnConnection:
    'after failed work, give back all that the call has taken, such as its connection',
  commitFirst: 'await the commit inside the lock, or use pg_advisory_xact_lock',
  freshSnapshot:
    'use READ COMMITTED, or take the lock before the transaction begins; with SERIALIZABLE, repeat the transaction after 40001',
  ownPool: 'work on the connection that has the lock, or give the lock a pool of its own',
  boundWait: 'wait for at most one lease, and then ask again',
  waitUnit: (unit: string) =>
    `wait for at most one lease, and check the unit: the number is read as ${unit}` as const,
  replaceClient: 'put a timeout around the call, and replace the client when it expires or fails',
  settleAfterError:
    'after an error, leave nothing that later calls wait for: pass on a local queue in `finally`, and replace a client whose connection has closed',
  reconnect: 'let the client reconnect without a limit, or replace it after an error',
  putJobBack: 'put back a queue job whose worker is gone',
  keepAfterWork:
    'keep the lock after the work until all clients have asked, or lock a key that names the due time and leave it there',
  compareDueTime: 'compare and write the last due time in one step',
  takeDueTimeOnce:
    'compute the due time once; then check and take it in one step, against a record that outlasts the work and the next due time',
  expireBeforeDue:
    'let the lock expire well before the next due time, and renew it during longer work',
  refuseCleanly:
    'let a client that is refused leave nothing that stops another one, or ask again until the work is done',
  refuseSomebody: 'it refuses nobody, even if clients ask one after the other',
  raiseLimit: 'check its limit, and the number in `permits`',
  countAndTake: 'count the holders and take the permit in one step',
  lowerLimit: (admits: number) =>
    `it admits ${admits} clients that ask one after the other, so check its limit` as const,
  ownEntry: 'give each acquire an entry of its own, and let a release remove only that entry',
  ownDeadline: 'give each permit an entry with its own deadline, and stop counting it after that',
  reportLoss: (by: string) => `report the loss by ${by}` as const,
  releaseInFinally: 'release the lock in `finally`',
  stopInFinally: 'release the lock, and stop its renewal, in `finally`',
  redisClock: 'use a TTL (PX), or read TIME in the script',
  countInScript: 'send INCR in the same script as SET NX PX',
  postgresClock: 'compute and compare the expiry with now() in SQL',
  commitToken:
    'a crash can undo a number that is not committed, even from nextval(); count the token up in a row, and commit before the work: with a lease in that row, or under pg_advisory_lock on the same direct connection',
  noSequenceCache:
    'each session reserves numbers of its own from a sequence with a cache, so give it CACHE 1',
  waitForCommit: 'set synchronous_commit=on for the transactions of the lock',
  avoidPooler:
    'a pooler in transaction mode (PgBouncer) gives one session to several clients, so use a direct connection, or pg_advisory_xact_lock between BEGIN and COMMIT',
  closeAfterError:
    'after an error or a timeout, stop retrying and close that connection (in pg: client.release(true))',
  noIdleTimeout:
    'keep its connection out of the pool until the release; set idle_session_timeout=0 and idle_in_transaction_session_timeout=0 on it, or send SELECT 1 as a heartbeat; remove any transaction_timeout',
} as const

/** No test applies these to real code. Most are for a driver that repeats requests, or for other servers. */
export const UNTESTED_HINTS = {
  unlockOnce:
    'send each unlock only once, because it releases whatever the connection has by then; after an error, close the connection',
  newOuterValue:
    'make a new random owner value whenever a client acquires a lock that it does not hold yet; an inner acquire must keep that value, or it waits for itself',
  otherOwner:
    'if its API lets you, as Redisson’s lockAsync(id) does, give each acquisition its own owner, which gives up re-entry; otherwise use a new client instance after a release that got no answer',
  checkInRequest: 'check and write in one step: make the write conditional on what was read',
  listenFirst:
    'begin to listen before the check, or from its revision, or check again once you listen',
  onlyEarlier: 'wait only for entries that came before your own',
  repeatAfterError: 'do not count that error as done: send the request again',
  keepDaemon: 'let the background process go on after a request that failed',
  compareSwapped: 'take the lock only if GETSET returns the value that GET has returned',
  tokenWithLock: 'give each grant a higher token, in the step that takes the lock',
  serverClock: 'let the server compute and compare the expiry, by its own clock',
  serveInOrder: 'serve waiting clients in the order in which they have asked',
  catchInPackage:
    'that task belongs to a package: give it a callback for errors or for a lost lock if it takes one; otherwise the package itself needs a catch there',
  keepConnection: 'keep the connection that has the lock open, and in use',
} as const

type TextOf<Entry> = Entry extends (detail: never) => infer Text ? Text : Entry

/** A rule can give no other hint, so none is left out of the tests. */
export type Hint =
  | TextOf<(typeof HINTS)[keyof typeof HINTS]>
  | (typeof UNTESTED_HINTS)[keyof typeof UNTESTED_HINTS]
