/** Damaged and hostile files: each command refuses them with a message, or gives a correct answer, and does no harm. */

import { spawnSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, describe, expect, it } from 'vitest'
import { damaged, withDamage } from '../../support/helpers/hostile-files.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { planted, unharmedByFiles } from '../../support/helpers/unharmed.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'

const root = mkdtempSync(join(tmpdir(), 'locksim-hostile-files-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))
const folder = join(root, 'case')
mkdirSync(folder)
const { names, ...place } = planted(folder)

/** Enough for every fault to take effect, and few enough for thousands of runs. */
const EVENTS_MAX = 3_000

type Json = Readonly<Record<string, unknown>>

const plans: readonly Json[] = [
  { algorithm: 'redlock', faults: [{ kind: 'pause', node: 'client-1', at: 100, forMs: 15_000 }] },
  {
    algorithm: 'redis-set-px',
    parameters: { ttlMs: 2_000 },
    seed: 7,
    clients: 3,
    rounds: 2,
    workload: { startMs: [0, 5], workMs: 50 },
    network: { latencyMs: { minMs: 1, maxMs: 20 }, transport: 'datagram' },
    store: { fencing: 'off' },
    services: { redis: { persistence: 'always' } },
    clocks: { 'client-2': { offsetMs: -400, driftPpm: 150 } },
    faults: [
      { kind: 'crash', node: 'redis', at: { node: 'client-1', event: 'granted', nth: 1 } },
      { kind: 'message', from: 'redis', to: 'client-1', at: 0, action: 'lose' },
    ],
  },
  { algorithm: 'two-phase-commit', clients: 1 },
  ...names.map((algorithm) => ({ algorithm })),
].map((plan) => ({ format: 'locksim-plan/1', eventsMax: EVENTS_MAX, ...plan }))

/** The file of a value. Limits that are valid, but make a run long, are replaced. */
const written = ([value]: readonly unknown[]): string =>
  `${JSON.stringify(value, null, 2)}\n`
    .replaceAll(/(?<="eventsMax": )\d{4,9}\b/g, String(EVENTS_MAX))
    .replaceAll(/(?<="clients": )\d{3,5}\b/g, '99')

const oneOf = (values: readonly unknown[]): fc.Arbitrary<string | Buffer> =>
  fc.oneof(...values.map((value) => damaged([value], written)))

/** Of all kinds together. */
const files = randomRuns({ ci: 150, search: 2_000 })

describe('a damaged plan', () => {
  it('is refused or run', async () => {
    const path = join(folder, 'plan.json')
    const codes = await unharmedByFiles({
      place,
      path,
      texts: oneOf(plans),
      commands: [
        ['run', '--plan', path],
        ['run', '--plan', path, '--json'],
        ['run', 'redlock', '--plan', path, '--json'],
        ['replay', path, '--json'],
        ['replay', path, '--full'],
        ['replay', path, '--format', 'timeline'],
        ['shrink', path, '--tries', '3'],
        ['show', path],
      ],
      cases: files * 0.7,
    })
    expect(codes).toEqual(expect.arrayContaining([0, 1, 2, 4]))
  })
})

describe('a damaged plan for the executable', () => {
  it('gives a documented exit code and no stack trace', () => {
    const path = join(folder, 'plan.json')
    for (const text of fc.sample(oneOf(plans), files / 100)) {
      writeFileSync(path, text)
      const words = ['bin/locksim.js', 'replay', path]
      const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' })
      expect({ text: String(text), status }).toMatchObject({
        status: expect.toBeOneOf([0, 1, 2, 4]) as number,
      })
      expect(stderr).not.toMatch(/^ +at /m)
      expect(existsSync(place.marker)).toBe(false)
    }
  })
})

describe('a damaged counterexample', () => {
  const kept = join(folder, 'kept')
  mkdirSync(kept)
  const path = join(kept, 'one.json')
  const CHECK = ['check', kept, '--runs', '2', '--workers', '1']
  const record = JSON.parse(readFileSync('test/corpus/redis-set-px.json', 'utf8')) as {
    readonly counterexamples: Readonly<Record<string, { readonly plan: Json }>>
  }
  const some = Object.entries(record.counterexamples).slice(0, 3)
  const counterexamples = Object.fromEntries(
    some.map(([name, one]) => [name, { ...one, plan: { ...one.plan, eventsMax: EVENTS_MAX } }]),
  )

  it('is refused or repeated', async () => {
    const codes = await unharmedByFiles({
      place,
      path,
      texts: oneOf(Object.values(counterexamples)),
      commands: [
        ['replay', path],
        ['run', '--plan', path, '--json'],
        ['shrink', path, '--tries', '3'],
        CHECK,
        [...CHECK, '--json'],
      ],
      cases: files * 0.2,
    })
    expect(codes).toEqual(expect.arrayContaining([1, 2]))
  })

  it('is refused or repeated in the file of its lock', async () => {
    const codes = await unharmedByFiles({
      place,
      path,
      texts: oneOf([{ ...record, counterexamples }]),
      commands: [
        CHECK,
        [...CHECK, '--json'],
        [...CHECK, '--only', 'redis-set-px'],
        ['replay', `${path}#${some[0]?.[0]}`],
      ],
      cases: files * 0.07,
    })
    expect(codes).toEqual(expect.arrayContaining([1, 2]))
  })
})

describe('the folder of a campaign with a damaged file', async () => {
  const campaign = join(root, 'campaign')
  const pristine = join(root, 'pristine')
  const FUZZ = ['--runs', '20', '--workers', '1', '--out', campaign]
  await locksim(['fuzz', 'redis-blind-delete', ...FUZZ])
  cpSync(campaign, pristine, { recursive: true })
  const records = readdirSync(join(pristine, '.campaign')).filter((name) => !name.startsWith('.'))

  it.each(records)('%s is refused or continued', async (name) => {
    const text = readFileSync(join(pristine, '.campaign', name), 'utf8')
    const codes = await unharmedByFiles({
      place,
      path: join(campaign, '.campaign', name),
      texts: name.endsWith('.json') ? oneOf([JSON.parse(text)]) : withDamage(text),
      commands: [
        ['fuzz', ...FUZZ],
        ['fuzz', 'redis-blind-delete', ...FUZZ, '--json'],
      ],
      cases: files * 0.015,
      after() {
        rmSync(campaign, { recursive: true })
        cpSync(pristine, campaign, { recursive: true })
      },
    })
    expect(codes).toEqual(expect.arrayContaining([1]))
  })
})
