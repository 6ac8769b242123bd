/** Damaged and hostile traces: they are refused with a message, or shown as they are, and do no harm. */

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { linesOf } from '../../../runs/files/read-text.ts'
import { damaged } from '../../support/helpers/hostile-files.ts'
import { hostileTrace } from '../../support/helpers/hostile-traces.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { planted, unharmedByFiles } from '../../support/helpers/unharmed.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'

const root = mkdtempSync(join(tmpdir(), 'locksim-hostile-traces-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))
const folder = join(root, 'case')
mkdirSync(folder)
const place = planted(folder)
const path = join(folder, 'trace.jsonl')

const written = (values: readonly unknown[]): string =>
  values.map((value) => `${JSON.stringify(value)}\n`).join('')

/** The lines of a trace, in any encoding. */
const valuesIn = (file: string): readonly unknown[] =>
  [...linesOf(file)].filter((line) => line.trim() !== '').map((line) => JSON.parse(line) as unknown)

/** Damaged traces, and as many that nobody recorded. */
const traces = randomRuns({ ci: 200, search: 2_000 })

describe('a damaged trace', () => {
  it('is refused, or is still the trace of its plan', async () => {
    const original = join(root, 'original.jsonl')
    await locksim(['run', 'redis-set-px', '--scenario', 'pause', '--trace', original])
    const values = valuesIn(original)
    const codes = await unharmedByFiles({
      place,
      path,
      texts: damaged(values, written),
      commands: [
        ['replay', path],
        ['replay', path, '--json'],
        ['show', path, '--json'],
        ['show', path, '--full'],
      ],
      cases: traces,
      after(code, [command]) {
        if (command === 'replay' && code !== 2) {
          expect(valuesIn(path).slice(1)).toEqual(values.slice(1))
        }
      },
    })
    expect(codes).toEqual(expect.arrayContaining([0, 2]))
  })
})

describe('a trace of events that could not have happened', () => {
  it('is refused or shown', async () => {
    const codes = await unharmedByFiles({
      place,
      path,
      texts: hostileTrace().map((lines) => `${lines.join('\n')}\n`),
      commands: [
        ['show', path],
        ['show', path, '--full'],
        ['show', path, '--format', 'events'],
        ['show', path, '--format', 'timeline'],
        ['show', path, '--json'],
        ['replay', path],
      ],
      cases: traces,
    })
    expect(codes).toEqual(expect.arrayContaining([0, 2]))
  })
})
