/** The scripts that the model implements by name, as atomic functions over commands. */

/*
 * A script runs at one frozen instant, without other commands in between. A command that is refused ends it, but its earlier
 * writes remain (docs/interact/programmability/eval-intro.md).
 *
 * These take a fifth of the time of the same scripts in Lua, and a test checks that both do the same.
 */

import { push } from './lists.ts'
import { queueScripts } from './queue-scripts.ts'
import { reentrantScripts } from './reentrant-scripts.ts'
import { NIL, ONE, ZERO } from './refusals.ts'
import { beforeWrite, call, defineScript, given } from './script.ts'
import type { Script } from './script.ts'
import { delOne, get, incr, pexpire, set, setnx } from './strings.ts'

/** Every script by name. */
export const scripts = {
  /** KEYS: lock. ARGV: token. Deletes the key if it holds the token. */
  'compare-and-delete': defineScript({
    source: 'redis docs/manual/patterns/distributed-locks.md',
    run(state, { keys, args }) {
      const key = given(keys, 0)
      if (call(get(state, key)) !== given(args, 0)) return ZERO
      beforeWrite(state, { needsMemory: false })
      return delOne(state, key)
    },
  }),
  /** KEYS: lock. ARGV: token, ms. Sets a new time to live if the key holds the token. */
  'compare-and-expire': defineScript({
    source: 'redis docs/manual/patterns/distributed-locks.md, "making the algorithm more reliable"',
    run(state, { keys, args }) {
      const key = given(keys, 0)
      if (call(get(state, key)) !== given(args, 0)) return ZERO
      beforeWrite(state, { needsMemory: false })
      return pexpire(state, { op: 'pexpire', key, pxMs: Number(given(args, 1)) })
    },
  }),
  /** KEYS: lock. ARGV: token, ms. Returns 1 if the key now holds the token, and sets its time to live. */
  'set-or-extend': defineScript({
    source: 'spring-integration-redis RedisLockRegistry, its script to obtain a lock',
    run(state, { keys, args }, origin) {
      const [key, value, pxMs] = [given(keys, 0), given(args, 0), Number(given(args, 1))]
      const holder = call(get(state, key))
      if (holder !== null && holder !== value) return ZERO
      beforeWrite(state, { needsMemory: holder === null })
      // The real script extends with PEXPIRE. SET has the same effect, and tells the checkers the new hold.
      if (holder !== null && pxMs <= 0) delOne(state, key)
      else call(set(state, { op: 'set', key, value, pxMs }, origin))
      return ONE
    },
  }),
  /** KEYS: lock, counter. ARGV: token, ms. SET NX PX and, if it succeeded, INCR. Returns the new count, or null. */
  'set-and-count': defineScript({
    source: 'a fencing token in one step with the lock, as in Redisson RedissonFencedLock.java',
    run(state, { keys, args }, origin) {
      const [key, value, pxMs] = [given(keys, 0), given(args, 0), Number(given(args, 1))]
      beforeWrite(state)
      const stored = call(set(state, { op: 'set', key, value, condition: 'NX', pxMs }, origin))
      return stored === null ? NIL : incr(state, given(keys, 1), origin)
    },
  }),
  /** KEYS: mark, list. ARGV: element. Creates the list with its only element at the first call. */
  'create-token': defineScript({
    source: 'the rubygem redis-semaphore, lib/redis/semaphore.rb, exists_or_create!',
    run(state, { keys, args }, origin) {
      beforeWrite(state)
      if (!call(setnx(state, given(keys, 0), '1', origin))) return ZERO
      return push(state, 'right', given(keys, 1), [given(args, 0)], origin)
    },
  }),
  /** KEYS: record, list. ARGV: owner, element. Puts the element back if the owner has it according to the record. */
  'return-token': defineScript({
    source: 'compare-and-delete, and RPUSH in the same step',
    run(state, { keys, args }, origin) {
      const record = given(keys, 0)
      if (call(get(state, record)) !== given(args, 0)) return ZERO
      beforeWrite(state, { needsMemory: false })
      delOne(state, record)
      return push(state, 'right', given(keys, 1), [given(args, 1)], origin)
    },
  }),
  ...reentrantScripts,
  ...queueScripts,
} satisfies Readonly<Record<string, Script>>

/** Names of scripts. */
export type ScriptName = keyof typeof scripts
