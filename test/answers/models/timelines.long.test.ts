/** Whole runs of published timelines: what fails, what prevents it, and what must not fail. */

import { describe, expect, it } from 'vitest'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import type { RunResult } from '../../../runs/engine/run/run-plan.ts'
import { planScenario, scenarioNamed } from '../../../runs/plans/scenarios/index.ts'
import type { Overrides } from '../../../runs/plans/scenarios/index.ts'

const SEEDS = [1, 2, 3, 42, 1_000_003]

const planOf = (lock: string, scenario: string, seed: number, overrides?: Overrides): Plan => {
  const plan = planScenario(scenarioNamed(scenario), algorithmNamed(lock), seed, overrides)
  if ('skip' in plan) throw new Error(plan.skip)
  return plan
}

const verdictOf = (result: RunResult, guarantee: string): string | undefined =>
  result.verdicts.find((verdict) => verdict.guarantee === guarantee)?.verdict

/** The verdicts on the guarantee for all seeds, without repetition. */
const across = (
  guarantee: string,
  lock: string,
  scenario: string,
  overrides?: Overrides,
  change: Partial<PlanInput> = {},
): (string | undefined)[] => [
  ...new Set(
    SEEDS.map((seed) => {
      const plan = parsePlan({ ...planOf(lock, scenario, seed, overrides), ...change })
      return verdictOf(run(plan), guarantee)
    }),
  ),
]

const set = (parameters: Overrides['parameters']): Overrides => ({ parameters: parameters ?? {} })

describe('a pause after the grant (Kleppmann’s first figure)', () => {
  it('violates exclusion/effect with Redlock although exclusion/validity held', () => {
    expect(across('exclusion/effect', 'redlock', 'gc-pause')).toEqual(['violated'])
    expect(across('exclusion/validity', 'redlock', 'gc-pause')).toEqual(['held'])
  })

  it('names the stale write', () => {
    const { verdicts } = run(planOf('redlock', 'gc-pause', 42))
    const effect = verdicts.find(({ guarantee }) => guarantee === 'exclusion/effect')
    expect(effect?.witness?.events.at(-1)).toMatchObject({
      kind: 'store-written',
      client: 'client-1',
    })
    expect(effect?.witness?.proof.at(-1)).toBe(
      'client-1 overwrote the value that client-2 had written.',
    )
  })

  it.each(['writes', 'all'] as const)('is fixed by tokens and fencing of %s', (fencing) => {
    const fenced = { parameters: { tokenCounter: true }, fencing }
    expect(across('exclusion/effect', 'redlock', 'gc-pause', fenced)).toEqual(['held'])
    expect(across('exclusion/effect', 'zk-sequential', 'gc-pause', { fencing })).toEqual(['held'])
    const stale: unknown[] = []
    run(planOf('redlock', 'gc-pause', 42, fenced), {
      fact: (event) => event.kind === 'store-refused' && stale.push(event),
    })
    expect(stale).toMatchObject([{ client: 'client-1', operation: 'write', token: 1, highest: 2 }])
  })

  it('affects ZooKeeper’s lock too, like every lock that expires', () => {
    expect(across('exclusion/effect', 'zk-sequential', 'gc-pause')).toEqual(['violated'])
  })

  it('does not affect a lock that never expires', () => {
    expect(across('exclusion/effect', 'db-insert', 'gc-pause')).toEqual(['held'])
  })
})

describe('a pause between request and reply', () => {
  it('is detected by the check of the elapsed time', () => {
    expect(across('exclusion/effect', 'redlock', 'pause-in-flight')).toEqual(['held'])
  })

  it('is not detected without it', () => {
    const unchecked = set({ elapsedCheck: false })
    expect(across('exclusion/effect', 'redlock', 'pause-in-flight', unchecked)).toEqual([
      'violated',
    ])
  })

  it('is not detected if the wall clock was set back meanwhile, but with a monotonic clock it is', () => {
    expect(across('exclusion/effect', 'redlock', 'client-clock-back')).toEqual(['violated'])
    const monotonic = set({ clock: 'monotonic' })
    expect(across('exclusion/effect', 'redlock', 'client-clock-back', monotonic)).toEqual(['held'])
  })

  it('is not detected by a monotonic clock if the machine was suspended, but by a wall clock it is', () => {
    expect(across('exclusion/effect', 'redlock', 'vm-suspend')).toEqual(['violated'])
    const wall = set({ clock: 'wall' })
    expect(across('exclusion/effect', 'redlock', 'vm-suspend', wall)).toEqual(['held'])
  })

  it('is never detected if it falls after the check', () => {
    for (const clock of ['wall', 'monotonic']) {
      expect(across('exclusion/effect', 'redlock', 'pause-after-check', set({ clock }))).toEqual([
        'violated',
      ])
    }
  })
})

describe('a clock that jumps on one of five servers', () => {
  it('violates even exclusion/validity if only a bare majority holds the lock', () => {
    expect(across('exclusion/validity', 'redlock', 'clock-jump')).toEqual(['violated'])
  })

  it('violates nothing if all five hold it', () => {
    for (const guarantee of ['exclusion/service', 'exclusion/belief', 'exclusion/effect']) {
      expect(across(guarantee, 'redlock', 'clock-jump-all-held')).toEqual(['held'])
    }
  })

  it('violates nothing if keys expire by a monotonic clock, or if the clock is slewed', () => {
    const services = { redis: { expiryClock: 'monotonic' } }
    expect(across('exclusion/validity', 'redlock', 'clock-jump', undefined, { services })).toEqual([
      'held',
    ])
    const { faults } = planOf('redlock', 'clock-jump', 1)
    const slewed = faults.map((fault) =>
      fault.kind === 'clock'
        ? ({ kind: 'clock', node: fault.node, at: fault.at, slewPpm: 500, forMs: 100_000 } as const)
        : fault,
    )
    expect(
      across('exclusion/validity', 'redlock', 'clock-jump', undefined, { faults: slewed }),
    ).toEqual(['held'])
  })

  it('does not affect ZooKeeper', () => {
    expect(across('exclusion/belief', 'zk-sequential', 'clock-jump')).toEqual(['held'])
  })
})

describe('a server that forgets', () => {
  it('lets two clients have a majority', () => {
    expect(across('exclusion/validity', 'redlock', 'crash-restart')).toEqual(['violated'])
    expect(across('exclusion/service', 'redlock', 'crash-restart')).toEqual(['violated'])
  })

  it('does no harm with fsync at every write, or if it stays down for a TTL', () => {
    for (const redis of [{ persistence: 'always' }, { delayedRestartMs: 10_001 }]) {
      const repaired = { services: { redis } }
      expect(across('exclusion/validity', 'redlock', 'crash-restart', undefined, repaired)).toEqual(
        ['held'],
      )
    }
  })

  it('does no harm with the parameter for delayed restarts', () => {
    const delayed = set({ delayedRestart: true })
    expect(across('exclusion/validity', 'redlock', 'crash-restart', delayed)).toEqual(['held'])
  })

  it('does harm again if the clock that measures the delay jumps', () => {
    const { faults } = planOf('redlock', 'crash-restart', 1)
    const change = {
      services: { redis: { delayedRestartMs: 10_001 } },
      faults: [...faults, { kind: 'clock' as const, node: 'redis-3', at: 1_250, jumpMs: 10_001 }],
    }
    expect(across('exclusion/validity', 'redlock', 'crash-restart', undefined, change)).toEqual([
      'violated',
    ])
  })
})

describe('clocks of servers that run 2 % fast', () => {
  it('violate exclusion/validity with the usual allowance, but not with one of 2 %', () => {
    expect(across('exclusion/validity', 'redlock', 'rate-drift')).toEqual(['violated'])
    const allowed = set({ driftPerMille: 20 })
    expect(across('exclusion/validity', 'redlock', 'rate-drift', allowed)).toEqual(['held'])
  })
})

describe('a failover to a replica that is behind', () => {
  it.each(['redis-set-px', 'redis-setnx-getset', 'db-insert', 'db-for-update'])(
    'gives the lock of %s away',
    (lock) => {
      expect(across('exclusion/service', lock, 'failover')).toEqual(['violated'])
      expect(across('exclusion/effect', lock, 'failover')).toEqual(['violated'])
    },
  )

  it('does no harm if a majority must agree', () => {
    expect(across('exclusion/service', 'zk-sequential', 'failover')).toEqual(['held'])
    expect(across('exclusion/effect', 'zk-sequential', 'failover')).toEqual(['held'])
  })
})

describe('late messages', () => {
  it('a late write violates exclusion/effect, and only the store can detect it', () => {
    expect(across('exclusion/effect', 'redlock', 'late-write')).toEqual(['violated'])
    expect(across('exclusion/validity', 'redlock', 'late-write')).toEqual(['held'])
    const fenced: Overrides = { parameters: { tokenCounter: true }, fencing: 'writes' }
    expect(across('exclusion/effect', 'redlock', 'late-write', fenced)).toEqual(['held'])
  })

  it('a late request arrives after its client has released, and violates nothing, because no client uses its value', () => {
    expect(across('exclusion/effect', 'redlock', 'late-request')).toEqual(['held'])
    const lands: number[] = []
    const releases: number[] = []
    run(planOf('redlock', 'late-request', 42), {
      record(event) {
        if (event.kind === 'request-arrived' && event.message === 4) lands.push(event.atMs)
        if (event.kind === 'released' && event.hold === 'client-1#1') releases.push(event.atMs)
      },
    })
    expect(lands).toHaveLength(1)
    expect(lands[0]).toBeGreaterThan(releases[0] ?? Infinity)
  })
})

describe('no fault at all', () => {
  it('redis-setnx-getset-published grants twice, because its 60 seconds are 60 ms', () => {
    expect(across('exclusion/belief', 'redis-setnx-getset-published', 'calm')).toEqual(['violated'])
  })

  it('zk-sequential-published grants twice if the holder takes longer than the wait', () => {
    expect(across('exclusion/belief', 'zk-sequential-published', 'slow-holder')).toEqual([
      'violated',
    ])
    expect(across('exclusion/belief', 'zk-sequential', 'slow-holder')).toEqual(['held'])
  })

  it.each([
    'redis-setnx-getset',
    'redis-set-px',
    'redlock',
    'zk-sequential',
    'db-insert',
    'db-for-update',
  ])('%s keeps every kind of exclusion', (lock) => {
    for (const guarantee of ['exclusion/belief', 'exclusion/effect', 'lost-update', 'ownership']) {
      expect([guarantee, ...across(guarantee, lock, 'calm')]).toEqual([guarantee, 'held'])
    }
  })
})
