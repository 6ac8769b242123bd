/** A plain write to a key of Consul resets its LockIndex, so a lock that uses it as fencing token must not write the key. */

import { expect, it } from 'vitest'
import { consulOwner, defineAlgorithm, run } from 'locksim'
import type { AnyLock } from '#algorithms'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'

/** Uses the LockIndex as its token. `afterwards` is the request with which the holder stores its name in the key. */
const storingItsName = (afterwards: 'put' | 'acquire'): AnyLock =>
  defineAlgorithm({
    name: 'storing-its-name',
    summary: 'the holder stores its name in the key',
    sources: ['a test'],
    claims: [],
    needs: { consul: 3 },
    parameters: {},
    gives: () => ({ token: true, validity: false }),
    leaseMs: () => Infinity,
    *acquire({ services: { consul }, lock, name }) {
      const created = yield* consul.createSession({})
      if (!created.ok) return undefined
      const session = created.value
      const acquired = yield* consul.acquire(lock, session)
      if (!acquired.ok || !acquired.value) return undefined
      const read = yield* consul.get(lock)
      if (!read.ok || read.value.pair === undefined) return undefined
      yield* afterwards === 'put' ? consul.put(lock, name) : consul.acquire(lock, session, name)
      return { token: read.value.pair.lockIndex, session }
    },
    *release({ services: { consul }, lock }, { session }) {
      const released = yield* consul.release(lock, session)
      return released.ok && released.value ? 'ok' : 'unknown'
    },
    holders: ({ consul }, lock) => consulOwner(consul, lock),
  })

it.each([
  ['put', 'violated'],
  ['acquire', 'held'],
] as const)(
  'finds that fencing, if the holder stores its name with %s, is %s',
  (request, expected) => {
    const algorithm = storingItsName(request)
    const plan = parsePlan({ format: 'locksim-plan/1', algorithm: algorithm.name, rounds: 2 })
    const { verdicts } = run(plan, { algorithm })
    expect(verdicts.find(({ guarantee }) => guarantee === 'fencing')?.verdict).toBe(expected)
  },
)
