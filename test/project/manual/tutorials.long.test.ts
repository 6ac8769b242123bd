/** Follows the README and the tutorials that need a project of their own, with the packed product. */

import { afterAll, beforeAll, describe, it } from 'vitest'
import { expectToWork, readersProject, sectionsOf } from '../../support/helpers/follow-page.ts'
import type { OutsideProject } from '../../support/helpers/outside-project.ts'

describe.each([
  ['README.md', []],
  ['docs/start/change-a-lock.md', []],
  ['docs/start/test-your-code.md', ['ioredis', 'pg']],
])('%s', (page, packages) => {
  let project: OutsideProject
  beforeAll(() => {
    project = readersProject(packages)
  })
  afterAll(() => project.remove())

  it.each([...sectionsOf(page)])('works as its section "%s" says', (heading) => {
    expectToWork(project, page, heading)
  })
})
