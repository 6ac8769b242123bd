/** The defects that the sources of a lock describe are among the first counterexamples of a campaign. */

import { describe, expect, it } from 'vitest'
import { isDefect } from '../../runs/engine/endings/endings.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import type { FuzzRequest } from '../../runs/commands/fuzz/fuzz-request.ts'
import { ONLY_DEFECTS } from './fixed-answer.ts'
import { answersOn } from './saved-answers.ts'

/** A lock, its defect according to its sources, and how its counterexample is recognised. */
type Cause = [string, string, RegExp, FuzzRequest['faults']?]

const answerOf = answersOn('causes', ONLY_DEFECTS)

describe('what is shown of a lock with a published defect', () => {
  it.each<Cause>([
    [
      'redis-setnx-expire',
      'a lost answer between SETNX and EXPIRE leaves the key for ever',
      /^deadlock-freedom: .*(partitioned from redis|message from redis .* was lost)/,
    ],
    [
      'redis-setnx-published',
      'two formats for one key, so that one kind of client takes the lock from the other',
      /^exclusion\/belief: without any fault/,
    ],
    [
      'redis-setnx-getset-published',
      'a release deletes whatever is there, also the stamp of the next holder',
      /^ownership: .* released the lock that client-\d held/,
    ],
    [
      'redlock-published',
      'no random delay between attempts, so that nobody ever gets a majority',
      /^deadlock-freedom: without any fault/,
    ],
    [
      'zk-ephemeral',
      'a client that repeats a create after no answer came waits for its own node',
      /^deadlock-freedom: .*(message from zookeeper-\d .* was lost|zookeeper-\d was paused)/,
    ],
    [
      'memcached-add',
      'a release deletes the item without asking whose it is',
      /^ownership: .* released the lock that (it held from another acquisition|client-\d held)/,
    ],
    [
      'db-insert',
      'an INSERT whose answer does not come leaves its row for ever',
      /^deadlock-freedom: .*(partitioned from database|message from database .* was lost|database was paused)/,
      // A crash leaves a row too, with a shorter story and the same repair.
      ['message', 'partition', 'pause'],
    ],
    [
      'zk-sequential-published',
      'who has waited for 30 s has the lock',
      /^exclusion\/belief: without any fault.* both believed/,
    ],
  ])('%s: %s', (lock, _defect, expected, faults) => {
    const { found } = answerOf(algorithmNamed(lock), {
      runs: 400,
      seed: 1,
      ...(faults && { faults }),
    }).result
    expect(isDefect(found[0]?.ending?.name)).toBe(true)
    const own = found.filter(({ anyLease }) => !anyLease)
    const told = own.map((one) => `${one.guarantee}: ${one.counterexample.sentence}`)
    expect(told).toContainEqual(expect.stringMatching(expected))
  })
})
