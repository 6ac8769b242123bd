import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { InputError } from '../engine/plan/errors.ts'
import { guaranteeIn, readPlan } from './plan-file.ts'
import { planOf } from './replay-file.ts'
import { parsePlan } from '../engine/plan/plan.ts'
import { pausedInHold } from '../../test/support/helpers/edited-locks.ts'
import { readCounterexample, writeCounterexample } from './counterexample-file.ts'
import { jsonText } from './json-text.ts'
import { readRecord, writeRecord } from './record-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-keep-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const counterexample = pausedInHold(1)

const fileOf = (name: string, text: string): string => {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}

const edited = (change: Record<string, unknown>): string =>
  fileOf('edited.json', JSON.stringify({ ...counterexample, ...change }))

/** `read`, or the name of the error. */
const outcomeOf = (act: () => unknown): string => {
  try {
    act()
    return 'read'
  } catch (error) {
    return error instanceof Error ? error.name : String(error)
  }
}

describe('the file of a counterexample', () => {
  it('is named after its lock and its guarantee, and is read as it was written', () => {
    const path = writeCounterexample(folder, counterexample)
    expect(path).toBe(join(folder, 'redis-set-px.exclusion-effect.json'))
    expect(readCounterexample(path)).toEqual(counterexample)
  })

  it('has the same text for any order of fields, and leaves no other file behind', () => {
    const own = join(folder, 'own')
    const path = writeCounterexample(own, counterexample)
    const text = readFileSync(path, 'utf8')
    const turned = Object.fromEntries(Object.entries(counterexample).reverse())
    writeCounterexample(own, turned as unknown as typeof counterexample)
    expect(readFileSync(path, 'utf8')).toBe(text)
    expect(readdirSync(own)).toEqual(['redis-set-px.exclusion-effect.json'])
  })

  it('is small: it has no defaults of the plan, and only sentences are long', () => {
    const lines = readFileSync(writeCounterexample(folder, counterexample), 'utf8').split('\n')
    const long = lines.filter((line) => line.length > 100)
    const prose = long.filter((line) => /^\s*"(sentence|fault|without)":/.test(line))
    expect(long).toEqual(prose)
    const { seed: _seed, ...plan } = counterexample.plan
    expect(Object.keys(plan)).toEqual(['format', 'algorithm', 'faults'])
  })

  it('can be replayed, as a plan can', () => {
    const path = writeCounterexample(folder, counterexample)
    expect(readPlan(path)).toEqual(parsePlan(counterexample.plan))
  })

  it.each([
    ['no JSON', '{ "format": ', /not valid JSON/],
    ['a list', '[]', /the file: found an empty list, expected an object/],
    ['nothing', '', /is empty/],
    ['a document that nests without end', '['.repeat(300), /nested more than 100 levels deep/],
  ])('is refused where it is %s', (_what, text, message) => {
    const path = fileOf('bad.json', text)
    expect(() => readCounterexample(path)).toThrow(InputError)
    expect(() => readCounterexample(path)).toThrow(message)
    expect(() => readCounterexample(path)).toThrow(path)
  })

  it.each([
    [
      'another format',
      { format: 'locksim-counterexample/3' },
      /written by a newer version of locksim \(locksim-counterexample\/3; this version reads locksim-counterexample\/2 and older ones\)/,
    ],
    [
      'a guarantee without a checker',
      { guarantee: 'exclusion/efect' },
      /guarantee: found "exclusion\/efect", expected the name of a guarantee \(did you mean exclusion\/effect\?\)/,
    ],
    [
      'a hash that is none',
      { hash: 'yes' },
      /hash: found "yes", expected a hash of 16 hexadecimal digits/,
    ],
    ['no story', { story: undefined }, /story: is missing/],
    ['a story that is no list', { story: 'long' }, /story: found "long", expected a list of lines/],
    ['no plan', { plan: null }, /plan: found null, expected an object/],
    [
      'a plan with a mistake',
      { plan: { ...counterexample.plan, clients: 0 } },
      /clients: found 0, expected an integer from 1 to 10000/,
    ],
    [
      'a misspelt field in its plan',
      { plan: { ...counterexample.plan, workload: { workms: 1 } } },
      /plan\.workload\.workms: unknown field "workms"; did you mean "workMs"\?/,
    ],
    [
      'the plan of another lock',
      { plan: { ...counterexample.plan, algorithm: 'redlock' } },
      /plan\.algorithm: found "redlock", expected "redis-set-px"/,
    ],
  ])('is refused with %s, by the name of the field', (_what, change, message) => {
    const path = edited(change)
    expect(() => readCounterexample(path)).toThrow(InputError)
    expect(() => readCounterexample(path)).toThrow(message)
  })

  it('may name its schema for editors, which has no other effect', () => {
    expect(readCounterexample(edited({ $schema: './counterexample.schema.json' }))).toEqual(
      counterexample,
    )
  })

  it('keeps the fields of a newer version when it is written again, and warns of them', () => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    const path = edited({ severity: 'high', sentense: 'a cause' })
    expect(readCounterexample(path)).toMatchObject({ severity: 'high' })
    expect(warn.mock.calls).toEqual([
      [
        `locksim: ${path}: ignored the unknown fields "severity", "sentense" (did you mean sentence?)`,
      ],
    ])
    const again = writeCounterexample(join(folder, 'again'), readCounterexample(path))
    expect(readFileSync(again, 'utf8')).toContain('"severity": "high"')
    expect(warn).toHaveBeenCalledTimes(1)
    warn.mockRestore()
  })

  it('is read or refused, but never causes another error, if one byte changes', () => {
    const text = readFileSync(writeCounterexample(folder, counterexample), 'utf8')
    fc.assert(
      fc.property(fc.nat(text.length - 1), fc.string({ maxLength: 3 }), (at, put) => {
        const path = fileOf('fuzzed.json', text.slice(0, at) + put + text.slice(at + 1))
        expect(outcomeOf(() => readCounterexample(path))).toMatch(/^(read|InputError)$/)
      }),
      { numRuns: 200 },
    )
  })

  it('cannot be written if its folder cannot be created, and says so', () => {
    const file = fileOf('file', '')
    expect(() => writeCounterexample(join(file, 'below'), counterexample)).toThrow(
      /cannot write .*file.below.redis-set-px\.exclusion-effect\.json: part of the path is not a folder/,
    )
  })

  it('stays in its folder, whatever the name of its lock', () => {
    const path = writeCounterexample(folder, {
      ...counterexample,
      algorithm: '../locks/my lock.ts#../../first',
    })
    expect(path).toBe(join(folder, 'my-lock-..-..-first.exclusion-effect.json'))
  })
})

describe('the file of a lock', () => {
  const path = join(folder, 'redis-set-px.json')
  const verdicts = { locksim: '0', seed: 0, runs: 1, parameters: {}, guarantees: {} }
  const record = {
    algorithm: 'redis-set-px',
    verdicts,
    counterexamples: { 'exclusion-effect.pause': counterexample },
    table: { seeds: 1 },
  }

  it('is read as it was written, and has the same text when it is written again', () => {
    writeRecord(path, record)
    const text = readFileSync(path, 'utf8')
    expect(readRecord(path)).toEqual(record)
    writeRecord(path, readRecord(path))
    expect(readFileSync(path, 'utf8')).toBe(text)
  })

  it('has a line for each field of a counterexample, so that diffs are readable', () => {
    writeRecord(path, record)
    const before = readFileSync(path, 'utf8').split('\n')
    const changed = { ...counterexample, hash: '0000000000000000', sentence: 'other' }
    writeRecord(path, { ...record, counterexamples: { 'exclusion-effect.pause': changed } })
    const after = readFileSync(path, 'utf8').split('\n')
    expect(after.filter((line, at) => line !== before[at])).toHaveLength(2)
  })

  it('provides single counterexamples to every command that takes a file', () => {
    writeRecord(path, record)
    const one = `${path}#exclusion-effect.pause`
    expect(readCounterexample(one)).toEqual(counterexample)
    expect(guaranteeIn(one)).toBe('exclusion/effect')
    expect(planOf(one)).toEqual(parsePlan(counterexample.plan))
    expect(() => planOf(`${path}#exclusion-effect.paus`)).toThrow(
      /redis-set-px\.json has no counterexample "exclusion-effect\.paus" \(did you mean exclusion-effect\.pause\?\)/,
    )
    expect(() => planOf(path)).toThrow(/choose one, such as .*json#exclusion-effect\.pause/)
  })

  it.each([
    [
      'a verdict that there is not',
      { verdicts: { ...verdicts, guarantees: { fencing: 'fine' } } },
      /verdicts\.guarantees\.fencing: found "fine", expected one of "held"/,
    ],
    [
      'a guarantee that there is not',
      { verdicts: { ...verdicts, guarantees: { fence: 'held' } } },
      /verdicts\.guarantees\.fence: found "fence", expected the name of a guarantee/,
    ],
    [
      'no runs',
      { verdicts: { ...verdicts, runs: 0 } },
      /verdicts\.runs: found 0, expected an integer, 1 or more/,
    ],
    [
      'a counterexample that is none',
      { counterexamples: { one: { ...counterexample, hash: 'yes' } } },
      /redis-set-px\.json#one: not a counterexample:\n {2}hash: found "yes"/,
    ],
    [
      'a name that would be a path',
      { counterexamples: { '../one': counterexample } },
      /found "\.\.\/one", expected a name without "#", "\/" and "\\"/,
    ],
    [
      'a counterexample of another lock',
      { algorithm: 'redlock' },
      /redis-set-px\.json#exclusion-effect\.pause: this counterexample is for redis-set-px, but the file is for redlock/,
    ],
  ])('is refused with %s', (_what, change, message) => {
    writeFileSync(path, JSON.stringify({ format: 'locksim-record/1', ...record, ...change }))
    expect(() => readRecord(path)).toThrow(message)
  })
})

describe('JSON for people', () => {
  it('means the same as the value, whatever it is', () => {
    fc.assert(
      fc.property(fc.dictionary(fc.string(), fc.jsonValue()), (value) => {
        expect(JSON.parse(jsonText(value))).toEqual(JSON.parse(JSON.stringify(value)))
      }),
    )
  })
})
