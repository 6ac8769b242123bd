/** The mutants: each changes one piece of the source, and has a probe that exists. `npm run mutants` checks whether it is detected. */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { occurrences } from '../../support/helpers/edited-copy.ts'
import { guaranteesOf } from './kill.ts'
import { families } from './list.ts'
import type { AnyMutant, Mutant } from './mutant.ts'
import { checkers } from '#checkers'
import { faultClassNamed } from '../../../runs/plans/random/classes/index.ts'
import { PLAN_FORMAT, parsePlan } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { scenarioNamed } from '../../../runs/plans/scenarios/index.ts'

const ROOT = join(import.meta.dirname, '../../..')
const MUTANTS_MIN = 150
const EQUIVALENT_MAX = 5

const mutants = families.flatMap((family) => family.mutants)
const isProbed = (mutant: AnyMutant): mutant is Mutant => 'probe' in mutant
const named = mutants.map((mutant) => [`${mutant.file}: ${mutant.fault}`, mutant] as const)
const files = new Set(mutants.map(({ file }) => file))

/** Looks up all names that a mutant contains, as its run would. Throws for an unknown name. */
const prepare = (mutant: AnyMutant): void => {
  if (!isProbed(mutant)) {
    if (mutant.equivalent.length < 20) throw new Error('the reason is no sentence')
    return
  }
  const { probe } = mutant
  if ('sequence' in probe) {
    if (guaranteesOf(probe).length === 0) throw new Error('the sequence shows nothing')
    return
  }
  const { name } = algorithmNamed(probe.lock)
  if (!checkers.some(({ guarantee }) => guarantee === probe.guarantee)) {
    throw new Error(`nobody judges ${probe.guarantee}`)
  }
  if ('under' in probe) faultClassNamed(probe.under)
  else if ('scenario' in probe) scenarioNamed(probe.scenario)
  else parsePlan({ format: PLAN_FORMAT, algorithm: name, seed: 0, ...probe.plan })
}

describe.each(named)('%s', (_name, mutant) => {
  it('replaces one piece of one line by something else', () => {
    // The compiler breaks some lines, and the edit is made in its output.
    const compiled = join(ROOT, 'dist', mutant.file.replace(/ts$/, 'js'))
    for (const file of [join(ROOT, mutant.file), ...[compiled].filter(existsSync)]) {
      expect(occurrences(readFileSync(file, 'utf8'), mutant)).toBe(1)
    }
    expect(mutant.find).not.toContain('\n')
    expect(mutant.replace).not.toBe(mutant.find)
  })

  it('has a probe that can be run, or a reason why it has none', () => {
    expect(() => prepare(mutant)).not.toThrow()
  })
})

describe('the mutants', () => {
  it('are many, and nearly all of them can be detected', () => {
    expect(mutants.length).toBeGreaterThanOrEqual(MUTANTS_MIN)
    expect(mutants.filter((mutant) => !isProbed(mutant)).length).toBeLessThanOrEqual(EQUIVALENT_MAX)
  })

  it('have different descriptions within a file', () => {
    expect(new Set(named.map(([name]) => name)).size).toBe(mutants.length)
  })

  it('exist for every service', () => {
    for (const entry of readdirSync(join(ROOT, 'sim/services'), { withFileTypes: true })) {
      if (!entry.isDirectory()) continue
      const inside = [...files].filter((file) => file.startsWith(`sim/services/${entry.name}/`))
      expect([entry.name, inside.length > 0]).toEqual([entry.name, true])
    }
    expect(files).toContain('sim/services/dynamodb.ts')
    expect(files).toContain('sim/services/store.ts')
  })

  it('exist for every lock and protocol', () => {
    const locks = algorithms.filter(({ canary }) => canary !== true)
    const missing = locks.filter(
      ({ name }) =>
        ![...files].some((path) => path.startsWith('algorithms/') && path.endsWith(`/${name}.ts`)),
    )
    expect(missing.map(({ name }) => name)).toEqual([])
  })

  it('are detected by every guarantee that a built-in algorithm can violate', () => {
    // Which guarantee it was is known only after the run, except for mutants that name one.
    const wanted = new Set(mutants.filter(isProbed).flatMap(({ probe }) => guaranteesOf(probe)))
    // Probes run built-in algorithms, and none is an operation. test/answers/operations has the broken ones.
    const owed = checkers.filter(({ kind, about }) => kind !== 'coverage' && about !== 'operations')
    expect(
      owed.map(({ guarantee }) => guarantee).filter((guarantee) => !wanted.has(guarantee)),
    ).toEqual([])
  })
})
