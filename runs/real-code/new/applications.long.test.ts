/** The applications in test/packages/applications get the answer of their first line, with the module that `new --real` writes. */

import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, inject, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import { namesOf, wholeAnswerOf } from '../../../test/answers/answer-of.ts'
import { fixedAnswerOf, ONLY_DEFECTS } from '../../../test/answers/fixed-answer.ts'
import { newModule } from '../../../test/support/helpers/new-module.ts'
import { INSTALLED } from '../../../test/support/helpers/project-with.ts'
import { randomRuns } from '../../../test/support/runner/search/random-runs.ts'
import type { FuzzRequest } from '../../commands/fuzz/fuzz-request.ts'
import { loadAlgorithms } from '../../user-code/load/load-locks.ts'

const SOURCES = join(INSTALLED, '../test/packages/applications')
const top = mkdtempSync(join(tmpdir(), 'locksim-applications-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))
cpSync(SOURCES, top, { recursive: true })
symlinkSync(INSTALLED, join(top, 'node_modules'), 'junction')
writeFileSync(join(top, 'package.json'), '{}')

const DEFECTS: readonly (readonly [name: string, defect: string | undefined])[] = [
  ['wrapper-not-tested', 'without-lock'],
  ['guessed-arguments', undefined],
  ['goes-on-without-redis', 'without-lock'],
  ['injected-service', 'ends-other'],
  ['other-names', 'ends-other'],
  ['leader', 'never-expires'],
  ['statsd', 'ends-other'],
  ['callers-transaction', undefined],
  ['query-builder', 'granted-twice'],
  ['aborted-sleep', undefined],
  ['clear-immediate', undefined],
  ['sequelize', undefined],
  ['typeorm', 'nobody-gets-it'],
]

const answerOf = (lock: AnyLock, request: FuzzRequest) =>
  inject('isSearch') ? wholeAnswerOf(lock, request) : fixedAnswerOf(lock, request, ONLY_DEFECTS)

describe('the lock of an application', () => {
  it('has its truth in the table', () => {
    expect(DEFECTS.map(([name]) => name).toSorted()).toEqual(readdirSync(SOURCES))
  })

  it.each(DEFECTS)('%s has the defect %s', async (name, defect) => {
    const module = join(top, name, 'lock.sim.ts')
    const made = existsSync(module)
      ? undefined
      : await newModule({ what: join(top, name, 'lock.ts') })
    expect(made?.problem).toBeUndefined()
    const [lock] = await loadAlgorithms([module])
    const { defects } = answerOf(lock as AnyLock, {
      seed: 0,
      runs: randomRuns({ ci: 1, search: 100 }),
      until: 'defect',
    })
    expect(namesOf(defects)[0]).toBe(defect)
  })
})
