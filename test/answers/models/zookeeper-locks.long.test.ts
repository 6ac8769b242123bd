/** Whole runs of the ZooKeeper locks: the recipe holds its guarantees, the published code does not. */

import { describe, expect, it } from 'vitest'

import { algorithms } from '#algorithms'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { seeds } from '../../support/helpers/seeds.ts'

const base = {
  format: 'locksim-plan/1',
  clients: 3,
  rounds: 2,
  workload: { workMs: 1_000 },
  horizonMs: 600_000,
} as const

const verdictsOf = (input: Omit<PlanInput, 'format'>): Readonly<Record<string, string>> => {
  const { verdicts } = run(parsePlan({ ...base, ...input }))
  return Object.fromEntries(verdicts.map(({ guarantee, verdict }) => [guarantee, verdict]))
}

/** A plan without its lock. */
type Story = Omit<PlanInput, 'format' | 'algorithm'>

const servers = ['zookeeper-1', 'zookeeper-2', 'zookeeper-3']

describe('zk-sequential', () => {
  const algorithm = 'zk-sequential'

  it('asks again if it gave up before the directory of the lock existed', () => {
    const at = { node: 'client-1', event: 'acquiring', afterMs: 10_600 } as const
    const story: Story = {
      seed: 1094053298,
      clients: 1,
      rounds: 1,
      network: { latencyMs: { minMs: 0, maxMs: 23 } },
      faults: [
        { kind: 'pause', node: 'zookeeper-3', at: 0, forMs: 49_000 },
        { kind: 'pause', node: 'zookeeper-1', at, forMs: 50_000 },
      ],
      progressWithinMs: 90_000,
    }
    expect(verdictsOf({ ...story, algorithm })['deadlock-freedom']).toBe('held')
  })

  it('does not blame one client for the delete of another, if a new leader commits both at once', () => {
    const story: Story = {
      seed: 1745949938,
      clients: 3,
      rounds: 3,
      workload: { workMs: 5100, thinkMs: 0 },
      network: { latencyMs: { minMs: 1, maxMs: 25 } },
      faults: [
        {
          kind: 'crash',
          node: 'zookeeper-1',
          at: { node: 'client-2', event: 'releasing', nth: 2 },
          forMs: 74000,
        },
        {
          kind: 'pause',
          node: 'zookeeper-2',
          at: { node: 'client-2', event: 'releasing', nth: 2, afterMs: 74490 },
          forMs: 11000,
        },
        {
          kind: 'crash',
          node: 'zookeeper-3',
          at: { node: 'client-1', event: 'releasing' },
          forMs: 86000,
        },
      ],
      progressWithinMs: 90000,
    }
    expect(verdictsOf({ algorithm, ...story })).toMatchObject({ ownership: 'held' })
  })

  it('excludes on one, three and five servers', () => {
    for (const count of [1, 3, 5]) {
      expect(verdictsOf({ algorithm: 'zk-sequential', servers: count })).toMatchObject({
        'exclusion/service': 'held',
        'exclusion/belief': 'held',
        'exclusion/effect': 'held',
        fencing: 'held',
        ownership: 'held',
        'deadlock-freedom': 'held',
      })
    }
  })

  it('holds its guarantees when any one server crashes in the middle', () => {
    for (const node of servers) {
      const verdicts = verdictsOf({
        algorithm: 'zk-sequential',
        faults: [{ kind: 'crash', node, at: 1_500, forMs: 20_000 }],
      })
      expect(Object.values(verdicts)).not.toContain('violated')
    }
  })

  it('keeps a grant that its leader committed, even if the leader loses its disk before any follower learns of it', () => {
    // A client of the leader may learn of its grant at that moment.
    for (const seed of seeds(120)) {
      const at = { node: 'client-1', event: 'granted' } as const
      const verdicts = verdictsOf({
        algorithm,
        seed,
        network: { latencyMs: { minMs: 0.5, maxMs: 50 } },
        faults: [
          { kind: 'crash', node: 'zookeeper-3', at, forMs: 5_000, silent: true, losesDisk: true },
        ],
      })
      expect(verdicts, `seed ${seed}`).toMatchObject({ 'exclusion/service': 'held' })
    }
  })

  it('has two clients that believe they hold it if one sleeps past its session, and the token protects the store', () => {
    const asleep: Story = {
      workload: { workMs: 5_000 },
      faults: [
        {
          kind: 'pause',
          node: 'client-1',
          at: { node: 'client-1', event: 'granted', afterMs: 2_000 },
          forMs: 33_000,
        },
      ],
    }
    expect(verdictsOf({ algorithm, ...asleep })).toMatchObject({
      'exclusion/service': 'held',
      'exclusion/belief': 'violated',
      fencing: 'held',
    })
    expect(verdictsOf({ algorithm, ...asleep, store: { fencing: 'all' } })).toMatchObject({
      'exclusion/effect': 'held',
      'lost-update': 'held',
    })
  })

  it('is safe in a partition only if it stops on a lost connection', () => {
    const cut: Story = {
      workload: { workMs: 45_000 },
      faults: [
        {
          kind: 'partition',
          groups: [['client-1'], servers],
          at: { node: 'client-1', event: 'granted', afterMs: 1_000 },
          forMs: 100_000,
        },
      ],
    }
    expect(verdictsOf({ algorithm, ...cut })).toMatchObject({ 'exclusion/belief': 'held' })
    expect(
      verdictsOf({ algorithm, ...cut, parameters: { stopOnDisconnect: false } }),
    ).toMatchObject({
      'exclusion/belief': 'violated',
    })
  })

  it('never violates a guarantee of the servers under drawn faults', () => {
    const lock = algorithms.find(({ name }) => name === 'zk-sequential')
    if (lock === undefined) throw new Error('not listed')
    const guarantees = ['exclusion/service', 'fencing', 'ownership', 'deadlock-freedom']
    const broken: string[] = []
    for (const seed of seeds(150)) {
      for (const { guarantee, verdict, evidence } of run(drawPlan(lock, seed)).verdicts) {
        if (verdict === 'violated' && guarantees.includes(guarantee))
          broken.push(`${seed}: ${evidence}`)
      }
    }
    expect(broken).toEqual([])
  })

  it('finds its node again when the reply to its create is lost', () => {
    const verdicts = verdictsOf({
      algorithm: 'zk-sequential',
      faults: servers.map((from) => ({
        kind: 'message' as const,
        from,
        to: 'client-1',
        operation: 'create',
        action: 'lose' as const,
        at: 0,
        count: 2,
      })),
    })
    expect(Object.values(verdicts)).not.toContain('violated')
  })
})

describe('zk-sequential-published', () => {
  const algorithm = 'zk-sequential-published'

  it('grants the lock after a wait of one session timeout, without any fault', () => {
    expect(verdictsOf({ algorithm, workload: { workMs: 35_000 } })).toMatchObject({
      'exclusion/service': 'held',
      'exclusion/belief': 'violated',
      'lost-update': 'violated',
    })
  })

  it('grants the lock to the next client when a waiting one crashes', () => {
    const plan: Story = {
      workload: { workMs: 20_000, startMs: [0, 100, 11_000] },
      rounds: 1,
      faults: [{ kind: 'crash', node: 'client-2', at: 5_000 }],
      parameters: { sessionTimeoutMs: 10_000 },
    }
    expect(verdictsOf({ algorithm, ...plan })).toMatchObject({ 'exclusion/belief': 'violated' })
    expect(verdictsOf({ algorithm: 'zk-sequential', ...plan })).toMatchObject({
      'exclusion/belief': 'held',
    })
  })

  it('grants the lock to a waiting client whose connection breaks', () => {
    const plan: Story = {
      clients: 2,
      workload: { workMs: 25_000, startMs: [0, 500] },
      rounds: 1,
      faults: [{ kind: 'partition', groups: [['client-2'], servers], at: 1_000, forMs: 22_000 }],
    }
    expect(verdictsOf({ algorithm, ...plan })).toMatchObject({ 'exclusion/belief': 'violated' })
    expect(verdictsOf({ algorithm: 'zk-sequential', ...plan })).toMatchObject({
      'exclusion/belief': 'held',
    })
  })
})

describe('the herd', () => {
  const wakeUps = (algorithm: string, clients: number): number =>
    run(parsePlan({ ...base, algorithm, clients, rounds: 1 })).costs.wakeUps

  it('grows with the square of the waiting clients if all watch one directory, but not in a queue', () => {
    for (const queue of ['zk-sequential', 'curator-mutex']) {
      expect(wakeUps(queue, 16)).toBeLessThan(wakeUps(queue, 8) * 2.2)
      expect(wakeUps(queue, 16)).toBeLessThan(wakeUps('zk-ephemeral', 16) / 2)
    }
    expect(wakeUps('zk-ephemeral', 16)).toBeGreaterThan(wakeUps('zk-ephemeral', 8) * 3)
  })
})

describe('with the token of the node and a store that checks it', () => {
  it.each([
    ['zk-sequential', {}],
    ['curator-mutex', { token: true }],
    ['zk-ephemeral', { token: true, looksAgain: true, checksOwner: true }],
  ])('%s keeps the store safe, whatever faults are drawn', (name, parameters) => {
    const lock = algorithms.find((each) => each.name === name)
    if (lock === undefined) throw new Error('not listed')
    const guarantees = [
      'exclusion/service',
      'exclusion/effect',
      'fencing',
      'lost-update',
      'fairness',
    ]
    const broken: string[] = []
    for (const seed of seeds(150)) {
      const plan = parsePlan({ ...drawPlan(lock, seed), parameters, store: { fencing: 'all' } })
      for (const { guarantee, verdict, evidence } of run(plan).verdicts) {
        if (verdict === 'violated' && guarantees.includes(guarantee))
          broken.push(`${seed}: ${evidence}`)
      }
    }
    expect(broken).toEqual([])
  })
})

describe('zk-sequential-published', () => {
  it('is as safe as the recipe with every defect repaired except for re-entry', () => {
    const lock = algorithms.find(({ name }) => name === 'zk-sequential-published')
    if (lock === undefined) throw new Error('not listed')
    const parameters = {
      awaitResult: 'obeyed',
      judgeAgain: true,
      eventsAsGrants: false,
      latchFirst: true,
      cleansUp: true,
      closesAnyway: true,
      toleratesRoot: true,
      tellsLoss: true,
      token: true,
    }
    for (const seed of seeds(150)) {
      const drawn = drawPlan(lock, seed)
      // Tokens start again when a majority has lost its disk.
      if (drawn.faults.filter((fault) => 'losesDisk' in fault).length > 1) continue
      const workload = { ...drawn.workload, nested: false }
      const plan = parsePlan({ ...drawn, workload, parameters, store: { fencing: 'all' } })
      const broken = run(plan).verdicts.filter(({ verdict }) => verdict === 'violated')
      expect(broken.filter(({ guarantee }) => guarantee !== 'exclusion/belief')).toEqual([])
    }
  })
})
