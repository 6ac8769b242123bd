/** The rules of the suites. See CONTRIBUTING.md. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { partTask } from '../../../runs/commands/fuzz/schedule.ts'
import { GENERATORS } from './search/generators.ts'
import { SAMPLED_FILES, SAMPLED_PAGES } from './shortcuts/sampled-files.ts'

const files = ['sim', 'algorithms', 'checkers', 'runs', 'bin', 'test', 'bench'].flatMap((top) =>
  readdirSync(top, { recursive: true, encoding: 'utf8' }).map((path) => join(top, path)),
)

it('a test that imports a source gets its compiled file', () => {
  expect(partTask.module).toMatch(/\/dist\/runs\/commands\/fuzz\/schedule\.js$/)
})

it('no file of npm test skips a test, on any machine', () => {
  const quick = files.filter((path) => /(?<!\.long|\.isolated|\.search)\.test\.ts$/.test(path))
  const skips = /\b(?:it|test|describe)\.(?:skip|runIf|todo)|describePages\(/
  expect(quick.length).toBeGreaterThan(100)
  expect(quick.filter((path) => skips.test(readFileSync(path, 'utf8')))).toEqual([])
})

it('the search has a generator for each file that can do more than in CI, and no other', () => {
  const isGenerator = (path: string): boolean =>
    path.endsWith('.search.test.ts') ||
    SAMPLED_FILES.some(
      (name) => path === join(`${name}.test.ts`) && !SAMPLED_PAGES.includes(name),
    ) ||
    /\b(?:randomRuns|effortInCi|answersOn|regressionsOn)\(/.test(readFileSync(path, 'utf8'))
  expect(files.filter((path) => path.endsWith('.test.ts') && isGenerator(path)).toSorted()).toEqual(
    GENERATORS.map(({ file }) => join(file)).toSorted(),
  )
})

it('GitHub runs each job of .ci/run', () => {
  const listIn = (path: string, list: RegExp) =>
    list.exec(readFileSync(path, 'utf8'))?.[1]?.split(/,? /)
  expect(listIn('.github/workflows/ci.yml', /job: \[(.*)]/)).toEqual(
    listIn('.ci/run', /^JOBS=\((.*)\)/m) ?? 'a list',
  )
})
