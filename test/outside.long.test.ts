/** Follows the tutorial in a separate project: five commands from an empty folder to a check that fails. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { blocksOf } from './helpers/markdown.ts'
import { outsideProject } from './helpers/outside-project.ts'
import type { Ended, OutsideProject } from './helpers/outside-project.ts'

const ROOT = join(import.meta.dirname, '..')
const COMMANDS_MAX = 5

const block = blocksOf(readFileSync(join(ROOT, 'docs/tutorial.md'), 'utf8')).find(({ marks }) =>
  marks.has('outside'),
)
const steps = (block?.text ?? '')
  .trim()
  .split('\n')
  .map((line) => {
    const [command = '', comment = ''] = line.split(/\s+#\s/)
    return { command, code: Number(/exit (\d)/.exec(comment)?.[1] ?? 0) }
  })

describe('the tutorial', () => {
  it('needs five commands', () => {
    expect(steps.length).toBe(COMMANDS_MAX)
    expect(steps.at(-1)).toEqual({ command: 'npx locksim check counterexamples', code: 1 })
  })
})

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
    for (const { command, code } of steps) {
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
