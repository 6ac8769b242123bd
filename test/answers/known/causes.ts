/** The general causes that the known locks get in their fixed and saved runs. A lock that is not listed must get none. */

import type { Answer } from '../answer-of.ts'

/** The words of each cause, and the titles of its locks. */
const CAUSES: Readonly<Record<string, readonly [RegExp, readonly string[]]>> = {
  waitCycle: [/waits for/, ['transactions.sim.mjs#locksAgain']],
  sameValue: [
    /have the value|the value of another hold/,
    [
      'redisson-lock',
      'shedlock',
      'spring-redis-lock',
      'shedlock lockAtLeastForMs=10000 lockAtMostForMs=80000',
      'shedlock lockAtLeastForMs=10000',
    ],
  ],
  droppedOptions: [/did not send (?:them|it)/, ['options-ignored.sim.mjs']],
  wentOn: [
    /began its work|never sent again/,
    [
      'redbeat-error.mjs#published',
      'dsync.mjs#countsErrors',
      'sim-fallopen.sim.mjs#published',
      'wrappers.sim.mjs#goesOnWhenFull',
      'elections.sim.mjs#leadsOnError',
      'sequelize.sim.mjs#ignoresRefusal',
      'drizzle-pg.sim.mjs#ignoresRefusal',
      'drizzle-postgres.sim.mjs#ignoresRefusal',
      'prisma.sim.mjs#ignoresRefusal',
      'postgres-3.sim.mjs#ignoresRefusal',
      'postgres-4.sim.mjs#ignoresRefusal',
      'typeorm.sim.mjs#ignoresRefusal',
      'typeorm-1.sim.mjs#ignoresRefusal',
      'kysely.sim.mjs#ignoresRefusal',
      'upstash.sim.mjs#goesOnAfterError',
    ],
  ],
  staleRead: [
    /the lock between/,
    [
      'pg-rows.sim.mjs#racing',
      'pg-rows.sim.mjs#flag',
      'semaphores-pg.sim.mjs#countsThenInserts',
      'schedulers.mjs#readsThenWrites',
      'redbeat extend=any',
      'zk-ephemeral',
    ],
  ],
  blindWrite: [
    /without a check of its owner|true for both holds|although it found/,
    [
      'pg-rows.sim.mjs#renewsAny',
      'pg-rows.sim.mjs#deletesAny',
      'pg-rows.sim.mjs#flag',
      'redbeat-extend.mjs#published',
      'bare-pexpire.sim.mjs',
      'plain-del.sim.mjs',
      'redis-blind-delete',
      'redis-setnx-expire',
      'memcached-add',
      'redlock-published',
      'zk-ephemeral',
      'leader-exists.sim.mjs#published',
      'redis-8.sim.mjs#fieldFreesAny',
      'redis-8.sim.mjs#fieldRenewsAny',
      'redis-8.sim.mjs#functionFreesAny',
      'elections.sim.mjs#followerDeletes',
      'unseen-holders.sim.mjs#swapsAndDeletes',
      'unseen-holders.sim.mjs#passesAny',
      'semaphores.sim.mjs#deletesAll',
      'semaphores.sim.mjs#slotsPlainDel',
      'laravel-scheduler expiresAtMs=30000',
      'laravel-scheduler exists=read expiresAtMs=30000',
      'upstash.sim.mjs#deletesAnyLock',
    ],
  ],
  callHangs: [
    /has not recovered|still waits when|although the lease is|but none is sent/,
    ['postgres-3.sim.mjs#session'],
  ],
  staysDisconnected: [/never connects again/, []],
  leakedTimer: [/is still sent for a call/, []],
  leakedConnections: [/connections open/, []],
  wrongLease: [/set a lease of/, ['renew-in-ms.sim.mjs']],
}

export const causesOf = (title: string): readonly string[] =>
  Object.entries(CAUSES).flatMap(([name, [, titles]]) => (titles.includes(title) ? name : []))

export const causesIn = ({ defects }: Answer): readonly string[] =>
  Object.entries(CAUSES).flatMap(([name, [words]]) =>
    defects.some(({ repair }) => words.test(repair.cause ?? '')) ? name : [],
  )
