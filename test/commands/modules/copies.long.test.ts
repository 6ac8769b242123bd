/** `new --from`: copies of the built-in models, in a project with the packed product. */

import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { createCopy } from '../../../runs/commands/new/copy/create-copy.ts'
import { outcomeOf } from '../../../runs/engine/run/outcome.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { planSequence, sequences } from '../../../runs/plans/published/index.ts'
import { planFor } from '../../../runs/plans/random/request.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { commandIn } from '../../support/helpers/command-in.ts'
import { outsideProject } from '../../support/helpers/outside-project.ts'
import type { OutsideProject } from '../../support/helpers/outside-project.ts'
import { noShortcutsInFile } from '../../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const resultsOf = (algorithm: AnyAlgorithm) =>
  [{ seed: 1 }, { seed: 2 }, { seed: 7 }, { scenario: 'gc-pause' }].map((request) => {
    const plan = planFor(algorithm, request)
    if ('skip' in plan) return 'skipped'
    const result = run(plan)
    return [result.hash, result.verdicts, outcomeOf(algorithm, result).exitCode]
  })

describe('the copies of all built-in models', () => {
  let project: OutsideProject
  beforeAll(() => {
    project = outsideProject()
    for (const type of ['module', 'commonjs']) {
      const folder = join(project.folder, type)
      mkdirSync(folder)
      project.write(`${type}/package.json`, JSON.stringify({ type }))
      for (const { name } of algorithms) createCopy({ name: `my-${name}`, from: name, folder })
    }
  })
  afterAll(() => project.remove())
  const pathOf = (name: string): string => join(project.folder, `commonjs/my-${name}.ts`)

  it('pass the strict type checker as ES modules and as CommonJS, without unused code', () => {
    const compilerOptions = {
      strict: true,
      noUnusedLocals: true,
      module: 'nodenext',
      target: 'es2023',
      types: [],
    }
    project.write('tsconfig.json', JSON.stringify({ compilerOptions }))
    expect(project.tsc('--noEmit', '--declaration')).toMatchObject({ status: 0, out: '' })
  })

  it.each(algorithms)('have the runs and verdicts of their original: $name', async (original) => {
    const copies = await loadAlgorithms([pathOf(original.name)])
    expect(copies.map(({ name, canary }) => [name, canary])).toEqual([
      [`my-${original.name}`, undefined],
    ])
    expect(copies.flatMap(resultsOf)).toEqual(resultsOf(original))
  })

  it('contain the helpers that they use, with their comments', () => {
    const text = readFileSync(pathOf('redisson-lock'), 'utf8')
    expect(text).toMatch(/\*\/\n(function\*?|const) beginWatch/)
  })
})

describe('new --from', () => {
  it.each([
    ['x --from redlok', 'did you mean redlock?'],
    ['x --from ./mine.ts', 'expected a built-in model'],
    ['--from redlock', 'name the copy'],
    ['redlock --from redlock', 'is the name of a lock in locksim'],
    ['mine --from redlock', 'mine.ts already exists'],
    ['x --from redlock --js', 'cannot be used with --js'],
    ['x --from redlock --ci', 'cannot be used with --ci'],
    ['x --from redlock --real redlock', 'cannot be used with --real'],
    ['x --from redlock --job ./mine.ts#f', 'cannot be used with --job'],
  ])('refuses %s, and writes nothing', async (words, message) => {
    const { folder, locksim } = commandIn({ 'mine.ts': '' })
    const before = readdirSync(folder)
    expect(await locksim(`new ${words}`)).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    })
    expect(readdirSync(folder)).toEqual(before)
  })

  it.each(['clock', 'read-clock'])(
    'accepts the name %s, which the model uses itself',
    async (name) => {
      const { locksim } = commandIn({})
      await locksim(`new ${name} --from redlock`)
      expect((await locksim(`run ./${name}.ts --scenario calm`)).code).toBe(0)
    },
  )

  it('writes a copy that runs the published sequences of its original', async () => {
    const { locksim } = commandIn({})
    const { row } = sequences.find((one) => planSequence(one, 0, false).algorithm === 'redlock')!
    await locksim('new mine --from redlock')
    const { hash } = JSON.parse((await locksim(`run --sequence ${row} --json`)).out)
    expect((await locksim(`run ./mine.ts --sequence ${row} --json`)).out).toContain(hash)
  })
})
