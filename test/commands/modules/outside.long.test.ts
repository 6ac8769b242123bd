/** A model in a separate project: five commands from an empty folder to a check that fails. */

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { outsideProject } from '../../support/helpers/outside-project.ts'
import type { Ended, OutsideProject } from '../../support/helpers/outside-project.ts'

const STEPS = [
  { command: 'npx locksim new my-lock', code: 0 },
  { command: 'npx locksim fuzz ./my-lock.ts --runs 200 --out counterexamples', code: 1 },
  { command: 'git add .', code: 0 },
  { command: 'git commit --message "My lock, and its counterexamples"', code: 0 },
  { command: 'npx locksim check counterexamples', code: 1 },
]

describe('a project of one’s own', () => {
  let project: OutsideProject
  beforeAll(() => {
    project = outsideProject()
    project.write('.gitignore', 'node_modules\n')
    project.exec('git', 'init', '--quiet')
    project.exec('git', 'config', 'user.name', 'Somebody')
    project.exec('git', 'config', 'user.email', 'somebody@example.org')
  })
  afterAll(() => project.remove())

  const ended: Ended[] = []
  it('goes from nothing to a committed counterexample and a failing check', () => {
    for (const { command, code } of STEPS) {
      const result = project.shell(command)
      ended.push(result)
      expect({ command, ...result }).toMatchObject({ status: code })
    }
    const kept = readdirSync(join(project.folder, 'counterexamples'))
    const counterexample = kept.find((name) => name.startsWith('my-lock.exclusion-effect.'))
    const committed = project.exec('git', 'ls-files').out.split('\n')
    for (const path of ['my-lock.ts', `counterexamples/${counterexample}`]) {
      expect(committed).toContain(path)
    }
    expect(ended.at(-1)?.out).toMatch(/exclusion\/effect/)
  })

  it('has a test that runs and passes', () => {
    expect(project.vitest('my-lock.test.ts')).toMatchObject({ status: 0 })
  })
})
