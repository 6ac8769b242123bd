/** The recordings of Redis cover every command and every situation. */

import { expect, it } from 'vitest'
import { commands } from '../../../../sim/services/redis/commands.ts'
import { scripts } from '../../../../sim/services/redis/scripts.ts'
import { wordCommands } from '../../../../sim/wire/redis/word-commands/index.ts'
import { readRecorded } from '../recorded.ts'
import { redis8Protocol, redisProtocol } from '../redis-protocol/index.ts'
import { redis } from './index.ts'

const covered = readRecorded(redis).flatMap(({ recording }) => [...redis.covers(recording)])

/** Commands that cannot be compared, with the reason. */
const LEFT_OUT: Readonly<Record<string, string>> = {
  time: 'a clock that the test moves has no microseconds',
  info: 'a real server has much more to say of itself',
}

it('records every command and every script', () => {
  const sent = [redisProtocol, redis8Protocol]
    .flatMap(readRecorded)
    .flatMap(({ recording }) => [...redisProtocol.covers(recording)])
  const recorded = new Set([...covered, ...sent].map(([command]) => command))
  const all = [...Object.keys(commands), ...Object.keys(scripts), 'blpop', 'wait', 'subscribe']
  all.push(...Object.keys(wordCommands).map((name) => name.replace(/-.*/, '')), 'fcall', 'waitaof')
  expect(all.filter((name) => !recorded.has(name))).toEqual(Object.keys(LEFT_OUT))
})

it('records every situation that a server can be in', () => {
  expect([...new Set(covered.map(([, situation]) => situation))].sort()).toEqual([
    'before a power cut',
    'cut off',
    'master',
    'old master',
    'one server',
    'promoted',
    'replica',
  ])
})
