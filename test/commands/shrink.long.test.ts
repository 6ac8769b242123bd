/** The command `shrink`: what it prints, what it writes, and with which exit code it ends. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { VERSION } from '../../runs/files/version.ts'
import { locksim } from '../support/helpers/on-a-page.ts'
import { writeCounterexample } from '../../runs/files/counterexample-file.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import type { ShrinkJson } from '../../runs/output/text/shrink-report.ts'
import { counterexampleOf } from '../../runs/explain/shrink/explain.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-shrink-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const file = (name: string, text: string): string => {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}

/** A plan in which much goes wrong, of which one pause matters. */
const broken = file(
  'broken.json',
  JSON.stringify({
    format: 'locksim-plan/1',
    algorithm: 'redlock',
    seed: 7,
    clients: 3,
    rounds: 2,
    faults: [
      {
        kind: 'pause',
        node: 'client-2',
        at: { node: 'client-2', event: 'write-sent' },
        forMs: 23_456,
      },
      { kind: 'clock', node: 'redis-4', at: 400, jumpMs: 12 },
    ],
  }),
)
const calm = file('calm.json', JSON.stringify({ format: 'locksim-plan/1', algorithm: 'redlock' }))

describe('locksim shrink of a counterexample', () => {
  it('is about the guarantee that it was saved for, although its run violates others, too', async () => {
    const algorithm = algorithmNamed('redis-set-px')
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: 'redis-set-px',
      faults: [
        {
          kind: 'pause',
          node: 'client-1',
          at: { node: 'client-1', event: 'granted' },
          forMs: 20_000,
        },
      ],
    })
    const guarantee = 'exclusion/belief'
    const path = writeCounterexample(
      folder,
      counterexampleOf({ runner: new Runner(algorithm), guarantee, plan, minimal: false }),
    )
    const { out } = await locksim(['shrink', path, '--json'])
    expect((JSON.parse(out) as ShrinkJson).guarantee).toBe(guarantee)
  })
})

describe('locksim shrink', () => {
  it('shows what is left, that it is minimal, the cause, and the run', async () => {
    const { code, out, err } = await locksim(['shrink', broken])
    expect([code, err]).toEqual([1, ''])
    expect(out).toMatch(
      /^redlock, shrunk for exclusion\/effect \(race on the data\)\n\s+faults\s+clients\s+rounds\s+servers\s+events\n {2}before\s+2\s+3\s+2\s+5\s+[\d,]+\n {2}after\s+1\s+2\s+1\s+3\s+[\d,]+\nIt does not shrink further: none of the \d+ plans that are one step smaller\sviolates this guarantee/,
    )
    expect(out).toMatch(
      /\nfaults:\n {2}client-1 was paused for 1[01] s right after it sent its write\n {4}without this fault: exclusion\/effect held: /,
    )
    expect(out).toMatch(
      /\n✗ redlock violates mutual exclusion: client-1 was paused for 1[01] s, longer than\s+its lease; then /,
    )
    expect(out).toMatch(/^✗ mutual exclusion +violated.*two clients worked at once/m)
    expect(out.trimEnd().split('\n').at(-1)).toMatch(/^again: npx locksim run redlock --plan /)
    expect(
      Math.max(...out.split('\n').map((line) => (line.startsWith('again') ? 0 : line.length))),
    ).toBeLessThanOrEqual(80)
  })

  it('saves the smallest plan without defaults, and it can be run', async () => {
    const path = join(folder, 'smallest.json')
    const { out } = await locksim(['shrink', broken, '--save', path])
    expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual({
      format: 'locksim-plan/1',
      locksim: VERSION,
      algorithm: 'redlock',
      seed: expect.any(Number),
      servers: 3,
      faults: [
        {
          kind: 'pause',
          node: 'client-1',
          at: { node: 'client-1', event: 'write-sent' },
          forMs: expect.any(Number),
        },
      ],
    })
    expect(out.trimEnd().split('\n').at(-1)).toBe(`again: npx locksim replay ${path}`)
    expect((await locksim(['replay', path])).code).toBe(1)
    // A smallest plan is not changed.
    const again = JSON.parse((await locksim(['shrink', path, '--json'])).out) as ShrinkJson
    expect({ ...again.plan, locksim: VERSION }).toEqual(JSON.parse(readFileSync(path, 'utf8')))
  })

  it('gives the same as one JSON value', async () => {
    const { code, out } = await locksim([
      'shrink',
      broken,
      '--json',
      '--guarantee',
      'exclusion/belief',
    ])
    const value = JSON.parse(out) as ShrinkJson
    expect(code).toBe(1)
    expect(value).toMatchObject({
      algorithm: 'redlock',
      guarantee: 'exclusion/belief',
      predicate: null,
      minimal: true,
      before: { faults: 2, clients: 3, rounds: 2, servers: 5 },
      after: { faults: 1, clients: 2, rounds: 1, servers: 3 },
      necessary: [{ fault: expect.stringContaining('client-1'), without: expect.any(String) }],
      cause: expect.stringContaining('client-1 and client-2 both believed'),
      run: { hash: value.hash },
    })
    expect(value.tries).toBeGreaterThan(value.weaker)
  })

  it('uses the predicate of the user', async () => {
    const predicate = file('two-grants.mjs', 'export default ({ tally }) => tally.grants >= 2\n')
    const { code, out } = await locksim(['shrink', broken, '--predicate', predicate])
    expect(out).toMatch(/ {2}after {2}\s+0\s+1\s+2\s+3/)
    expect(out).toMatch(/^again: npx locksim run redlock --plan .*"clients":1/m)
    // Nothing is violated any more, and one client alone tests nothing.
    expect(code).toBe(4)
  })

  it('shrinks the plan of a trace', async () => {
    const trace = join(folder, 'trace.jsonl')
    await locksim(['run', 'redlock', '--scenario', 'gc-pause', '--trace', trace])
    const { code, out } = await locksim(['shrink', trace, '--json'])
    expect(code).toBe(1)
    expect((JSON.parse(out) as ShrinkJson).plan.scenario).toBeUndefined()
  })

  it('says when it ran out of tries', async () => {
    const { code, out } = await locksim(['shrink', broken, '--tries', '2'])
    expect(out).toContain('It may shrink further: 2 plans tried, the limit set by --tries')
    expect(code).toBe(1)
  })

  it('has nothing to do where nothing is violated', async () => {
    const { code, out, err } = await locksim(['shrink', calm])
    expect([code, out]).toEqual([4, ''])
    expect(err).toBe(`locksim: ${calm} violates no guarantee: there is nothing to shrink\n`)
    const json = await locksim(['shrink', calm, '--json', '--guarantee', 'fencing'])
    expect(JSON.parse(json.out)).toEqual({
      format: 'locksim-error/1',
      error: {
        exitCode: 4,
        message: `${calm} does not violate fencing: there is nothing to shrink`,
      },
    })
  })

  it.each([
    [
      ['--guarantee', 'exclusion/efect'],
      /there is no guarantee "exclusion\/efect" \(did you mean exclusion\/effect\?\)/,
    ],
    [
      ['--guarantee', 'fencing', '--predicate', 'x.mjs'],
      /use only one of --guarantee and --predicate/,
    ],
    [['--predicate', join(folder, 'none.mjs')], /none\.mjs: no such file or folder/],
    [['--predicate', file('syntax.mjs', 'export default (')], /syntax\.mjs: cannot be loaded: /],
    [
      ['--predicate', file('empty.mjs', 'export const x = 1')],
      /expected a function as default export/,
    ],
    [
      ['--predicate', file('throws.mjs', 'export default () => { throw new Error("oops") }')],
      /its predicate threw: oops/,
    ],
    [
      ['--predicate', file('odd.mjs', 'export default () => 1')],
      /its predicate returned number, expected true or false/,
    ],
  ])('refuses %j', async (options, message) => {
    const { code, err } = await locksim(['shrink', broken, ...options])
    expect(err).toMatch(message)
    expect(code).toBe(2)
  })
})
