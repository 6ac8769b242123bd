/** The published JSON schemas: up to date, with descriptions, and correct. UPDATE=1 rewrites them. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Ajv } from 'ajv'
import type { AnySchema, ValidateFunction } from 'ajv'
import fc from 'fast-check'
import { afterAll, describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { jsonText } from '../../../runs/files/json-text.ts'
import { InputError } from '../../../runs/engine/plan/errors.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { sparsePlan } from '../../../runs/engine/plan/sparse.ts'
import { OLD_FIELDS } from '../../../runs/output/json/old-fields.ts'
import { run, Runner } from '../../../runs/engine/runner/runner.ts'
import { planScenario, scenarios } from '../../../runs/plans/scenarios/index.ts'
import { counterexampleOf } from '../../../runs/explain/shrink/explain.ts'
import { jsonSchemas } from '../../support/helpers/json-schemas.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'

const FOLDER = join(import.meta.dirname, '../../../docs/schemas')
const folder = mkdtempSync(join(tmpdir(), 'locksim-schemas-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const schemas = jsonSchemas()
const base = { format: 'locksim-plan/1', algorithm: 'redlock' } as const

/** The schema without further fields, so that missing ones are detected. */
const closed = (schema: AnySchema): AnySchema =>
  JSON.parse(JSON.stringify(schema), (_name, value: unknown) =>
    typeof value === 'object' &&
    value !== null &&
    'type' in value &&
    value.type === 'object' &&
    'properties' in value
      ? { additionalProperties: false, ...value }
      : value,
  ) as AnySchema

const validators = new Map<string, ValidateFunction>()
const validator = (name: string): ValidateFunction => {
  const known = validators.get(name)
  if (known !== undefined) return known
  const schema = schemas.get(`${name}.schema.json`)
  if (schema === undefined) throw new Error(`there is no schema ${name}`)
  const compiled = new Ajv({ allowUnionTypes: true }).compile(closed(schema as AnySchema))
  validators.set(name, compiled)
  return compiled
}

/** The errors that an independent validator finds in a value. The schemas do not have the names of earlier releases. */
const mistakes = (name: string, value: unknown): readonly string[] => {
  const validate = validator(name)
  const current = JSON.parse(JSON.stringify(value), (field, inner: unknown) =>
    OLD_FIELDS.includes(field) ? undefined : inner,
  ) as unknown
  if (validate(current)) return []
  return (validate.errors ?? []).map(
    ({ instancePath, message, params }) => `${instancePath} ${message} ${JSON.stringify(params)}`,
  )
}

describe('the schemas in docs/schemas', () => {
  it.each([...schemas])('%s is up to date', (name, schema) => {
    const path = join(FOLDER, name)
    if (process.env['UPDATE'] === '1') {
      mkdirSync(FOLDER, { recursive: true })
      writeFileSync(path, jsonText(schema))
    }
    expect(readFileSync(path, 'utf8')).toBe(jsonText(schema))
  })

  it('describe every field of a plan, for editors', () => {
    const silent: string[] = []
    const visit = (value: unknown, path: string): void => {
      if (typeof value !== 'object' || value === null) return
      for (const [name, inner] of Object.entries(value)) {
        if (name === 'properties') {
          for (const [field, one] of Object.entries(inner as object)) {
            if (!('description' in (one as object))) silent.push(`${path}.${field}`)
          }
        }
        visit(inner, `${path}.${name}`)
      }
    }
    visit(schemas.get('plan.schema.json'), '')
    expect(silent).toEqual([])
  })
})

describe('the schema of plans', () => {
  it('accepts every drawn plan, with defaults and without', () => {
    fc.assert(
      fc.property(fc.constantFrom(...algorithms), fc.nat(), (algorithm, seed) => {
        const plan = drawPlan(algorithm, seed)
        expect(mistakes('plan', plan)).toEqual([])
        expect(mistakes('plan', { $schema: './plan.schema.json', ...sparsePlan(plan) })).toEqual([])
      }),
      { numRuns: 300 },
    )
  })

  it.each([
    [{ ...base, workms: 1 }],
    [{ ...base, workload: { workms: 1 } }],
    [{ ...base, clients: 0 }],
    [{ ...base, faults: [{ kind: 'puase' }] }],
    [{ ...base, faults: [{ kind: 'pause', node: 'client-1', at: 0, forms: 1 }] }],
    [{ ...base, services: { redis: { persistance: 'always' } } }],
  ])('refuses %j, as locksim does', async (plan) => {
    expect(mistakes('plan', plan)).not.toEqual([])
    expect(() => run(parsePlan(plan))).toThrow(InputError)
  })
})

describe('the schema of counterexamples', () => {
  it('accepts counterexamples of locksim', () => {
    const found = scenarios.flatMap((scenario) =>
      ['redlock', 'redis-set-px', 'two-phase-commit'].flatMap((name) => {
        const algorithm = algorithmNamed(name)
        const plan = planScenario(scenario, algorithm, 1)
        if ('skip' in plan) return []
        return run(plan)
          .verdicts.filter(({ verdict }) => verdict === 'violated')
          .slice(0, 1)
          .map(({ guarantee }) =>
            counterexampleOf({ runner: new Runner(algorithm), guarantee, plan, minimal: false }),
          )
      }),
    )
    expect(found.length).toBeGreaterThan(5)
    for (const one of found) expect(mistakes('counterexample', one)).toEqual([])
  })
})

describe('the schema of traces', () => {
  it.each(['redlock', 'zk-sequential', 'hazelcast-fenced-lock', 'three-phase-commit'])(
    'accepts every line of a trace of %s',
    async (lock) => {
      const path = join(folder, `${lock}.jsonl`)
      await locksim(['run', lock, '--seed', '3', '--trace', path])
      const lines = readFileSync(path, 'utf8').trimEnd().split('\n')
      expect(lines.length).toBeGreaterThan(20)
      for (const line of lines) {
        expect({ line, mistakes: mistakes('trace', JSON.parse(line)) }).toEqual({
          line,
          mistakes: [],
        })
      }
    },
  )
})

describe('the schema of what --json prints', () => {
  const mistakesIn = async (name: string, line: string) =>
    mistakes(name, JSON.parse((await locksim(`${line} --json`)).out) as object)

  it.each([
    ['run', 'run redlock --scenario gc-pause'],
    ['run', 'run redlock no-lock --scenario failover'],
    ['run', 'run redlock --scenario failover'],
    ['run', 'run two-phase-commit --seed 1'],
    ['run', 'run redlok'],
    ['limit', 'limit redis-set-px --work 20s'],
    ['limit', 'limit redis-set-px --pause 20s'],
    ['matrix', 'matrix redlock --seeds 10 --workers 1'],
  ])('%s describes `%s` in full', async (name, line) => {
    expect(await mistakesIn(name, line)).toEqual([])
  })

  it('fuzz describes a lock and a commit protocol in full', async () => {
    const line = 'fuzz redlock two-phase-commit --runs 200 --workers 1'
    expect(await mistakesIn('fuzz', line)).toEqual([])
  })

  it('diff describes two versions of which one is worse', async () => {
    const line = 'diff redis-set-px redis-blind-delete --runs 100 --workers 1'
    expect(await mistakesIn('diff', line)).toEqual([])
  })

  it('check describes a folder with differences', async () => {
    const kept = join(folder, 'kept')
    await locksim(['fuzz', 'redis-set-px', '--runs', '200', '--workers', '1', '--out', kept])
    const words = ['check', kept, '--runs', '50', '--workers', '1', '--json']
    expect(mistakes('check', JSON.parse((await locksim(words)).out))).toEqual([])
    expect(mistakes('check', JSON.parse((await locksim([...words, '--update'])).out))).toEqual([])
  })
})
