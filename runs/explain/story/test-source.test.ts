/** A run as a test: it fails while the lock violates the guarantee, and passes once it holds. */

import { runInThisContext } from 'node:vm'
import fc from 'fast-check'
import { loadAlgorithms, parsePlan, run } from 'locksim'
import type { Plan } from 'locksim'
import { describe, expect, it } from 'vitest'
import 'locksim/vitest'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { planScenario, scenarioNamed } from '../../plans/scenarios/index.ts'
import { closestHeld } from '../shrink/closest.ts'
import { testOf } from './test-source.ts'

const redlock = algorithmNamed('redlock')
const plan = planScenario(scenarioNamed('gc-pause'), redlock, 42) as Plan

const IMPORT = /^import .*\n/gm

/** Runs the source of a test with the imports that it names; an error if the test fails. */
const execute = async (source: string): Promise<void> => {
  const tests: (() => void)[] = []
  const names = { expect, loadAlgorithms, parsePlan, run }
  const code = `async (it, { ${Object.keys(names).join(', ')} }) => {${source.replaceAll(IMPORT, '')}}`
  const module = runInThisContext(code) as (it: unknown, imported: object) => Promise<void>
  await module((_name: string, test: () => void) => tests.push(test), names)
  expect(tests).toHaveLength(1)
  for (const test of tests) test()
}

describe('a run as a test', () => {
  it('fails while the lock violates the guarantee', async () => {
    await expect(execute(testOf(plan, 'exclusion/effect'))).rejects.toThrow(
      /^✗ redlock violates mutual exclusion: /,
    )
  })

  it('passes for a plan that the lock holds', async () => {
    const closest = closestHeld(redlock, plan, 'exclusion/effect')
    await expect(
      execute(testOf(closest?.plan ?? plan, 'exclusion/effect')),
    ).resolves.toBeUndefined()
  })

  it('loads a lock of the user', async () => {
    const own = { ...plan, algorithm: './test/examples/my-lock.ts' }
    await expect(execute(testOf(own, 'exclusion/effect'))).rejects.toThrow(
      /^✗ my-lock violates mutual exclusion: /,
    )
  })

  it('looks as a person would write it', () => {
    const late = parsePlan({
      format: 'locksim-plan/1',
      algorithm: 'redlock',
      seed: 42,
      workload: { startMs: [0, 500] },
    })
    expect(testOf(late, 'exclusion/effect')).toBe(`import { parsePlan, run } from 'locksim'
import 'locksim/vitest'
import { expect, it } from 'vitest'

it('redlock holds exclusion/effect', () => {
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: 'redlock',
    seed: 42,
    workload: {
      startMs: [0, 500]
    }
  })
  expect(run(plan)).toHaveHeld('exclusion/effect')
})
`)
  })

  it('contains the same plan, whatever its texts are', () => {
    fc.assert(
      fc.property(fc.string({ minLength: 1 }), fc.string(), (algorithm, scenario) => {
        const odd = { ...plan, algorithm, scenario }
        const [, literal = ''] =
          /parsePlan\((\{.*?\n {2}\})\)$/ms.exec(testOf(odd, 'fencing')) ?? []
        expect(parsePlan(runInThisContext(`(${literal})`))).toEqual(odd)
      }),
    )
  })
})
