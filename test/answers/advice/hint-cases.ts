/** For each hint on a defect, a lock that gets it, and that lock after the edit. */

import type { HINTS } from '../../../runs/engine/endings/hints.ts'
import {
  appended,
  COUNT_UP,
  edited,
  examined,
  FENCED_KEY,
  GRANTED,
  KEY,
  known,
  LOCK,
  LONG_WORK,
  nobodyIn,
  own,
  pooled,
  restartOf,
  ROW,
  SESSION,
  SET,
  TIMER,
  TRANSACTION,
  twoAtOnce,
  UNRENEWED,
  UPSTASH,
  withPoolOptions,
  withSettings,
  withToken,
  XACT,
} from './versions.ts'
import type { AdviceCase, CasesOf, Edit, Version } from './versions.ts'

/** These edits put a mistake into a lock, and the hint says to undo them. */
const undoing = (after: Version, ...mistake: readonly Edit[]): AdviceCase => ({
  before: edited(after, ...mistake),
  after,
})

const applying = (before: Version, ...repair: readonly Edit[]): AdviceCase => ({
  before,
  after: edited(before, ...repair),
})

const wrapper = (name: string, repaired = 'withSignal'): AdviceCase => ({
  before: examined(`wrappers#${name}`),
  after: examined(`wrappers#${repaired}`),
})

const transaction = (name: string, repaired: string): AdviceCase => ({
  before: examined(`transactions#${name}`),
  after: examined(`transactions#${repaired}`),
})

const semaphore = (name: string): AdviceCase => ({
  before: known(`semaphores#${name}`),
  after: known('semaphores#sorted'),
})

const published = (name: string): AdviceCase => ({
  before: examined(`${name}#published`),
  after: examined(`${name}#repaired`),
})

const mutated = (name: string): Version => ({
  module: `answers/lock-mutants/locks/${name}.sim.mjs`,
})

const RELEASE = 'await redis.eval(RELEASE, 1, name, owner)'
const SLEEP = appended("import { setTimeout as sleep } from 'node:timers/promises'")

const WRAPPED = edited(
  UNRENEWED,
  [/export /g, ''],
  appended(`export const withLock = async (name, work) => {
    const held = await acquire(name)
    if (held) try { return await work() } finally { await release(held) }
  }`),
)

const WITH_VALIDITY = edited(
  UNRENEWED,
  ['const got', 'const askedAt = Date.now(); $&'],
  ['got }', 'until: askedAt + 10_000 }'],
  appended('export const validUntil = (held) => held.until'),
)

const BY_FUNCTION = edited(
  UNRENEWED,
  [SET, 'take().catch(() => load().then(take))'],
  ['const got', "const take = () => redis.fcall('take', 1, name, owner); $&"],
  appended(`const load = () => redis.function('LOAD', 'REPLACE', \`#!lua name=locks
    redis.register_function('take', function(keys, args) return redis.call('set', keys[1], args[1], 'PX', 10000, 'NX') end)\`)
    load().catch(() => {})`),
)

/** A timeout of the socket would end the wait, too. */
const POPS = edited(own('waits#pops'), [', { socketTimeout: 15_000 }', ''])

const REPORTS_LOSS = edited(
  KEY,
  ['async (name)', 'async (name, lost)'],
  ['.catch(() => {})', '.then((isOwn) => { if (!isOwn) lost() }, () => {})'],
)

const ENDLESS = edited(UNRENEWED, ["'PX', 10_000, ", ''])
const IDLE = withSettings(SESSION, 'idle_session_timeout=10s')
const DRAINS = known('sigterm#drains')
const PER_MINUTE = known('cron#perMinute')
const LATER_MINUTE = known('cron-late#laterMinute')
const KEPT = edited(known('cron#ordinary'), [/release: .*/, ''])
const FENCED_ROW: Version = { ...ROW, fencing: 'all' }

export const HINT_CASES: CasesOf<keyof typeof HINTS> = {
  errorIsRefusal: [wrapper('goesOnWhenFull')],
  waitUntilReady: [
    undoing(
      edited(
        KEY,
        ['const got', "if (redis.status !== 'ready') return false; $&"],
        ['clearInterval', 'if (!owner) return; $&'],
      ),
      ["'ready') return false", "'ready') return {}"],
    ),
  ],
  passErrorOn: [wrapper('fallsBack'), wrapper('fallsBack', 'repeatsOutside')],
  heedRefusal: [undoing(UNRENEWED, ['if (!got)', 'if (got === false)'])],
  needMajority: [undoing(mutated('redis-quorum'), ['>= 2', '>= 1'])],
  newValue: [
    undoing(KEY, ['crypto.randomUUID()', "'worker'"]),
    undoing(mutated('postgres-fenced'), ['randomUUID()', "'app'"]),
  ],
  compareNewValue: [
    applying(
      examined('generation'),
      ['generation int', 'generation text'],
      ['($1, 1, ', '($1, $2, '],
      ['l.generation + 1', 'excluded.generation'],
      ['[name],', '[name, crypto.randomUUID()],'],
    ),
  ],
  keepValue: [
    undoing(
      UNRENEWED,
      ['const renew', 'latest = owner; $&'],
      [RELEASE, RELEASE.replace('owner', 'latest')],
      appended('let latest'),
    ),
  ],
  correctComparison: [undoing(UNRENEWED, ['~= ARGV[1]', '== false'])],
  checkInStatement: [
    applying(examined('stale-then-delete'), [
      "'DELETE FROM locks WHERE name = $1'",
      "`DELETE FROM locks WHERE name = $$1 AND locked_at < now() - interval '10 seconds'`",
    ]),
  ],
  checkInScript: [
    {
      before: edited(UNRENEWED, [
        SET,
        "redis.exists(name) === 0 && await redis.set(name, owner, 'PX', 10_000)",
      ]),
      after: edited(UNRENEWED, [
        SET,
        "redis.eval(`return redis.call('exists', KEYS[1]) == 0 and redis.call('set', KEYS[1], ARGV[1], 'PX', 10000)`, 1, name, owner)",
      ]),
    },
  ],
  uniqueName: [
    undoing(
      edited(
        examined('stale-then-delete'),
        ['SELECT 1', 'DELETE'],
        [
          /if \(stale.rowCount\).*/,
          "if ((await pool.query('SELECT 1 FROM locks WHERE name = $$1', [name])).rowCount) return false",
        ],
      ),
      [' PRIMARY KEY', ''],
    ),
  ],
  takeOnlyFree: [undoing(UNRENEWED, [", 'NX'", ''])],
  clientOptions: [
    {
      ...applying(examined('options-ignored'), ["'PX', 10_000, 'NX'", '{ NX: true, PX: 10_000 }']),
      run: twoAtOnce({}),
    },
    { ...undoing(UPSTASH, ['px: 10_000, nx', 'PX: 10_000, NX']), run: twoAtOnce({}) },
  ],
  keepAtStart: [
    {
      ...undoing(
        UNRENEWED,
        ['const got', 'await (cleaned ??= redis.del(name)); $&'],
        appended('let cleaned'),
      ),
      run: twoAtOnce({}),
    },
  ],
  removeOnlyOwn: [undoing(UNRENEWED, ['return false', 'return void (await redis.del(name))'])],
  expireOnlyOwn: [
    undoing(UNRENEWED, [
      SET,
      'redis.multi().setnx(name, owner).pexpire(name, 10_000).exec().then(([[, isSet]]) => isSet)',
    ]),
  ],
  renewalUnit: [undoing(KEY, ['10000)', '10)']), undoing(KEY, ["'pexpire'", "'expire'"])],
  oneLease: [undoing(KEY, ["'pexpire', KEYS[1], 10000", "'persist', KEYS[1]"])],
  oneOrder: [applying(examined('two-keys-any-order'), ["transfer('b', 'a'", "transfer('a', 'b'"])],
  passConnection: [transaction('locksAgain', 'callers')],
  takeExpired: [undoing(mutated('postgres-fenced'), ['OR until < now()', ''])],
  sameKey: [undoing(UNRENEWED, ['RELEASE, 1, name', "RELEASE, 1, 'lock:' + name"])],
  keepTransaction: [undoing(XACT, ['return client', "await client.query('COMMIT'); $&"])],
  alwaysReturnConnection: [undoing(mutated('postgres-advisory'), ['client.release()\n', '\n'])],
  compareAndDelete: [
    undoing(KEY, [RELEASE, 'await redis.del(name)']),
    { before: known('pg-rows#deletesAny'), after: known('pg-rows#lease') },
  ],
  compareAndRenew: [
    undoing(KEY, ['redis.eval(RENEW, 1, name, owner)', 'redis.pexpire(name, 10_000)']),
  ],
  expire: [{ before: ENDLESS, after: UNRENEWED }],
  expireAtOnce: [
    undoing(KEY, [SET, 'redis.setnx(name, owner) && await redis.pexpire(name, 10_000)']),
  ],
  renewInTime: [undoing(KEY, ['2_000', '11_000'])],
  renewAgain: [undoing(KEY, [TIMER, 'setTimeout(renew, 6_000)'])],
  renewEveryHold: [
    undoing(
      KEY,
      [TIMER, 'heartbeat ??= $&'],
      appended('let heartbeat'),
      appended('export const locksim = { sharesProcess: false }'),
    ),
  ],
  renewAfterError: [undoing(KEY, ['.catch(() => {})', '.catch(() => clearInterval(timer))'])],
  renewSooner: [
    undoing(edited(KEY, ['socketTimeout', 'maxRetriesPerRequest: 0, $&']), ['2_000', '5_000']),
  ],
  reachRenewal: [undoing(KEY, ['void redis.eval(RENEW', 'got === true && $&'])],
  renewalConnection: [undoing(own('renewed-row'), ['renewals.query', 'pool.query'])],
  catchInTask: [undoing(KEY, ['.catch(() => {})', ''])],
  reportInsteadOfThrow: [undoing(REPORTS_LOSS, ['lost()', "throw new Error('lost')"])],
  moveExpiry: [undoing(KEY, ['10000)', "10000, 'LT')"])],
  longerRenewal: [undoing(KEY, ['10000)', '1000)'])],
  stopRenewal: [undoing(KEY, ['clearInterval(timer)', ''], [RELEASE, '$&; clearInterval(timer)'])],
  repeatRelease: [
    {
      ...applying(
        edited(UNRENEWED, ['10_000', '600_000']),
        [RELEASE, 'while ($&.then(() => false, () => true)) await sleep(1_000)'],
        SLEEP,
      ),
      run: nobodyIn({
        faults: [{ kind: 'refuse', node: 'redis', error: 'LOADING', at: 1_500, forMs: 2_000 }],
      }),
    },
  ],
  stopRetries: [
    applying(
      examined('race-timeout'),
      ['take = async (name, lost)', 'take = async (name, lost, call)'],
      [
        'await sleep(500)',
        '{ $&; if (call.isOver) return }\n if (call.isOver) return void (await release({ name, owner }))',
      ],
      [
        /Promise.race.*/,
        '{ const call = {}; return Promise.race([take(name, lost, call), sleep(5_000).then(() => void (call.isOver = true))]) }',
      ],
    ),
  ],
  undoAttempt: [
    undoing(
      edited(UNRENEWED, [
        'const renew',
        "if (await redis.set('cool-down', 1, 'PX', 3_000, 'NX') === null) return void (await release({ name, owner })); $&",
      ]),
      ['void (await release({ name, owner }))', 'false'],
    ),
  ],
  reloadScript: [published('noscript')],
  reloadLibrary: [undoing(BY_FUNCTION, ['.catch(() => load().then(take))', ''])],
  awaitWork: [undoing(WRAPPED, ['return await work()', 'return work()'])],
  abortWork: [wrapper('timesOut', 'abortsInTime'), wrapper('timesOut')],
  releaseInFinally: [
    undoing(WRAPPED, ['try { return await work() } finally {', '{ await work();']),
  ],
  stopInFinally: [wrapper('noFinally')],
  reportLoss: [published('never-steps-down'), wrapper('deadSignal')],
  releaseLast: [{ before: known('sigterm#releasesAndExits'), after: DRAINS }],
  heartbeatLast: [{ before: known('sigterm#clearsTimer'), after: DRAINS }],
  closeLast: [
    undoing(edited(SESSION, appended("process.once('SIGTERM', () => pool.end())")), [
      /process.once.*/,
      "pool.on('connect', (client) => process.once('SIGTERM', () => client.end()))",
    ]),
  ],
  earlierValidity: [undoing(WITH_VALIDITY, ['askedAt +', 'Date.now() +'])],
  redisClock: [
    undoing(KEY, ["'PX', 10_000", "'PXAT', Date.now() + 10_000"]),
    semaphore('ofPackage'),
  ],
  countInScript: [
    {
      before: edited(
        KEY,
        [SET, "$& && await redis.incr('fence')"],
        appended('export const token = (held) => held.got'),
      ),
      after: FENCED_KEY,
    },
  ],

  postgresClock: [
    undoing(ROW, ['until < now()', 'until < $$3'], ['TAKE, [name, owner', '$&, new Date()']),
  ],
  unlockAsOften: [undoing(SESSION, [LOCK, '$&; $&'])],
  unlockThere: [
    undoing(SESSION, [
      "client.query('SELECT pg_advisory_unlock",
      "pool.query('SELECT pg_advisory_unlock",
    ]),
  ],
  rollBackFirst: [
    published('failed-work'),
    applying(examined('failed-work#published'), [
      /async release[^]*?\n {2}\},/,
      `release: (client) => client.query('COMMIT').catch(() => client.query('ROLLBACK'))
        .then(() => client.query('SELECT pg_advisory_unlock(7)')).then(() => client.release(), () => client.release(true)),`,
    ]),
  ],
  rollBack: [
    {
      ...undoing(TRANSACTION, [/await client.query\('ROLLBACK.*/, '']),
      run: nobodyIn({ workload: { scripts: [[{ fails: 'before-write' }], [{ atMs: 1_000 }]] } }),
    },
  ],
  returnConnection: [
    undoing(
      withPoolOptions(TRANSACTION, 'max: 1'),
      ['client.release(isBroken)', ''],
      ["query('COMMIT')", '$&; client.release()'],
    ),
  ],
  commitFirst: [transaction('unlocksFirst', 'callers')],
  freshSnapshot: [
    transaction('oldSnapshot', 'callers'),
    transaction('oldSnapshot', 'repeatsConflict'),
  ],
  ownPool: [transaction('starvesPool', 'twoPools'), transaction('starvesPool', 'callers')],
  boundWait: [
    undoing(POPS, ['TTL_MS / 1_000', '0']),
    undoing(own('waits#listens'), ['Promise.race([freed, sleep(TTL_MS)])', 'freed']),
  ],
  waitUnit: [
    undoing(POPS, ['TTL_MS / 1_000', 'TTL_MS']),
    undoing(own('waits#sleeps'), ['sleep(500)', 'sleep(500 * 1_000)']),
  ],
  replaceClient: [applying(own('reserved'), ['await sql.reserve()', 'await reserveInTime()'])],
  settleAfterError: [undoing(own('waits#takesTurns'), ['.finally(passOn)', '; passOn()'])],
  reconnect: [undoing(UNRENEWED, ['socketTimeout', 'retryStrategy: () => null, $&'])],
  stopTimer: [
    undoing(own('waits#notesStart'), ['clearInterval(timer)\n      throw error', 'throw error']),
  ],
  closeConnection: [undoing(own('connects'), ['client.end()', 'undefined'])],
  commitToken: [
    {
      before: withToken(XACT, "SELECT nextval('fence') AS token"),
      after: withToken(SESSION, COUNT_UP),
      run: restartOf('database'),
    },
    { before: withToken(XACT, COUNT_UP), after: FENCED_ROW },
  ],
  noSequenceCache: [
    undoing(withToken(SESSION, "SELECT nextval('fence') AS token"), [
      'SEQUENCE fence',
      'SEQUENCE fence CACHE 10',
    ]),
  ],
  waitForCommit: [
    {
      before: withSettings(FENCED_ROW, 'synchronous_commit=off'),
      after: (advice) => withSettings(FENCED_ROW, advice),
      run: restartOf('database'),
    },
  ],
  avoidPooler: [
    { before: pooled(SESSION), after: pooled(XACT), run: twoAtOnce({}) },
    { before: known('pooler#published'), after: known('pooler#repaired') },
  ],
  closeAfterError: [
    undoing(withPoolOptions(SESSION, 'query_timeout: 5_000'), ['release(true)', 'release()']),
  ],
  noIdleTimeout: [
    { before: withSettings(XACT, 'transaction_timeout=10s'), after: XACT, run: LONG_WORK },
    { before: IDLE, after: (advice) => withSettings(SESSION, advice), run: LONG_WORK },
    {
      before: withSettings(XACT, 'idle_in_transaction_session_timeout=10s'),
      after: (advice) => withSettings(XACT, advice),
      run: LONG_WORK,
    },
    {
      ...applying(
        IDLE,
        [
          'return client',
          "client.timer = setInterval(() => client.query('SELECT 1').catch(() => {}), 2_000); $&",
        ],
        ['release = (client) =>', '$& clearInterval(client.timer) ??'],
      ),
      run: LONG_WORK,
    },
    { before: known('pg-sessions#pooled'), after: SESSION, run: LONG_WORK },
  ],

  putJobBack: [
    {
      ...undoing(
        edited(known('polling-queue'), [
          'void poll()',
          'poll().catch(() => setTimeout(start, 1_000))',
        ]),
        [
          "redis.call('exists', 'job') == 1",
          "redis.call('get', 'job') == 'waiting' and redis.call('set', 'job', 'active')",
        ],
        ["redis.set('job', name)", "redis.set('job', 'waiting', 'NX')"],
      ),
      run: nobodyIn({
        workload: { startMs: [0, 5_000] },
        faults: [{ kind: 'crash', node: 'client-1', at: GRANTED }],
      }),
    },
  ],
  keepAfterWork: [
    { before: known('cron#ordinary'), after: PER_MINUTE },
    { before: known('cron#ordinary'), after: KEPT },
  ],
  compareDueTime: [
    undoing(LATER_MINUTE, [
      "lastMinute('>=')",
      '{ acquire: async (name) => (await redis.get(name)) < minute() && redis.set(name, minute()) }',
    ]),
  ],
  takeDueTimeOnce: [{ before: known('cron-late#anyOtherMinute'), after: LATER_MINUTE }],
  expireBeforeDue: [undoing(KEPT, ['30_000', '90_000'])],
  refuseCleanly: [
    undoing(PER_MINUTE, [
      /acquire: \(name\) => (.*),/,
      `async acquire(name) {
        await redis.incr('asking')
        const isAlone = (await redis.get('asking')) === '1'
        if ((await redis.decr('asking')) === 0) await redis.del('asking')
        return isAlone && $1
      }`,
    ]),
  ],

  refuseSomebody: [undoing(known('semaphores#sorted'), ['upTo(2)', 'upTo(1000)'])],
  lowerLimit: [semaphore('oneTooMany')],
  raiseLimit: [semaphore('oneTooFew')],
  countAndTake: [semaphore('checksThenAdds')],
  ownEntry: [semaphore('deletesAll')],
  ownDeadline: [semaphore('sharedTtl')],
}

/** The same for what each backend says about a lock that fails with a single client. */
export const FLAW_CASES: CasesOf<`${'redis' | 'sql'} ${'none' | 'stays'}`> = {
  'redis none': [undoing(UNRENEWED, ['got = await', 'got ='])],
  'redis stays': [undoing(UNRENEWED, ['{ name, owner, timer, got }', '{ name, timer }'])],
  'sql none': [undoing(XACT, ["await client.query('BEGIN');", ''])],
  'sql stays': [undoing(ROW, ['{ name, owner, token', '{ name, token'])],
}
