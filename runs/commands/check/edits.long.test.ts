/** What `check` says of code that was edited after its counterexamples were recorded. */

import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { locksim } from '../../../test/support/helpers/on-a-page.ts'
import { lockSource } from '../../../test/support/helpers/lock-source.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-edits-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
symlinkSync(join(import.meta.dirname, '../../../node_modules'), join(folder, 'node_modules'))

const LOCK = `export const take = (redis, name) => redis.set(name, '1', 'PX', 10_000, 'NX')
export const free = (redis, name) => redis.del(name)
`

const shown = (name: string): string => relative(process.cwd(), join(folder, name))

const fuzzed = async (module: string): Promise<string> => {
  const kept = join(folder, module.replace(/\W/g, '-'))
  await locksim(['fuzz', shown(module), '--faults', 'pause', '--runs', '60', '--out', kept])
  return kept
}

describe('check, after an edit', () => {
  it('names what has changed of real code, and runs the counterexamples as before', async () => {
    writeFileSync(join(folder, 'lock.ts'), LOCK)
    writeFileSync(
      join(folder, 'mine.sim.ts'),
      `import { Redis } from 'ioredis'
import { free, take } from './lock'
const redis = new Redis()
export const acquire = (name) => take(redis, name)
export const release = () => free(redis, 'lock')`,
    )
    const kept = await fuzzed('mine.sim.ts')
    const [name = ''] = readdirSync(kept).filter((file) => file.endsWith('.json'))
    const { code } = JSON.parse(readFileSync(join(kept, name), 'utf8')) as { code: object }
    expect(Object.keys(code)).toEqual(['../lock.ts', '../mine.sim.ts', 'ioredis'])

    const check = ['check', kept, '--runs', '20', '--trust']
    expect((await locksim(check)).out).not.toContain('changed since')
    writeFileSync(join(folder, 'lock.ts'), `${LOCK}// edited\n`)
    const { out } = await locksim(check)
    expect(out).toContain('changed since its counterexamples were recorded:')
    expect(out).toContain(shown('lock.ts'))

    expect((await locksim([...check, '--update'])).out).toContain('with other code')
    expect(await locksim(check)).toMatchObject({ code: 0 })
    expect((await locksim(check)).out).not.toContain('changed since')
  })

  it('names the module of a model', async () => {
    writeFileSync(join(folder, 'model.ts'), lockSource())
    const kept = await fuzzed('model.ts')
    writeFileSync(join(folder, 'model.ts'), `${lockSource()}// edited\n`)
    const { out } = await locksim(['check', kept, '--runs', '20', '--trust'])
    expect(out).toMatch(/changed since its counterexamples were recorded:\s+\S*model\.ts\n/)
  })
})
