/** Follows the tutorial and its short form in the README, each in a separate project with the packed product. */

import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { expectToWork, readersProject, sectionsOf } from './helpers/follow-page.ts'
import type { OutsideProject } from './helpers/outside-project.ts'

const TUTORIAL = 'docs/tutorial.md'

describe('the tutorial', () => {
  let project: OutsideProject
  beforeAll(() => {
    project = readersProject(['ioredis', 'pg'])
  })
  afterAll(() => project.remove())

  it.each([...sectionsOf(TUTORIAL)])('works as step "%s" says', (heading) => {
    expectToWork(project, TUTORIAL, heading)
  })
})

describe('the README', () => {
  it('leads from a lock with a defect to a workflow that passes, and fails when the defect is back', () => {
    const project = readersProject(['ioredis'])
    onTestFinished(() => project.remove())
    const writeDefect = () =>
      cpSync(
        join(import.meta.dirname, 'examples/shop/src/lock.ts'),
        join(project.folder, 'lock.ts'),
      )
    writeDefect()
    expectToWork(project, 'README.md', 'Test your own lock')
    const workflow = readFileSync(join(project.folder, '.github/workflows/locks.yml'), 'utf8')
    const [check = 'false'] = /npx --no locksim check .*/.exec(workflow) ?? []
    expect(project.shell(check).status).toBe(0)
    writeDefect()
    const line =
      readFileSync(join(project.folder, 'lock.ts'), 'utf8')
        .split('\n')
        .findIndex((text) => text.includes('redis.set(')) + 1
    expect(project.shell(check)).toMatchObject({
      status: 1,
      out: expect.stringContaining(`::error file=lock.ts,line=${line},`),
    })
  })
})
