/** Tests locks that bring a service: one of their own, or a changed built-in one. */

import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { ok, services, SimulationError } from '#sim'
import type { AnyService, FactEvent } from '#sim'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'
import { servicesOf } from '../../../runs/engine/plan/lock-setup.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { lockd, lockdLease } from '../../examples/lockd.ts'

const planned = (algorithm: AnyAlgorithm, changes: Partial<PlanInput> = {}) =>
  parsePlan({ format: 'locksim-plan/1', algorithm: algorithm.name, ...changes })

const verdictsOf = (algorithm: AnyAlgorithm, changes: Partial<PlanInput>) =>
  Object.fromEntries(
    run(planned(algorithm, changes), { algorithm }).verdicts.map(({ guarantee, verdict }) => [
      guarantee,
      verdict,
    ]),
  )

/** The same lock, on changed services. */
const onChanged = (
  algorithm: AnyAlgorithm,
  change: (service: AnyService) => AnyService,
): AnyAlgorithm => ({
  ...algorithm,
  needs: Object.fromEntries(
    [...servicesOf(algorithm)].map(([name, { service, servers }]) => [
      name,
      { service: change(service), servers },
    ]),
  ),
})

describe('a lock on a service of its own', () => {
  const crash = {
    kind: 'crash',
    node: 'lockd',
    at: { node: 'client-1', event: 'read-returned' },
    forMs: 100,
  } as const

  it('keeps its grants when the server restarts', () => {
    expect(verdictsOf(lockdLease, { faults: [crash] })).toMatchObject({
      'exclusion/service': 'held',
      'exclusion/effect': 'held',
      fencing: 'held',
    })
  })

  it('gets the options of the service from the plan', () => {
    const workload = { startMs: [0, 50], workMs: 1_000 }
    const changes = { workload, faults: [crash], services: { lockd: { savesLeases: false } } }
    expect(verdictsOf(lockdLease, changes)).toMatchObject({
      'exclusion/service': 'violated',
      fencing: 'violated',
    })
  })

  it('is shown to the checkers as soon as the data change', () => {
    const facts: FactEvent[] = []
    const at = { node: 'client-1', event: 'granted' } as const
    const pause = { kind: 'pause', node: 'client-1', at, forMs: 15_000 } as const
    run(planned(lockdLease, { clients: 1, faults: [pause] }), {
      algorithm: lockdLease,
      fact: (event) => facts.push(event),
    })
    const grants = facts.filter(({ kind }) => kind.startsWith('service-'))
    expect(grants.map(({ kind }) => kind)).toEqual(['service-granted', 'service-revoked'])
    expect(grants[1]).toMatchObject({ cause: 'expired' })
    expect((grants[1]?.atMs ?? 0) - (grants[0]?.atMs ?? 0)).toBe(10_000)
  })

  it('gets random plans with faults on its servers', () => {
    const nodes = Array.from({ length: 200 }, (_, seed) => drawPlan(lockdLease, seed)).flatMap(
      ({ faults }) => faults.flatMap((fault) => ('node' in fault ? fault.node : [])),
    )
    expect(nodes).toContain('lockd')
  })
})

describe('a mistake in a service', () => {
  const failure = (change: Partial<AnyService>): unknown => {
    const lock = onChanged(lockdLease, () => ({ ...(lockd as AnyService), ...change }))
    try {
      run(planned(lock), { algorithm: lock })
    } catch (error) {
      return error
    }
    return undefined
  }

  it.each<[string, Partial<AnyService>, string]>([
    [
      'an error in step',
      {
        step() {
          throw new TypeError('no such lease')
        },
      },
      'ms: the service lockd threw TypeError: no such lease (request)',
    ],
    [
      'an error in create',
      {
        create() {
          throw new TypeError('no disk')
        },
      },
      'the service lockd threw TypeError: no disk (create)',
    ],
    [
      'an answer that is no reply',
      {
        step(_state, input, _nowMs, out) {
          if (input.kind === 'request') out.reply(input, true as never)
        },
      },
      'out.reply takes ok(value) or refused(code)',
    ],
    [
      'an answer to something else than a request',
      { step: (_state, _input, _nowMs, out) => out.reply({} as never, ok(1)) },
      'out.reply takes the request that is answered',
    ],
    [
      'a time that is no number',
      { wakeAtMs: () => undefined as never },
      'returned undefined, expected',
    ],
    [
      'a time that is always over',
      { wakeAtMs: () => 0 },
      'returned 0, after the tick at 0; step must',
    ],
  ])('is reported with its place: %s', (_what, change, message) => {
    const error = failure(change)
    expect(error).toBeInstanceOf(SimulationError)
    expect((error as Error).message).toContain(message)
  })
})

describe('a changed service', () => {
  it.each(['redlock', 'db-insert', 'etcd-mutex', 'zk-sequential'])(
    'that does the same gives the same runs: %s',
    (name) => {
      const algorithm = algorithmNamed(name)
      const copy = onChanged(algorithm, (service) => ({ ...service }))
      for (let seed = 0; seed < 20; seed++) {
        const plan = drawPlan(algorithm, seed)
        expect(run(plan, { algorithm: copy }).hash).toBe(run(plan).hash)
      }
    },
  )

  it('affects no other lock', () => {
    const algorithm = algorithmNamed('redis-set-px')
    const { hash } = run(planned(algorithm))
    const silent = onChanged(algorithm, (service) => ({ ...service, step: () => undefined }))
    expect(run(planned(silent), { algorithm: silent }).hash).not.toBe(hash)
    expect(run(planned(algorithm)).hash).toBe(hash)
    expect(algorithms).not.toContain(silent)
    expect(services.redis.name).toBe('redis')
  })
})
