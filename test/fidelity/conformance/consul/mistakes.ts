/** Mistakes in the Consul model that the comparison must detect. */

import type { Mistake } from '../comparison.ts'

const inFile =
  (name: string) =>
  (fault: string, find: string, replace: string): Mistake => ({
    fault,
    file: `sim/services/consul/${name}.ts`,
    find,
    replace,
  })
const [inApply, inServer, inReads] = [inFile('apply'), inFile('consul'), inFile('reads')]

export const mistakes: readonly Mistake[] = [
  inApply(
    'a plain write keeps the LockIndex',
    'lockIndex: 0',
    'lockIndex: data.keys.get(key)?.lockIndex ?? 0',
  ),
  inApply(
    'a write that changes nothing gets a new index',
    'isSame(data.keys.get(key), entry)',
    'false',
  ),
  inApply('the LockIndex does not count', '(found?.lockIndex ?? 0) + 1', '1'),
  inApply(
    'the LockIndex counts an acquisition by the holder',
    'isHeld ? found.lockIndex',
    'isHeld ? found.lockIndex + 1',
  ),
  inApply('any session can release a key', 'found?.session !== session', 'found === undefined'),
  inApply('a session never deletes its keys', "behaviour === 'delete'", 'false'),
  inApply('a session ends after one TTL', 'TTL_MULTIPLIER = 2', 'TTL_MULTIPLIER = 1'),
  inApply('a session ends 5% too soon', 'TTL_MULTIPLIER = 2', 'TTL_MULTIPLIER = 1.9'),
  inApply('a session ends 5% too late', 'TTL_MULTIPLIER = 2', 'TTL_MULTIPLIER = 2.1'),
  inServer('a renewal does not postpone the end', 'if (session !== undefined)', 'if (false)'),
  inServer('a TTL below 10 s is accepted', 'ttlMs >= TTL_MS_MIN', 'ttlMs > 0'),
  inServer(
    'the lock-delay is ignored',
    '(data.delays.get(body.key) ?? -Infinity) > nowMs',
    'false',
  ),
  inApply('the lock-delay is half as long', 'nowMs + delayMs', 'nowMs + delayMs / 2'),
  inApply('the lock-delay is 50% longer', 'nowMs + delayMs', 'nowMs + delayMs * 1.5'),
  inApply(
    'a release starts the lock-delay',
    'const found = replica.data.keys.get(key)',
    `const found = replica.data.keys.get(key)
    if (found?.session === session) {
      replica.data.delays.set(key, applying.nowMs + replica.data.sessions.get(session).lockDelayMs)
    }`,
  ),
  inApply('an empty session id is an unknown one', "refused('missing session')", 'ok(false)'),
  inApply('the first write gets the index that reads return before it', 'logIndex + 1', 'logIndex'),
  inReads('a change wakes no blocking read', 'index > watcher.index', 'false'),
  inReads('a change wakes the blocking reads of all keys', 'watcher.key === key', 'true'),
  inReads('a blocking read waits although its index is old', 'read.index > index', 'false'),
  inReads('a blocking read times out too soon', 'nowMs + longMs', 'nowMs + longMs / 4'),
  inReads('a blocking read times out too late', 'nowMs + longMs', 'nowMs + longMs * 1.25'),
  inReads('the index of a missing key never changes', 'Math.max(1, data.index)', '1'),
]
