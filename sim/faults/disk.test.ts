/** Tests what waits for a stalled disk in each service, and what does not. */

import { describe, expect, it } from 'vitest'
import { playScene, words } from '../../test/support/helpers/scene.ts'
import type { Stage } from '../../test/support/helpers/scene.ts'
import { sleep, spawn } from '../kernel/index.ts'
import type { Effect, Process, Reply } from '../kernel/index.ts'
import type { ServiceClients, ServiceName } from '../services/index.ts'
import type { World } from '../world/index.ts'

type Request = Process<Reply<unknown>> | Effect<Reply<unknown>>

const FROM_MS = 100
const FOR_MS = 10_000

/** Requests of a client at certain times, while a disk is stalled from 100 to 10,100 ms. Each answer is written down with its time. */
const during = <Name extends ServiceName>(
  stage: Stage<Name> & { readonly node: string; readonly writeMs?: number },
  requests: (client: ServiceClients[Name]) => readonly [number, string, () => Request][],
) => {
  const meanwhile = (world: World): void => {
    stage.meanwhile?.(world)
    world.when(FROM_MS, () => {
      const end = world.slowDisk(world.node(stage.node), FOR_MS, stage.writeMs)
      if (end !== undefined) world.when(FROM_MS + FOR_MS, end)
    })
  }
  return playScene({ ...stage, meanwhile }, function* (client, write) {
    const ask = function* (name: string, request: () => Request): Process {
      const reply = yield* request()
      const said = reply.ok ? reply.value : reply.code
      const isPlain = typeof said === 'string' || typeof said === 'number'
      yield* write(`${name}: ${isPlain ? said : 'ok'}`)
    }
    let nowMs = 0
    for (const [atMs, name, request] of requests(client)) {
      yield* sleep(atMs - nowMs)
      nowMs = atMs
      yield* spawn(name, ask(name, request))
    }
  })
}

describe('a stalled disk of Redis', () => {
  const onRedis = (persistence: string, atMs: number) =>
    during(
      { service: 'redis', size: 1, node: 'redis', options: { persistence } },
      ({ primary }) => [
        [atMs, 'set', () => primary.within(20_000).set('a', '1')],
        [atMs + 10, 'get', () => primary.within(20_000).get('b')],
      ],
    ).diary

  it('blocks the whole process with `appendfsync always`', () => {
    expect(onRedis('always', 200)).toEqual(['10101 set: OK', '10101 get: ok'])
  })

  it('blocks it with `everysec` only after two seconds', () => {
    expect(onRedis('everysec', 200)).toEqual(['202 set: OK', '212 get: ok'])
    expect(onRedis('everysec', 3_000)).toEqual(['10101 set: OK', '10101 get: ok'])
  })

  it('has no effect without persistence', () => {
    expect(onRedis('none', 3_000)).toEqual(['3002 set: OK', '3012 get: ok'])
  })

  it('does not block reads before the first write', () => {
    const { diary } = during(
      { service: 'redis', size: 1, node: 'redis', options: { persistence: 'always' } },
      ({ primary }) => [[200, 'get', () => primary.get('a')]],
    )
    expect(diary).toEqual(['202 get: ok'])
  })

  it('starts the lease when the command runs, not when the answer is sent', () => {
    const { diary } = during(
      { service: 'redis', size: 1, node: 'redis', options: { persistence: 'always' } },
      ({ primary }) => [
        [200, 'first', () => primary.within(20_000).setIfAbsent('lock', '1', 5_000)],
        [300, 'exists', () => primary.within(20_000).exists('lock')],
      ],
    )
    expect(diary).toEqual(['10101 first: ok', '10101 exists: 0'])
  })

  it('leaves the outcome unknown if the process crashes before the write is on disk', () => {
    const crash = (world: World): void => {
      world.when(5_000, () => world.crash(world.node('redis'), false))
      world.when(5_100, () => world.restart(world.node('redis')))
    }
    const scene = during(
      {
        service: 'redis',
        size: 1,
        node: 'redis',
        options: { persistence: 'always' },
        meanwhile: crash,
      },
      ({ primary }) => [
        [200, 'set', () => primary.within(20_000).set('a', '1')],
        [6_000, 'get', () => primary.get('a')],
      ],
    )
    expect(scene.diary).toEqual(['5001 set: connection reset', '6002 get: 1'])
  })
})

describe('a slow disk', () => {
  it('delays each write, one after another', () => {
    const { diary } = during(
      {
        service: 'redis',
        size: 1,
        node: 'redis',
        options: { persistence: 'always' },
        writeMs: 300,
      },
      ({ primary }) => [
        [200, 'first', () => primary.set('a', '1')],
        [210, 'second', () => primary.set('a', '2')],
      ],
    )
    expect(diary).toEqual(['502 first: OK', '802 second: OK'])
  })

  it('finishes the writes that have begun before later ones, also when it is fast again', () => {
    const scene = during({ service: 'sql', size: 1, node: 'database', writeMs: 5_000 }, (sql) => {
      const [one, other] = [sql.connect(), sql.connect()]
      return [
        [10_000, 'first', () => one.insert('locks', 'a', {}, 20_000)],
        [10_200, 'second', () => other.insert('locks', 'b', {}, 20_000)],
      ]
    })
    expect(words(scene)).toEqual(['first: 1', 'second: 1'])
  })
})

describe('a stalled disk of a database', () => {
  it('delays commits, which keep their locks, and not reads', () => {
    const { diary } = during({ service: 'sql', size: 1, node: 'database' }, (sql) => {
      const [one, other, third] = [sql.connect(), sql.connect(), sql.connect()]
      return [
        [200, 'insert', () => one.insert('locks', 'a', {}, 20_000)],
        [300, 'insert of the same row', () => other.insert('locks', 'a', {}, 20_000)],
        [400, 'select', () => third.select('locks', 'a')],
      ]
    })
    expect(diary.map((line) => line.replace(/^10\d{3}/, 'later'))).toEqual([
      '402 select: ok',
      'later insert: 1',
      'later insert of the same row: 23505',
    ])
  })
})

describe('a stalled disk of a Raft leader', () => {
  it('leads to an election in etcd, because the leader sends no heartbeats', () => {
    const scene = during({ service: 'etcd', node: 'etcd-1' }, (etcd) => [
      [200, 'first', () => etcd.within(1_000).put('a', '1')],
      [5_000, 'second', () => etcd.put('a', '2')],
      [7_000, 'third', () => etcd.put('a', '3')],
    ])
    expect(words(scene)).toContain('third: ok')
    expect(scene.diary.every((line) => Number(line.split(' ')[0]) < 10_100)).toBe(true)
  })

  it('stops all writes in Consul, because the leader still sends heartbeats', () => {
    const { diary } = during({ service: 'consul', node: 'consul-1' }, (consul) => [
      [200, 'put', () => consul.within(30_000).put('a', '1')],
      [5_000, 'get', () => consul.get('b')],
      [6_000, 'second put', () => consul.within(30_000).put('a', '2')],
    ])
    expect(
      diary.map((line) => line.replace(/^101\d\d/, 'later').replace(/^50\d\d/, 'soon')),
    ).toEqual(['soon get: ok', 'later put: ok', 'later second put: ok'])
  })
})
