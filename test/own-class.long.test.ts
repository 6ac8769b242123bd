/** Follows the quick start of the README with a class of a user, then keeps counterexamples in CI. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { installCommands } from '../runs/new/install.ts'
import { blocksOf } from './helpers/markdown.ts'
import { notBuilt, outsideProject } from './helpers/outside-project.ts'
import type { OutsideProject } from './helpers/outside-project.ts'

const page = blocksOf(readFileSync(join(import.meta.dirname, '../README.md'), 'utf8'))
const blocks = page.filter(({ marks }) => marks.has('outside'))
const [written = [], shown = []] = blocks.map(({ text }) => text.trimEnd().split('\n'))
const commands = written.map((line) => line.replace(/\s+#.*/, ''))

const CLASS = readFileSync(join(import.meta.dirname, 'service/redis-lock.ts'), 'utf8')
/** Deletes the key, whichever client has the lock. */
const BLIND = CLASS.replace(
  /await this\.redis\.eval\(`\$\{IF_MINE\} return redis\.call\('del'.*/,
  'await this.redis.del(this.key)',
)

describe.skipIf(notBuilt)('a class of one’s own', () => {
  let project: OutsideProject
  beforeAll(() => {
    project = outsideProject(['ioredis'])
    project.write('my-lock.ts', CLASS)
  })
  afterAll(() => project.remove())

  it('is installed and tested with the commands of the README', () => {
    const [create = '', find = '', ...more] = commands.slice(installCommands().length)
    expect(commands.slice(0, -2)).toEqual(installCommands())
    expect(more).toEqual([])
    expect(project.shell(create)).toMatchObject({ status: 0, err: '' })
    const { status, out } = project.shell(`${find} --out counterexamples`)
    expect(status).toBe(1)
    expect(out).toMatch(/\(my-lock\.ts:\d+\)/)
    const lines = out.split('\n')
    expect(shown.filter((line) => line !== '…' && !lines.includes(line))).toEqual([])
  })

  it('has a check that fails while a new bug is in the class', () => {
    const check = (...options: readonly string[]) =>
      project.shell(['npx locksim check counterexamples', ...options].join(' '))
    // It is a lease, and the project accepts how leases fail.
    expect(check('--update')).toMatchObject({ status: 0, err: '' })
    expect(check()).toMatchObject({ status: 0, err: '' })

    project.write('my-lock.ts', BLIND)
    const { status, out } = check()
    expect(status).toBe(1)
    expect(out).toMatch(/^✗ ownership /m)
    expect(out).toMatch(/\(my-lock\.ts:\d+\)/)

    project.write('my-lock.ts', CLASS)
    expect(check()).toMatchObject({ status: 0, err: '' })
  })

  it('reports a loop that never ends, even while the lock is held', () => {
    project.write(
      'loop.sim.ts',
      `import { Redis } from 'ioredis'
const redis = new Redis()
export const acquire = async () => { await redis.ping(); for (;;); }
export const release = () => undefined`,
    )
    const { status, out, err } = project.shell('npx locksim run ./loop.sim.ts')
    expect({ status, out }).toEqual({ status: 2, out: '' })
    expect(err).toMatch(/^locksim: \.\/loop\.sim\.ts: .*does it contain an endless loop\?\n$/)
  })
})
