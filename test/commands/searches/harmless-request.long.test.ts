/** `diff` on a lock and a copy that sends one harmless request more: it must not call the copy worse. */

import { describe, expect, inject, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import type { Process, ServiceClients, ServiceName } from '#sim'
import { diffOutcome } from '../../../runs/commands/diff/diff-outcome.ts'
import { worseHere } from '../../../runs/commands/diff/diff-here.ts'
import type { FoundDifference } from '../../../runs/commands/diff/diff-tasks.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'

/** One request that changes nothing, by service. */
const harmless: { readonly [Name in ServiceName]?: (client: never) => Process<unknown> } = {
  *redis({ primary }: ServiceClients['redis']) {
    yield* primary.get('other')
  },
  *sql(client: ServiceClients['sql']) {
    const connection = client.connect()
    yield* connection.ping()
    yield* connection.close()
  },
  *memcached({ servers: [server] }: ServiceClients['memcached']) {
    if (server !== undefined) yield* server.get('other')
  },
  *etcd(client: ServiceClients['etcd']) {
    yield* client.get({ key: 'other' })
  },
  *consul(client: ServiceClients['consul']) {
    // With the timeout of the lock: a client that waits for a paused server for a minute meets other faults.
    yield* client.within(10_000).get('other')
  },
  *dynamodb(client: ServiceClients['dynamodb']) {
    yield* client.table(1, 1_000).get('other', true)
  },
}

function* sendHarmless(me: { readonly services: unknown }): Process<void> {
  const services = me.services as Readonly<Record<string, never>>
  for (const [name, client] of Object.entries(services)) {
    yield* harmless[name as ServiceName]?.(client) ?? []
  }
}

const askingLater = (lock: AnyLock): AnyLock => ({
  ...lock,
  *acquire(me, parameters) {
    yield* sendHarmless(me)
    return yield* lock.acquire(me, parameters)
  },
})

const releasingLater = (lock: AnyLock): AnyLock => ({
  ...lock,
  *release(me, held, parameters) {
    yield* sendHarmless(me)
    return yield* lock.release(me, held, parameters)
  },
})

const NO_WORSE = { errors: 0, worse: [] as readonly FoundDifference[], exitCode: 0 }

const comparedWith = (
  change: (lock: AnyLock) => AnyLock,
  name: string,
  runs: number,
  effort = inject('isSearch') ? 1 : 0,
): typeof NO_WORSE => {
  const before = algorithmNamed(name) as AnyLock
  const result = worseHere(
    { before, after: change(before) },
    { seed: inject('seed'), runs, effort },
  )
  const { exitCode } = diffOutcome(result)
  return { errors: result.sums.after.errors, worse: result.found, exitCode }
}

/** For each lock. */
const plans = randomRuns({ ci: 100, search: 2_000 })

describe('a lock, compared with a copy that sends one harmless request more', () => {
  it.each([
    'redis-set-px',
    'redis-queue',
    'redis-semaphore',
    'redis-setnx-expire',
    'redisson-lock',
    'redlock',
    'db-insert',
    'memcached-add',
    'etcd-mutex',
    'consul-session',
    'dynamodb-lease',
  ])('before it asks for the lock: %s is no worse', (name) => {
    expect(comparedWith(askingLater, name, plans)).toEqual(NO_WORSE)
  })

  it.each(['redis-set-px', 'redisson-fenced', 'redlock', 'db-two-way-sync', 'memcached-add'])(
    'before it releases the lock: %s is no worse',
    (name) => {
      expect(comparedWith(releasingLater, name, plans)).toEqual(NO_WORSE)
    },
  )

  it('is no worse if that leads the search to a deeper variant of its defect', () => {
    expect(comparedWith(releasingLater, 'redis-setnx-getset', plans, 1)).toEqual(NO_WORSE)
  })
})
