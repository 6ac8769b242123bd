/** The Redis client library, tested without a lock: what happens to its connections when a server restarts. */

import { describe, expect, it } from 'vitest'

import { sleep } from '#sim'
import type { Process, ServiceClients } from '#sim'
import { playScene, words } from '../../support/helpers/scene.ts'

type Redis = ServiceClients['redis']

/** Sends a command before and after a restart of the server. */
const acrossRestart = (connectionOf: (redis: Redis) => Redis['primary']): readonly string[] =>
  words(
    playScene(
      {
        service: 'redis',
        size: 1,
        meanwhile: (world) => {
          const server = world.node('redis')
          world.when(500, () => world.crash(server, false))
          world.when(1_500, () => world.restart(server))
        },
      },
      function* (redis: Redis, write: (text: string) => Process) {
        const connection = connectionOf(redis)
        for (let second = 0; second < 4; second++) {
          const reply = yield* connection.incr('counter')
          yield* write(reply.ok ? 'answered' : reply.why)
          yield* sleep(1_000)
        }
      },
    ),
  )

describe('a connection to a Redis server that restarts', () => {
  const expected = ['answered', 'refused', 'answered', 'answered']

  it('is opened again by the next command', () => {
    expect(acrossRestart((redis) => redis.primary)).toEqual(expected)
  })

  it('is opened again if it is a second one, as by `duplicate()` of ioredis', () => {
    expect(acrossRestart((redis) => redis.primary.connect())).toEqual(expected)
  })

  it('stays closed if the lock has closed it', () => {
    const { diary } = playScene({ service: 'redis', size: 1 }, function* (redis, write) {
      const second = redis.primary.connect()
      yield* second.incr('counter')
      yield* second.disconnect()
      const reply = yield* second.incr('counter')
      yield* write(reply.ok ? 'answered' : reply.code)
    })
    expect(diary).toEqual(['2 connection closed'])
  })
})
