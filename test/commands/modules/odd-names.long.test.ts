/** Ordinary files with spaces, quotes and byte order marks. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commandIn } from '../../support/helpers/command-in.ts'
import { keyLock } from '../../support/helpers/real-module.ts'

describe('a module', () => {
  it.each([
    ['my-lock copy.sim.ts', 'my-lock-copy'],
    ['_lock (2).sim.ts', 'lock-2'],
    ['锁.sim.ts', 'lock'],
  ])('in the file %s is called %s', async (file, name) => {
    const { out } = await commandIn({ [file]: keyLock() }).locksim(['run', `./${file}`, '--json'])
    expect(JSON.parse(out).algorithm).toBe(name)
  })

  it('may have tables that begin with a byte order mark', async () => {
    const source = readFileSync('test/answers/locks/pooler.sim.mjs', 'utf8').replace(
      'locksim: {}',
      String.raw`locksim: { tables: '\uFEFFCREATE TABLE a (id int);' + '\uFEFFCREATE TABLE b (id int)' }`,
    )
    const { locksim } = commandIn({ 'a.sim.mjs': source })
    expect(await locksim('run ./a.sim.mjs#unstated --scenario calm')).toMatchObject({ code: 0 })
  })
})

describe('new --real', () => {
  it.each(["./o'neil/«old»/my-lock.ts", './my lock.ts'])('runs the class in %s', async (path) => {
    const { folder, locksim } = commandIn({})
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), readFileSync('test/support/service/redis-lock.ts'))
    expect((await locksim(['new', '--real', path, '--dir', 'gen'])).text).toContain(
      'runs your lock',
    )
  })

  it('writes a valid skeleton for a path with a quote', async () => {
    const { locksim } = commandIn({ "o'neil.mjs": 'export const other = 1' })
    expect((await locksim("new --real ./o'neil.mjs")).text).toContain('to be completed')
    expect((await locksim("run ./o'neil.sim.mjs")).err).toContain('withLock is not written yet')
  })
})
