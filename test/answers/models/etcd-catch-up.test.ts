/** An etcd server that catches up applies several requests at once. Each change of the holder belongs to its own request. */

import { expect, it } from 'vitest'
import { defineAlgorithm, etcdFirstOwner, run, sleep } from 'locksim'
import type { Client, FactEvent, Process } from 'locksim'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'

const TTL_MS = 600_000

function* resign({ services }: Client<{ etcd: 3 }, undefined>, key: string): Process<'ok'> {
  yield* services.etcd.txn({ compare: [], success: [{ op: 'delete', key }], failure: [] })
  return 'ok'
}

/** Each client puts its key, and has the lock when that is the oldest one. */
const election = defineAlgorithm({
  name: 'election',
  summary: 'the oldest key leads',
  sources: ['a test'],
  claims: [],
  needs: { etcd: 3 },
  parameters: {},
  gives: () => ({ token: false, validity: false }),
  leaseMs: () => TTL_MS,
  *acquire(me) {
    const { etcd } = me.services
    const prefix = `${me.lock}/`
    const key = `${prefix}${me.name}`
    yield* etcd.txn({
      compare: [],
      success: [{ op: 'put', key, value: me.name, lease: 0 }],
      failure: [],
    })
    for (;;) {
      const first = yield* etcd.get({ key: prefix, prefix: true, only: 'first-created' })
      if (first.ok && first.value.kvs[0]?.key === key) return { key }
      yield* sleep(100)
    }
  },
  release: (me, { key }) => resign(me, key),
  holders: ({ etcd }, lock) => etcdFirstOwner(etcd, `${lock}/`),
})

/** Who ended whose grant. Clients pick their server by the seed. */
const endsWith = (seed: number): readonly string[] => {
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: election.name,
    seed,
    workload: { startMs: [0, 300], workMs: 500 },
    // The leader gets the key of client-2, then the release of client-1, and can commit neither until it is connected again.
    faults: [
      { kind: 'partition', groups: [['etcd-1'], ['etcd-2', 'etcd-3']], at: 250, forMs: 400 },
    ],
    horizonMs: 900,
  })
  const ends: string[] = []
  const fact = (event: FactEvent): void => {
    if (event.kind === 'service-revoked') ends.push(`${event.by?.client} of ${event.client}`)
  }
  run(plan, { algorithm: election, fact })
  return ends
}

it('does not blame a request that was committed together with a release', () => {
  const ends = Array.from({ length: 30 }, (_, seed) => endsWith(seed)).flat()
  expect(new Set(ends)).toEqual(new Set(['client-1 of client-1']))
})
