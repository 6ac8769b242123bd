/** Follows the tutorial in a separate project with the packed product. */

import { afterAll, beforeAll, describe, it } from 'vitest'
import { expectToWork, readersProject, sectionsOf } from '../../support/helpers/follow-page.ts'
import type { OutsideProject } from '../../support/helpers/outside-project.ts'

const TUTORIAL = 'docs/start/test-your-code.md'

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
