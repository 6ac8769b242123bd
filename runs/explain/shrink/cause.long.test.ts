/** The cause of a violation in a sentence: correct for the violated cells of the table, and with the faults that are needed. */

import { describe, expect, it } from 'vitest'
import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { drawPlan } from '../../plans/random/draw.ts'
import { cellsOf } from '../../commands/matrix/cells.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { run, Runner } from '../../engine/runner/runner.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { planScenario, scenarioNamed } from '../../plans/scenarios/index.ts'
import { causeOf } from './cause.ts'
import { faultWords } from '../../engine/plan/fault-words.ts'
import { necessaryFaults, weighFaults } from './necessary.ts'
import { recordedRows } from '../../../docs/generate/records.ts'

/** The smallest known plan of every fifth violated cell, as there are many of most, and of the first of each guarantee. */
const cells = recordedRows()
  .flatMap((row) =>
    cellsOf(row).flatMap(({ guarantee, fault, failing }) => {
      if (failing === undefined) return []
      const plan = drawPlan(row.algorithm, failing.seed, { under: fault }) as Plan
      return [{ name: `${row.algorithm.name}, ${guarantee}, ${fault}`, guarantee, plan }]
    }),
  )
  .filter(
    ({ guarantee }, index, all) =>
      index % 5 === 0 || all.findIndex((cell) => cell.guarantee === guarantee) === index,
  )
  // Without a violation there is no cause.
  .filter(({ guarantee, plan }) =>
    run(plan).verdicts.some((one) => one.guarantee === guarantee && one.verdict === 'violated'),
  )

const redlock = algorithmNamed('redlock')
const pause = {
  kind: 'pause',
  node: 'client-1',
  at: { node: 'client-1', event: 'write-sent' },
  forMs: 15_000,
} as const
const junk = { kind: 'clock', node: 'redis-5', at: 0, jumpMs: 3 } as const
const planWith = (faults: Plan['faults']): Plan =>
  parsePlan({ format: PLAN_FORMAT, algorithm: 'redlock', seed: 2, faults })

describe('the cause of a violation', () => {
  it('says which harm was done, for every guarantee that is known to be violated', () => {
    expect(new Set(cells.map(({ guarantee }) => guarantee)).size).toBeGreaterThan(12)
    const wrong = cells.flatMap(({ name, guarantee, plan }) => {
      const cause = causeOf(new Runner(algorithmNamed(plan.algorithm)), plan, guarantee)
      const { verdicts } = run(plan)
      const proof =
        verdicts.find((one) => one.guarantee === guarantee)?.witness?.proof.at(-1) ?? '?'
      // The numbers of the proof are those of the sentence, unless that says how fencing prevented the harm.
      const told = cause.includes('but the store rejected') ? '' : proof
      const numbers = [...told.matchAll(/\d[\d,.]*\d|\d/g)].map(([number]) => number)
      const isTrue =
        numbers.every((number) => cause.includes(number)) &&
        /^(?:without any fault, |\S.*; then )\S.*[^.]$/.test(cause) &&
        // "It" is the client that the clause before is about.
        !/undefined|NaN|; then both\b/.test(cause) &&
        (!cause.includes('; then it ') || /(?:^|; )client-\d+ [^;]*; then it /.test(cause))
      return isTrue ? [] : [`${name}: ${cause}`]
    })
    expect(wrong).toEqual([])
  })

  it('does not repeat what happened to several nodes', () => {
    const lock = algorithmNamed('node-redlock')
    const plan = planScenario(scenarioNamed('late-reply'), lock, 0, { servers: 5 }) as Plan
    expect(causeOf(new Runner(lock), plan, 'exclusion/effect')).toBe(
      'the first message from redis-1 to client-1 after client-1 asked for the lock was delayed by 12 s; ' +
        'the same fault also hit redis-2 and redis-3; then client-1 overwrote the value that client-2 had written',
    )
  })

  it('repeats a fault that only waited for another client', () => {
    const crash = { kind: 'crash', node: 'redis-1', forMs: 10 } as const
    const plan = planWith(
      ['client-1', 'client-2'].map((node) => ({ ...crash, at: { node, event: 'granted' } })),
    )
    const slow = { ...plan, workload: { ...plan.workload, workMs: 20_000 } }
    const cause = causeOf(new Runner(redlock), slow, 'exclusion/effect', true)
    expect(cause.match(/redis-1 crashed/g)).toHaveLength(2)
    expect(cause).not.toContain('the same fault also hit')
  })

  /** "redis-1 crashed; the same fault also hit redis-2" names "redis-2 crashed". */
  const isNamedAsTheSame = (cause: string, fault: string): boolean =>
    [...cause.matchAll(/([^;]+); the same fault also hit ([^;]+)/g)].some(
      ([, first = '', others = '']) =>
        others
          .split(/, | and /)
          .some((node) =>
            (first.match(/[a-z]+-\d+/g) ?? []).some(
              (before) => first.trim().replaceAll(before, node) === fault,
            ),
          ),
    )

  it('names every fault that is necessary', () => {
    const several = cells.filter(({ plan }) => plan.faults.length > 0)

    for (const { guarantee, plan } of several) {
      const algorithm = algorithmNamed(plan.algorithm)
      const cause = causeOf(new Runner(algorithm), plan, guarantee)
      const weighed = weighFaults(new Runner(algorithm), plan, guarantee)
      for (const { fault, necessary } of weighed) {
        // A cause also says that a client was away for longer than its lease.
        const plain = (text: string): string => text.replace(/, longer than its lease|,/g, '')
        const isNamed = plain(cause).includes(plain(fault)) || isNamedAsTheSame(cause, fault)
        expect(necessary && !isNamed ? `${fault}: ${cause}` : '').toBe('')
      }
    }
    expect(several.length).toBeGreaterThan(20)
  })

  it('is one sentence', () => {
    expect(causeOf(new Runner(redlock), planWith([junk, pause]), 'exclusion/effect')).toBe(
      'client-1 was paused for 15 s, longer than its lease, right after it sent its write; then it overwrote the value that client-2 had written',
    )
  })

  it('is the order of events where nothing went wrong, and says so of clocks that are off', () => {
    const lock = algorithmNamed('no-lock')
    const plan = parsePlan({ format: PLAN_FORMAT, algorithm: 'no-lock' })
    expect(causeOf(new Runner(lock), plan, 'lost-update')).toMatch(
      /^without any fault, client-\d overwrote the increment of client-\d$/,
    )
    const skewed = { ...plan, clocks: { 'client-2': { offsetMs: -1_500, driftPpm: 20 } } }
    expect(causeOf(new Runner(lock), skewed, 'exclusion/belief')).toMatch(
      /^the wall clock of client-2 was 1,500 ms behind; the clocks of client-2 ran fast by 20 ppm; then client-1 and client-2 both believed that they held the lock$/,
    )
  })

  it('is not made up for a plan that violates nothing', () => {
    expect(causeOf(new Runner(redlock), planWith([]), 'exclusion/effect')).toBe(
      'this plan does not violate exclusion/effect',
    )
  })

  it('names all faults where each of them would do', () => {
    const twice = planWith([pause, { ...pause, forMs: 16_000 }])
    expect(
      weighFaults(new Runner(redlock), twice, 'exclusion/effect').map((one) => one.necessary),
    ).toEqual([false, false])
    expect(causeOf(new Runner(redlock), twice, 'exclusion/effect')).toContain(
      'client-1 was paused for 15 s, longer than its lease, right after it sent its write; client-1 was paused for 16 s',
    )
  })
})

describe('the faults of a counterexample', () => {
  it('are weighed one by one, all else being equal', () => {
    expect(
      necessaryFaults(new Runner(redlock), planWith([junk, pause]), 'exclusion/effect'),
    ).toEqual([
      {
        fault: 'the wall clock of redis-5 was set forward by 3 ms at the start',
        without: expect.stringMatching(/^exclusion\/effect is still violated: /),
      },
      {
        fault: 'client-1 was paused for 15 s right after it sent its write',
        without: expect.stringMatching(/^exclusion\/effect held: /),
      },
    ])
  })

  const at = { node: 'client-1', event: 'granted', nth: 2, afterMs: 2_500 } as const
  it.each<[string, AnyFaultPlan]>([
    [
      'the machine of client-2 was suspended for 1 s, 2.5 s after client-1 was granted the lock for the second time',
      { kind: 'suspend', node: 'client-2', at, forMs: 1_000 },
    ],
    [
      'redis lost power and lost its disk at 1.2 s, and restarted 300 ms later',
      { kind: 'crash', node: 'redis', at: 1_200, forMs: 300, silent: true, losesDisk: true },
    ],
    ['redis crashed at the start', { kind: 'crash', node: 'redis', at: 0 }],
    [
      'client-1 was partitioned from redis-1 and redis-2 for the first 50 ms',
      { kind: 'partition', groups: [['client-1'], ['redis-1', 'redis-2']], at: 0, forMs: 50 },
    ],
    [
      'client-1 could not reach redis from the start, and the messages were delivered when the partition healed',
      { kind: 'partition', groups: [['client-1'], ['redis']], at: 0, oneWay: true, hold: true },
    ],
    [
      'the second "set" from client-1 to redis was delayed by 10 s',
      {
        kind: 'message',
        from: 'client-1',
        to: 'redis',
        at: 0,
        nth: 2,
        operation: 'set',
        action: 'delay',
        byMs: 10_000,
      },
    ],
    [
      'every message from redis to client-1 for 20 ms right after client-1 took step 3 was lost with its connection',
      {
        kind: 'message',
        from: 'redis',
        to: 'client-1',
        at: { node: 'client-1', step: 3 },
        forMs: 20,
        action: 'lose',
      },
    ],
    [
      '3 messages from redis to client-1, starting with the first, were sent twice, and the client drops the copy',
      { kind: 'message', from: 'redis', to: 'client-1', at: 0, count: 3, action: 'duplicate' },
    ],
    [
      'the wall clock of redis was set back by 7 ms for 9 ms from 5 ms on',
      { kind: 'clock', node: 'redis', at: 5, jumpMs: -7, forMs: 9 },
    ],
    [
      'the clocks of redis ran slow by 1,000 ppm from the start',
      { kind: 'clock', node: 'redis', at: 0, driftPpm: -1_000 },
    ],
    [
      'redis-2 was promoted at 5 ms, only client-1 was notified, and the old leader was not demoted',
      { kind: 'failover', to: 'redis-2', at: 5, clients: ['client-1'], demote: false },
    ],
  ])('are described in words: %s', (words, fault) => {
    expect(faultKinds[fault.kind].kind).toBe(fault.kind)
    expect(faultWords(fault)).toBe(words)
  })
})

describe('the cause after a fault of two clients', () => {
  it('names the one that did the harm, because "it" could be either', () => {
    const algorithm = algorithmNamed('redis-blind-delete')
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: algorithm.name,
      workload: { startMs: [0, 20], workMs: 11_000 },
      faults: [
        { kind: 'partition', groups: [['client-1', 'client-2'], ['redis']], at: 50, forMs: 10 },
      ],
    })
    expect(causeOf(new Runner(algorithm), plan, 'ownership', true)).toMatch(
      /; then client-1 released the lock/,
    )
  })
})
