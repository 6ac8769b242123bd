/** Real code that breaks one rule, and unusual code that breaks none. The first line of each file says why. */

import { posix } from 'node:path'
import type { Truth } from './truth.ts'

/** A lock, the rule that it breaks, and what its first screen must show. */
const BROKEN: readonly (readonly [string, string, RegExp])[] = [
  [
    'renewal-swapped',
    'hold-lasts',
    /SET lock .*EVAL <script> 1 lock 10000 \S+ \(line \d+[^)]*\) → 0;.* move the expiry .* renews: false/,
  ],
  ['renew-in-ms', 'hold-lasts', /set a lease of 10 s, but .* set 10 ms .* correct the unit/],
  [
    'options-ignored',
    'one-holder',
    /SET lock \S+ \(line \d+\) → OK the lock was held by client-1 without expiry/,
  ],
  ['script-cache', 'recovers', /NOSCRIPT.* times\) .*load the script again/],
  [
    'frozen-now',
    'recovers',
    /No fault is needed.* → BEGIN .* it waited for client-2.* → UPDATE 0 ⊘/,
  ],
  [
    'race-timeout',
    'leaves-nothing',
    /after its call has returned, sends SET lock .* stop its retries/,
  ],
  ['timer-after-release', 'leaves-nothing', /release threw .* stop the renewal/],
  ['token-second-request', 'tokens-grow', /INCRBY lock:fence 1 \(line \d+\) → 2/],
  ['client-clock', 'server-clock', /the wall clock of client-2 was .* ahead/],
  ['shared-slot#published', 'release-frees', /staysAfterRelease: true/],
  ['never-steps-down#published', 'is-told', /→ 0; the lock is still held by client-2/],
  ['noscript#published', 'recovers', /load the script again/],
  [
    'leader-exists#published',
    'hands-off',
    /renewed the lock of client-2 .* PEXPIRE lock 10000 \(line \d+\) → 1/,
  ],
  ['failed-work#publishedFailing', 'release-frees', /→ 25P02 .* roll back/],
  ['../../answers/locks/pooler#published', 'one-holder', /use a direct connection/],
  ['../../answers/locks/gives-up#published', 'leaves-nothing', /stop its retries/],
  ['plainly-broken#noAwait', 'one-holder', /SET lock .* is an `await` missing\?/],
  ['plainly-broken#noBegin', 'one-holder', /pg_advisory_xact_lock\(1\) .* send BEGIN first/],
  [
    'plainly-broken#wrongKey',
    'release-frees',
    /DEL locks \(line \d+\) → 0 .* release the key that acquire has taken/,
  ],
  ['unusual#throttle', 'release-frees', /staysAfterRelease: true/],
  ['unusual#watchdog', 'hold-lasts', /renews: false/],
  ['failed-work#published', 'release-frees', /with 57014 .* → 25P02 .* roll back/],
  [
    'wrapper-not-tested',
    'hold-lasts',
    /client-2 gets the lock.* during its work, sends .*`return await work\(\)`/,
  ],
  [
    'goes-on-without-redis',
    'one-holder',
    /works without the lock.* while the connection is not ready/,
  ],
  ['wrappers#noFinally', 'release-frees', /after its work has failed.* in `finally`/],
  ['wrappers#fallsBack', 'one-holder', /repeats its failed work without the lock/],
  ['wrappers#goesOnWhenFull', 'one-holder', /→ OOM .* count an error/],
  ['wrappers#returnsEarly', 'release-frees', /refuses a request of client-1 with 500/],
  ['wrappers#timesOut', 'hold-lasts', /stop the work with an AbortSignal/],
  ['wrappers#deadSignal', 'is-told', /an abort of its signal .* assumes work that obeys/],
  [
    'late-reply',
    'hold-lasts',
    /jobs of one process .* 40 ms .* create it in acquire\(\) in late-reply/,
  ],
  ['transactions#unlocksFirst', 'commits-first', /pg_advisory_unlock.* COMMIT/],
  ['transactions#oldSnapshot', 'reads-latest', /→ 40001 .* use READ COMMITTED/],
  ['transactions#starvesPool', 'work-ends', /pool \(20 of 20 in use\).* a pool of its own/],
  ['transactions#starvesUntilTimeout', 'work-ends', /until its timeout for a connection/],
  ['transactions#locksAgain', 'work-ends', /forever for the reply to SELECT pg_advisory_xact/],
  ['leader#byEvents', 'dead-holder', /outlives its lease.* SETNX leader/],
  ['leader#byFlag', 'dead-holder', /outlives its lease.* SETNX leader/],
  ['elections#neverDeposed', 'is-told', /a call of deposed\(\)/],
  ['elections#leadsOnError', 'one-holder', /→ MISCONF/],
  ['elections#asksOnce', 'recovers', /never get the free lock/],
  ['redis-8#fieldFreesAny', 'hands-off', /was held by client-2 until \S+ s, and is now free/],
  ['redis-8#fieldRenewsAny', 'hands-off', /renews the lock of .* ran: HPEXPIRE/],
  ['redis-8#fieldInTwoSteps', 'dead-holder', /HSETNX lock owner .* without expiry/],
  ['redis-8#fieldWithTypo', 'hold-lasts', /error in line 2: .* global variable 'KEY'/],
  ['redis-8#functionFreesAny', 'hands-off', /FCALL free 1 lock \S+ \(line \d+\) → 1/],
  ['elections#followerDeletes', 'hands-off', /DEL lock \(line \d+\) → 1/],
  [
    'unseen-holders#swapsAndDeletes',
    'hands-off',
    /DEL lock \(line \d+\) → 1 .* do not show the holder/,
  ],
  ['unseen-holders#passesAny', 'hands-off', /release sends/],
]

const CORRECT: readonly string[] = [
  'renewal-works',
  'short-renewal',
  'cool-down',
  'redis-8#field',
  'redis-8#functions',
  'deadline-in-value',
  'shared-slot#repaired',
  'never-steps-down#repaired',
  'never-steps-down#byPromise',
  'noscript#repaired',
  'failed-work#repaired',
  'failed-work#repairedFailing',
  ...['withSignal', 'repeatsInside', 'repeatsOutside', 'abortsInTime'].map(
    (name) => `wrappers#${name}`,
  ),
  ...['callers', 'timesOut', 'writesElsewhere', 'twoPools', 'repeatsConflict'].map(
    (name) => `transactions#${name}`,
  ),
  'elections#correct',
  'elections#byDeadline',
  'plainly-broken#inTransaction',
  ...['lazyRelease', 'capped', 'timid', 'backsOff', 'handsOver'].map((name) => `unusual#${name}`),
  ...['Throttle', 'Watchdog', 'Progress'].map((name) => `unusual#declared${name}`),
]

const lockIn = (name: string): string =>
  posix.join('../../examination/locks', name.replace(/(#|$)/, '.sim.mjs$1'))

export const BY_RULE: readonly Truth[] = [
  ...BROKEN.map(([name, rule, shows]) => ({ lock: lockIn(name), rule, shows, runs: 80 })),
  ...CORRECT.map((name) => ({ lock: lockIn(name), runs: 500 })),
].map((row) => ({ ...row, byExamination: true }))
