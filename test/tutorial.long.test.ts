/** Follows the tutorial and its short form in the README, each in a separate project with the packed product. */

import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, it, onTestFinished } from 'vitest'
import { expectToWork, readersProject, sectionsOf } from './helpers/follow-page.ts'
import type { OutsideProject } from './helpers/outside-project.ts'
import { firstRows } from './runner/size.ts'

const TUTORIAL = 'docs/tutorial.md'

describe('the tutorial', () => {
  let project: OutsideProject
  beforeAll(() => {
    project = readersProject(['ioredis', 'pg'])
  })
  afterAll(() => project.remove())

  // The last step is the slowest, and the README has its commands, too.
  const steps = sectionsOf(TUTORIAL)
  it.each([...firstRows(steps.length - 1, steps)])('works as step "%s" says', (heading) => {
    expectToWork(project, TUTORIAL, heading)
  })
})

describe('the README', () => {
  it('leads from a lock with a defect to a check that passes', () => {
    const project = readersProject(['ioredis'])
    onTestFinished(() => project.remove())
    cpSync(join(import.meta.dirname, 'examples/shop/src/lock.ts'), join(project.folder, 'lock.ts'))
    expectToWork(project, 'README.md', 'Test your own lock')
  })
})
