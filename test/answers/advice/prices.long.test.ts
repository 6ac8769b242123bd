/** Advice is tried against the other faults, states its price, and is never what the run or the lock does already. */

import { describe, expect, it } from 'vitest'
import { algorithms, flag } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run, Runner } from '../../../runs/engine/runner/runner.ts'
import { trialPlan } from '../../../runs/engine/runner/trial.ts'
import { findPrice } from '../../../runs/explain/answer/repair-price.ts'
import { answerRun } from '../../../runs/explain/answer/run-answer.ts'
import { withKeepalive } from '../../../runs/plans/systematic/sturdier-plans.ts'
import { planScenario, scenarioNamed } from '../../../runs/plans/scenarios/index.ts'
import type { Overrides } from '../../../runs/plans/scenarios/index.ts'
import { onStatedServers } from '../../../runs/plans/scenarios/stated-servers.ts'
import '../../../runs/user-code/load/node-host.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'

const adviceOn = (algorithm: AnyAlgorithm, scenario: string, overrides?: Overrides) => {
  const plan = planScenario(scenarioNamed(scenario), algorithm, 0, overrides)
  return 'skip' in plan ? undefined : answerRun(run(plan, { algorithm })).findings[0]?.repair
}

const setting =
  (parameters: Plan['parameters'], store?: Plan['store']) =>
  (plan: Plan): Plan => ({
    ...plan,
    parameters: { ...plan.parameters, ...parameters },
    store: store ?? plan.store,
  })
const stating = (stated: Record<string, string>) => (plan: Plan) => onStatedServers(plan, stated)
const CHECKED = { fencing: 'all' } as const

describe('the price of a repair', () => {
  const priceOf = (name: string, plan: (one: Plan) => Plan) => {
    const lock = algorithmNamed(name)
    return findPrice(new Runner(lock), trialPlan(lock, {}), { plan })
  }

  it.each([
    ['redlock', setting({ tokenCounter: true }, CHECKED), /nobody gets the lock if a server dies/],
    ['kubernetes-lease', setting({ useTransitions: true }, CHECKED), /^tokens can repeat/],
    ['db-insert', setting({ inTransaction: true }), /^two jobs .* a server restarts/],
    [
      'postgres-advisory',
      (plan: Plan) => withKeepalive(plan, 10_000),
      /^two jobs can run at once if the holder is cut off for more than 10 s/,
    ],
    ['db-insert-sweeper', stating({ replication: 'synchronous' }), /if the replica dies$/],
    ['redis-queue', stating({ persistence: 'always' }), /^nobody .* a server restarts$/],
    ['redis-set-px', setting({ ttlMs: 100_000 }), /^a dead holder keeps the lock for 100 s$/],
  ])('is found for a change of %s', (name, plan, price) => {
    expect(priceOf(name, plan)).toMatch(price)
  })

  it.each([
    ['zk-sequential', setting({}, CHECKED)],
    ['curator-mutex', setting({ token: true }, CHECKED)],
    ['redlock', stating({ persistence: 'always' })],
    ['redis-setnx-expire', setting({ atomic: true })],
  ])('is not made up for a harmless change of %s', (name, plan) => {
    expect(priceOf(name, plan)).toBeUndefined()
  })

  it('is printed below the advice, and is in its JSON', async () => {
    const words = ['run', 'redis-set-px', '--scenario', 'slow-holder']
    expect((await locksim(words)).out).toMatch(
      /\(it\s+fixed\s+\d+\s+failing\s+runs\)\nprice: a dead holder/,
    )
    expect((await locksim([...words, '--json'])).out).toMatch(/"price": ?"a dead holder/)
  })
})

describe('the advice on Redlock', () => {
  const redlock = algorithmNamed('redlock')
  // Copies that earlier releases wrote declare no price.
  const parameters = { ...redlock.parameters, tokenCounter: flag(false, 'a counter') }
  const copy = { ...redlock, name: 'my-lock', parameters } as AnyAlgorithm

  it.each([
    [redlock, 'gc-pause'],
    [redlock, 'clock-jump'],
    [redlock, 'partition'],
    [copy, 'gc-pause'],
    [algorithmNamed('node-redlock'), 'gc-pause'],
  ])('is to use a lock with tokens, and not a counter (%#)', (lock, scenario) => {
    const advice = adviceOn(lock, scenario)
    expect(advice?.text).toMatch(`${lock.name} has no fencing tokens; use a lock that has them`)
    expect(advice?.options).toBeUndefined()
  })

  it('does not claim that a test has moved real code to the other lock', () => {
    expect(adviceOn(redlock, 'gc-pause')).not.toHaveProperty('isTested')
  })

  it('names a command that shows tokens at work', async () => {
    const words = adviceOn(redlock, 'gc-pause')?.example?.split(' ').slice(2) ?? []
    expect((await locksim(words)).out).toContain('Fencing kept the data safe')
  })

  it.each([
    'run redlock --fencing all',
    'run redlock --scenario calm --set tokenCounter=true',
    'fuzz redlock --set tokenCounter=true --faults pause --runs 1 --effort 0',
    'matrix redlock --set tokenCounter=true --under pause --seeds 1',
    'limit redlock --set tokenCounter=true',
  ])('never mentions tokenCounter without its price in `%s`', async (line) => {
    const { out, err } = await locksim(line.split(' '))
    const text = (out + err).replaceAll(/\s+/g, ' ')
    expect(text).toMatch(line.includes('--set') ? /tokenCounter=true has a price/ : /no fencing/)
    expect(text.includes('tokenCounter')).toBe(text.includes('nobody gets the lock, and after'))
  })
})

describe('advice is never what is done already', () => {
  const fenceable = algorithms.filter(({ name }) =>
    /^(zk-sequential|etcd-mutex|consul-session|hazelcast-fenced-lock|redisson-fenced)$/.test(name),
  )

  it.each(fenceable.map((lock) => [lock.name, lock] as const))(
    'for %s, with a store that checks its tokens',
    (_name, lock) => {
      const advice = ['gc-pause', 'partition', 'late-write', 'clock-jump'].flatMap((scenario) =>
        (['all', 'writes'] as const).map((fencing) => adviceOn(lock, scenario, { fencing })),
      )
      const texts = advice.flatMap((one) => (one?.isOnlyRule ? [] : (one?.text ?? [])))
      expect(texts.filter((text) => /give fencing|check tokens/.test(text))).toEqual([])
    },
  )

  it('for a store that compares versions', () => {
    const advice = adviceOn(algorithmNamed('redis-queue'), 'failover', { fencing: 'compare' })
    expect(advice?.text).toBe('use synchronous durability (MemoryDB, not WAIT)')
  })
})
