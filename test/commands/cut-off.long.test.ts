/** A run that reached its limit of events before it was over is never shown as a success, by no command and no part of the library. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { outcomeOf, parsePlan, run } from 'locksim'
import 'locksim/vitest'
import type { matrixJson } from '../../runs/output/json/matrix-json.ts'
import type { RunJson } from '../../runs/output/json/run-json.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { lockSource } from '../support/helpers/lock-source.ts'
import { locksim } from '../support/helpers/on-a-page.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-cut-off-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
writeFileSync(join(folder, 'package.json'), '{}')
const at = (name: string): string => join(folder, name)

const PLAN = {
  format: 'locksim-plan/1',
  algorithm: 'redis-set-px',
  clients: 20,
  eventsMax: 500,
} as const
const HEADLINE = /^\? redis-set-px, stopped early at [\d,.]+ s: no violation, but this run is/m

describe('a run that was cut off at its limit of events', () => {
  writeFileSync(at('plan.json'), JSON.stringify(PLAN))

  it.each([[['run', '--plan', at('plan.json')]], [['replay', at('plan.json')]]])(
    '%j says so in its headline, shows no guarantee as held, and exits with 4',
    async (words) => {
      const { code, out } = await locksim(words)
      expect(code).toBe(4)
      expect(out).toMatch(HEADLINE)
      expect(out.replaceAll(/\s+/g, ' ')).toContain(
        'the limit of 500 events was reached (eventsMax in the plan)',
      )
      expect(out).not.toContain('✓')
      const full = await locksim([...words, '--full'])
      expect(full.out).toMatch(/^redis-set-px, seed 0, stopped early at [\d,.]+ ms\n/)
      expect(full.out).not.toMatch(/^✓ (?!contention)/m)
    },
  )

  it('is recognised in JSON by its end, its verdicts and its exit code', async () => {
    const { code, out } = await locksim(['run', '--plan', at('plan.json'), '--json'])
    const { why, endedAtMs, exitCode, verdicts } = JSON.parse(out) as RunJson
    expect([code, exitCode, why]).toEqual([4, 4, 'event-budget'])
    expect(endedAtMs).toBeGreaterThan(0)
    const held = verdicts.filter(({ verdict }) => verdict === 'held')
    expect(held.map(({ guarantee }) => guarantee)).toEqual(['contention'])
  })

  it('is shown in the same way from its trace, and on its page', async () => {
    const words = ['--trace', at('trace.jsonl'), '--html', at('run.html')]
    await locksim(['run', '--plan', at('plan.json'), ...words])
    expect((await locksim(['show', at('trace.jsonl')])).out).toMatch(HEADLINE)
    expect(readFileSync(at('run.html'), 'utf8')).toMatch(
      /"tone":"unclear","text":"No violation, but this run was stopped early at [\d,.]+ ms"/,
    )
  })

  it('is inconclusive for programs, also for those that look only at verdicts', () => {
    const result = run(parsePlan(PLAN))
    const { algorithm, plan, verdicts, landed } = result
    expect(outcomeOf(algorithm, result)).toMatchObject({
      exitCode: 4,
      cutOff: expect.stringMatching(/^stopped early at [\d,.]+ ms$/) as string,
    })
    expect(outcomeOf(algorithm, { plan, verdicts, landed }).exitCode).toBe(4)
    expect(() => expect(result).toHaveHeld('exclusion/effect')).toThrow(/ended too early/)
    expect(() => expect(result).not.toHaveHeld('exclusion/effect')).toThrow(/ended too early/)
  })

  it('is still a violation if it violated a guarantee before, and says both', async () => {
    const plan = JSON.stringify({ ...PLAN, algorithm: 'no-lock', rounds: 9 })
    const { code, out } = await locksim(['run', '--plan', plan])
    expect(code).toBe(1)
    expect(out).toMatch(/^✗ no-lock violates [^]*\n {2}This run was stopped early at [\d,.]+ ms\./m)
  })
})

describe('a lock that uses up the events of every run', () => {
  const path = at('busy.mjs')
  const jobs = `[{ name: 'janitor', *run() { for (;;) yield* sleep(0.125) } }]`
  const parameters = `{ ttlMs: duration(20_000, 'how long the key lives') }`
  writeFileSync(path, lockSource({ name: `'busy'`, jobs, parameters }))

  it('holds no guarantee in a campaign', async () => {
    const { code, out } = await locksim([
      'matrix',
      path,
      '--under',
      'none',
      '--seeds',
      '20',
      '--json',
    ])
    const { cells } = JSON.parse(out) as ReturnType<typeof matrixJson>
    const verdicts = cells.map(({ verdict }) => verdict)
    expect(code).toBe(4)
    expect(verdicts).toContain('inconclusive')
    expect(verdicts).not.toContain('held')
  })
})

describe('a run with more clients or rounds than its plan was drawn for', () => {
  /** Whether a run with these options finishes, and its clients get the lock so often. */
  const finishes = async (options: string, grants: number): Promise<boolean> => {
    const { code, out } = await locksim(`run redis-set-px ${options} --json`)
    const { why, tally } = JSON.parse(out) as RunJson
    return code === 0 && why === 'finished' && tally.grants >= grants
  }

  it.each([
    ['--clients 100', 100],
    ['--rounds 300', 300],
  ])('%s: has the time and the events to finish', async (options, grants) => {
    expect(await finishes(options, grants)).toBe(true)
  })

  it('has them also with many of both', async () => {
    expect(await finishes('--scenario calm --clients 40 --rounds 30', 40 * 30)).toBe(true)
  })

  it('has the limits that were drawn if it has fewer', async () => {
    const limitsOf = async (line: string) => {
      const { plan } = JSON.parse((await locksim(line)).out) as RunJson
      return [plan.horizonMs, plan.eventsMax]
    }
    const drawn = await limitsOf('run redis-set-px --json')
    expect(await limitsOf('run redis-set-px --clients 1 --rounds 1 --json')).toEqual(drawn)
  })
})

describe('a written plan without a time limit', () => {
  const ended = (rounds: number, horizonMs?: number) => {
    const plan = parsePlan({
      ...PLAN,
      clients: 2,
      rounds,
      eventsMax: 1_000_000,
      ...(horizonMs === undefined ? {} : { horizonMs }),
    })
    return outcomeOf(algorithmNamed(plan.algorithm), run(plan)).whyInconclusive
  }

  it('is inconclusive if its rounds take longer than the default', () => {
    const reason = '180,000 ms are too short for 5,000 rounds of 2 clients (horizonMs in the plan)'
    expect(ended(5_000)).toContain(reason)
    expect(ended(50)).toEqual([])
  })

  const lateWrite = { kind: 'message', action: 'delay', from: 'client-1', to: 'store' }
  const outcomeUnder = (faults: unknown[], horizonMs?: number) => {
    const plan = parsePlan({
      format: PLAN.format,
      algorithm: 'redis-set-px',
      seed: 1,
      clients: 2,
      workload: { startMs: [100_000, 101_000] },
      faults,
      ...(horizonMs === undefined ? {} : { horizonMs }),
    })
    return outcomeOf(algorithmNamed(plan.algorithm), run(plan), 'exclusion/effect')
  }

  it.each([
    ['pause', { kind: 'pause', node: 'client-1', forMs: 90_000 }, 'read-returned'],
    ['suspend', { kind: 'suspend', node: 'client-1', forMs: 90_000 }, 'read-returned'],
    ['message', { ...lateWrite, operation: 'write', byMs: 90_000 }, 'granted'],
  ])('is inconclusive if it ends before a %s lets a write through', (kind, fault, event) => {
    const faults = [{ ...fault, at: { node: 'client-1', event } }]
    expect(outcomeUnder(faults, 400_000).exitCode).toBe(1)
    expect(outcomeUnder(faults).whyInconclusive).toContain(
      `the run ended at 180,000 ms, before fault 0 (${kind}) was over (horizonMs in the plan)`,
    )
    expect(outcomeUnder(faults, 150_000).whyInconclusive.join()).not.toContain('was over')
  })

  it('does not call the data safe while a holder that will overwrite them is still paused', async () => {
    const reportUnder = async (horizonMs: object) => {
      const pause = { kind: 'pause', node: 'client-1', forMs: 240_000 }
      const plan = {
        format: PLAN.format,
        algorithm: 'db-insert-sweeper',
        clients: 2,
        workload: { startMs: [0, 5_000] },
        faults: [{ ...pause, at: { node: 'client-1', event: 'read-returned' } }],
        ...horizonMs,
      }
      return (await locksim(['run', '--plan', JSON.stringify(plan)])).out.replaceAll(/\s+/g, ' ')
    }
    expect(await reportUnder({ horizonMs: 400_000 })).toContain('two clients worked at once')
    expect(await reportUnder({})).toContain('two clients held the lock at once · fencing')
  })

  it('does not say that a guarantee held if the run ended during a delay', async () => {
    const at = { node: 'client-1', event: 'granted' }
    const plan = {
      format: PLAN.format,
      algorithm: 'redis-set-px',
      clients: 2,
      faults: [{ ...lateWrite, operation: 'write', byMs: 240_000, at }],
    }
    const { code, out } = await locksim(['run', '--plan', JSON.stringify(plan)])
    expect(out).toMatch(/^\? liveness +inconclusive: no violation so far/m)
    expect(out).not.toContain('✓')
    expect(code).toBe(4)
  })

  it('may end in the middle of its rounds if it has one', () => {
    expect(ended(5_000, 20_000).join()).not.toContain('too short')
  })
})
