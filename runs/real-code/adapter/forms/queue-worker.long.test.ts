/** Modules that register a handler: job queues. */

import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import type { FactEvent } from '#sim'
import { realModule } from '../../../../test/support/helpers/real-module.ts'
import { effectOfPause, queuePausePlan } from '../../../../test/fidelity/real/queue-pause.ts'
import { diagnose } from '../../../explain/diagnosis/diagnose.ts'
import { drawPlan } from '../../../plans/random/draw.ts'
import { answerPause } from '../../../commands/limit/answer-pause.ts'
import { parsePlan, PLAN_FORMAT } from '../../../engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../../engine/plan/plan.ts'
import { run, Runner } from '../../../engine/runner/runner.ts'
import { planScenario, scenarioNamed } from '../../../plans/scenarios/index.ts'
import { isRealCode } from '../../../user-code/load/real-code.ts'
import '../../../user-code/load/node-host.ts'
import { loadRealLock } from '../load-real-lock.ts'

const load = (file: string): AnyLock => loadRealLock(file, file).lock
const lockOf = (source: string): AnyLock => load(realModule({ 'queue.sim.mjs': source }))
const packaged = (name: string): AnyLock =>
  load(join(import.meta.dirname, `../../../../test/packages/queues/${name}.sim.ts`))

const planOf = ({ name }: AnyLock, input: Partial<PlanInput>): Plan =>
  parsePlan({ format: PLAN_FORMAT, algorithm: name, ...input })

const play = (algorithm: AnyLock, plan: Plan) => {
  const facts: FactEvent[] = []
  const { verdicts, why, hash } = run(plan, { algorithm, fact: (event) => facts.push(event) })
  const violated = verdicts.flatMap((one) => (one.verdict === 'violated' ? one.guarantee : []))
  const grants = facts.filter(({ kind }) => kind === 'granted')
  return { facts, violated, grants, why, hash }
}

const ONCE = '{ jobId: name, removeOnComplete: true, removeOnFail: true }'
const bullmq = (job = ONCE, worker = '', before = ''): string => `
import { Queue, Worker } from 'bullmq'
const connection = { host: 'redis' }
const queue = new Queue('jobs', { connection }).on('error', () => {})
export const add = async (name) => { ${before}; await queue.add(name, {}, ${job}) }
export const register = (handler) => new Worker('jobs', handler, { connection, ${worker} }).on('error', () => {})`

const GRANTED = { node: 'client-1', event: 'granted' } as const

describe.each([
  ['bull', 'another worker runs the job during the pause'],
  ['bullmq', 'another worker runs the job during the pause'],
  ['groupmq', 'no worker gets a job any more'],
  ['kue', 'another worker runs the job during the pause'],
])('%s', (name, effect) => {
  it('does the rounds of all clients without a violation, and with the same hash each time', () => {
    const lock = packaged(name)
    const plan = planOf(lock, { clients: 3, rounds: 3 })
    const { violated, grants, why, hash } = play(lock, plan)
    expect([violated, grants.length, why]).toEqual([[], 9, 'finished'])
    expect(play(lock, plan).hash).toBe(hash)
  })

  it(`under a pause: ${effect}`, () => {
    const lock = packaged(name)
    expect(effectOfPause(play(lock, queuePausePlan(lock.name)).facts)).toBe(effect)
  })
})

describe('a job queue', () => {
  it('is real code, whatever its file is called', () => {
    expect(isRealCode(realModule({ 'worker.mjs': bullmq() }))).toBe(true)
  })

  it('has the key that ends in :lock and expires, its lease, and the time of a takeover', () => {
    const lock = lockOf(bullmq())
    expect(lock.steps).toContain(
      'The lock is the key "bull:jobs:lock:lock", which expires after 30,000 ms.',
    )
    // Two checks for stalled jobs, 30 s apart.
    expect(lock.realCode?.observed.jobQueue?.takeoverMs).toBeGreaterThan(60_000)
    expect(lock.realCode?.observed.jobQueue?.takeoverMs).toBeLessThan(65_000)
  })

  it('is paused by gc-pause until the job has been taken over', () => {
    const lock = lockOf(bullmq())
    const plan = planScenario(scenarioNamed('gc-pause'), lock, 0) as Plan
    expect(play(lock, plan).violated).toContain('exclusion/effect')
    const target = { runner: new Runner(lock), guarantee: 'exclusion/effect' } as const
    expect(diagnose(target, plan)?.ending.way).toBe('paused')
  })

  it('has no deadlock when workers start late, crash or are paused', () => {
    const lock = lockOf(bullmq())
    for (let seed = 0; seed < 12; seed++) {
      const under = ['none', 'client-crash', 'client-pause'][seed % 3] as string
      const plan = { ...(drawPlan(lock, seed, { under }) as Plan), horizonMs: 900_000 }
      const { violated, why } = play(lock, plan)
      expect([seed, violated.includes('deadlock-freedom'), why]).toEqual([seed, false, 'finished'])
    }
  })

  it('shows two handlers that run at once in one worker', () => {
    const lock = lockOf(bullmq(ONCE, 'concurrency: 2'))
    const faults = [{ kind: 'pause', node: 'client-1', at: GRANTED, forMs: 40_000 }] as const
    const input = { clients: 1, workload: { workMs: 100_000 }, faults: [...faults] }
    const { violated, grants } = play(lock, planOf(lock, { ...input, horizonMs: 400_000 }))
    expect(grants.map(({ node }) => node)).toEqual(['client-1', 'client-1'])
    expect(violated).toContain('exclusion/effect')
  })

  it('gives the next hold the job that is taken in the request which completes the last one', () => {
    const lock = lockOf(bullmq('{}', '', 'await queue.setGlobalConcurrency(1)'))
    const plan = planOf(lock, { clients: 1, rounds: 3, workload: { workMs: 5_000 } })
    const { facts, violated } = play(lock, plan)
    const served = facts.flatMap((fact) => (fact.kind === 'service-granted' ? fact.hold : []))
    const causes = facts.flatMap((fact) => (fact.kind === 'service-revoked' ? fact.cause : []))
    expect(served.slice(0, 3)).toEqual(['client-1#1', 'client-1#2', 'client-1#3'])
    expect([violated, causes]).toEqual([[], ['request', 'request', 'request']])
  })

  it('does not take a renewal that is sent again during the release for a new grant', () => {
    const lock = lockOf(bullmq())
    const plan = planOf(lock, {
      clients: 1,
      rounds: 2,
      workload: { workMs: 15_000 },
      services: { redis: { persistence: 'always' } },
      faults: [{ kind: 'crash', node: 'redis', at: GRANTED, forMs: 0, silent: true }],
    })
    expect(play(lock, plan)).toMatchObject({ violated: [], why: 'finished' })
  })

  it('passes the job to token, and tells a careful worker that it is lost', () => {
    const source = bullmq()
      .replace('(handler) =>', '(handler, lost) =>')
      .concat(".on('lockRenewalFailed', () => lost('not renewed'))")
    const lock = lockOf(`${source}\nexport const token = (job) => job.attemptsStarted`)
    const plan = planOf(lock, {
      workload: { startMs: [0, 1_000], workMs: 100_000, careful: true },
      faults: [{ kind: 'pause', node: 'client-1', at: GRANTED, forMs: 70_000 }],
      horizonMs: 400_000,
    })
    const { facts, grants } = play(lock, plan)
    expect(grants.slice(0, 2)).toMatchObject([{ token: 1 }, { token: 2 }])
    expect(facts).toContainEqual(
      expect.objectContaining({ kind: 'write-skipped', why: 'not renewed' }),
    )
  })

  it('has the requests of its own work checked', () => {
    const lock = lockOf(`${bullmq()}
export const work = async (job) => {
  await fetch('http://shop/' + job.id)
  await fetch('http://shop/' + job.id, { method: 'POST' })
}
export const services = { shop: () => ({ status: 200 }) }`)
    const under = (name: string) => play(lock, planScenario(scenarioNamed(name), lock, 0) as Plan)
    expect(under('calm').violated).toEqual([])
    expect(under('gc-pause').violated).toContain('exclusion/effect')
  })

  it('is not blamed for a producer whose connection hangs', () => {
    const lock = lockOf(bullmq())
    const stuck = { from: 'producer', to: 'redis', at: GRANTED, byMs: 900_000 }
    const plan = planOf(lock, { faults: [{ kind: 'message', action: 'delay', ...stuck }] })
    expect(play(lock, plan)).toMatchObject({ violated: [], why: 'finished' })
  })

  it('names the dead connection on which the workers of bull wait after a loss of power', () => {
    const lock = packaged('bull')
    const at = { node: 'client-1', event: 'released', afterMs: 50 } as const
    const plan = planOf(lock, {
      clients: 1,
      rounds: 2,
      services: { redis: { persistence: 'always' } },
      faults: [{ kind: 'crash', node: 'redis', at, forMs: 1_000, silent: true }],
    })
    const target = { runner: new Runner(lock), guarantee: 'deadlock-freedom' } as const
    expect(diagnose(target, plan)?.ending.way).toBe('waits-for-dead-server')
  })
})

describe('the module of a job queue is refused', () => {
  it('if different jobs run at once, which is no violation', () => {
    expect(() => lockOf(bullmq('{}'))).toThrow(/the jobs 1 and 2 ran at the same time.*same id/)
  })

  it('without add', () => {
    expect(() => lockOf('export const register = () => {}')).toThrow(/no function "add"/)
  })

  it('without register', () => {
    expect(() => lockOf('export const add = () => {}')).toThrow(/no function "register"/)
  })

  it('if its handler is never called', () => {
    const source = bullmq().replace("new Worker('jobs'", "new Worker('other'")
    expect(() => lockOf(source)).toThrow(/the handler was not called.*same queue/)
  })

  it('with the error of register', () => {
    expect(() => lockOf(bullmq(ONCE, 'drainDelay: 0'))).toThrow(/drainDelay must be greater/)
  })
})

it('ends the search of limit if workers poll without a delay', () => {
  const { finding, runs } = answerPause(new Runner(packaged('groupmq')), {})
  expect(finding.untested).toMatch(/limit of events/)
  expect(runs).toBeLessThan(50)
})
