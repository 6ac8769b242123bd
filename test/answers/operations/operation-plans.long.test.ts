import { describe, expect, it } from 'vitest'
import { diagnose } from '../../../runs/explain/diagnosis/diagnose.ts'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { planFor } from '../../../runs/plans/random/request.ts'
import type { Plan, ScenarioPlan } from '../../../runs/engine/plan/plan.ts'
import type { RunRequest } from '../../../runs/engine/plan/repeat.ts'
import { run, Runner } from '../../../runs/engine/runner/runner.ts'
import { trialPlan } from '../../../runs/engine/runner/trial.ts'
import { weakenings } from '../../../runs/explain/shrink/weaken.ts'
import { lockOf } from '../../../runs/user-code/threads/load-in-thread.ts'
import { SEARCHES } from '../../../runs/user-code/threads/similar-runs.ts'
import { pauseAt } from '../../../runs/engine/workloads/operation/job-troubles.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { seeds } from '../../support/helpers/seeds.ts'

const pathOf = (name: string): string =>
  `./test/answers/operations/apps/${name.replace('#', '.sim.mjs#')}`
const load = async (name: string) => (await lockOf(pathOf(name))).lock

const verdictUnder = async (name: string, request: RunRequest) => {
  const algorithm = await load(name)
  const plan = planFor(algorithm, request)
  if ('skip' in plan) return plan.skip
  const { verdicts, landed } = run(plan, { algorithm })
  expect(landed).toHaveLength(plan.faults.length)
  return verdicts.find(({ guarantee }) => guarantee === 'invariant')?.verdict
}

describe('a scenario for an operation', () => {
  it.each(['gc-pause', 'late-write', 'crash-restart', 'failover', 'clock-jump'])(
    '%s loses an update without a token, and none with it',
    async (scenario) => {
      expect(await verdictUnder('balance#faulty', { scenario })).toBe('violated')
      expect(await verdictUnder('balance#repaired', { scenario })).toBe('held')
    },
  )

  it('calm shows a race, and no failure that needs a fault', async () => {
    expect(await verdictUnder('signup#faulty', { scenario: 'calm' })).toBe('violated')
    expect(await verdictUnder('balance#faulty', { scenario: 'calm' })).toBe('held')
  })

  it('has enough clients to overfill a semaphore, unless the user sets their number', async () => {
    expect(await verdictUnder('semaphore#half', { scenario: 'gc-pause' })).toBe('violated')
    expect(await verdictUnder('semaphore#half', { scenario: 'gc-pause', clients: 2 })).toBe('held')
  })

  it('keeps a rival outside the paused process', async () => {
    expect(await verdictUnder('balance#faulty', { scenario: 'gc-pause', perProcess: 2 })).toBe(
      'violated',
    )
  })

  it('says why it does not apply, and what to use', async () => {
    const { code, out } = await locksim(`run ${pathOf('balance#faulty')} --scenario slow-holder`)
    expect(out).toMatch(/does not apply to balance: .*; use fuzz, or one of calm, gc-pause/)
    expect(code).toBe(4)
    expect(await verdictUnder('transfer#repaired', { scenario: 'failover' })).toContain(
      'neither setup nor invariant',
    )
  })
})

describe('shrinking a plan of an operation', () => {
  const shrunk = async (name: string, fields: ScenarioPlan) => {
    const algorithm = await load(name)
    const target = { runner: new Runner(algorithm), guarantee: 'invariant' } as const
    const { plan } = await SEARCHES.smallest(algorithm, trialPlan(algorithm, fields), target, {})
    return { plan, ending: diagnose(target, plan)?.ending.name }
  }

  it('removes a client with its script, and brings the pause and its rival near the lease', async () => {
    const { plan, ending } = await shrunk('balance#faulty', {
      clients: 3,
      workload: { scripts: [[{ atMs: 40_000 }], [{}, {}], [{ atMs: 29_950 }]] },
      faults: [pauseAt({ client: 'client-2', nth: 3, forMs: 30_000 })],
    })
    const nearLease: unknown = expect.closeTo(5_000, -3)
    expect(plan).toMatchObject({
      clients: 2,
      workload: { startMs: [0, nearLease] },
      faults: [{ node: 'client-1', forMs: nearLease }],
    })
    expect([plan.workload.scripts, ending]).toEqual([undefined, 'late'])
  })

  it('keeps the name of the failure', async () => {
    const plan = planFor(await load('balance#faulty'), { scenario: 'crash-restart' }) as Plan
    expect((await shrunk('balance#faulty', plan)).ending).toBe('forgets')
  })

  it('moves no fault into setup, and tries no other work', async () => {
    const algorithm = await load('transfer#half')
    const plan = trialPlan(algorithm, {
      faults: [pauseAt({ client: 'client-1', nth: 1, forMs: 9 })],
    })
    const weaker = [...weakenings(plan, new Runner(algorithm))]
    const aims = weaker.flatMap(({ faults }) =>
      faults.map(({ at }) => (typeof at === 'number' ? at : at.node)),
    )
    expect(aims).toContain('client-1')
    expect(aims.filter((aim) => !String(aim).startsWith('client-'))).toEqual([])
    expect(weaker.filter(({ workload }) => workload.workMs !== plan.workload.workMs)).toEqual([])
  })
})

describe('what is only for locks', () => {
  it.each([
    ['matrix', 'use: npx locksim fuzz'],
    ['describe', 'use: npx locksim fuzz'],
    ['play --no-open', '--scenario gc-pause --open'],
    ['run --servers 3', 'the servers that its code connects to'],
  ])('%s refuses an operation', async (command, text) => {
    const { code, err } = await locksim(`${command} ${pathOf('balance#faulty')}`)
    expect(err).toContain('does not apply to the operation balance')
    expect(err).toContain(text)
    expect(code).toBe(2)
  })
})

it('a drawn fault waits for a request of the first client of a process, which states them all', async () => {
  const operation = await load('balance#faulty')
  const nodes = seeds(500)
    .map((seed) => drawPlan(operation, seed))
    .filter(({ workload }) => workload.clientsPerProcess === 2)
    .flatMap(({ faults }) => faults.flatMap(({ at }) => (typeof at === 'object' ? at.node : [])))
  expect(new Set(nodes.filter((node) => node.startsWith('client-')))).toEqual(
    new Set(['client-1', 'client-3']),
  )
})
