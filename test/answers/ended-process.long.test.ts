/** The note that the code of an operation has ended its own process. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commandIn } from '../support/helpers/command-in.ts'

const project = (listeners = '') =>
  commandIn({
    'count.sim.mjs': `import pg from 'pg'
export const locksim = { tables: 'CREATE TABLE visits (n int)' }
const pool = new pg.Pool()${listeners}
export const job = async () => {
  const client = await pool.connect()
  await client.query('INSERT INTO visits VALUES (1)').finally(() => client.release())
}
export const invariant = async () => void (await pool.query('SELECT n FROM visits'))`,
  })

const FUZZ = 'fuzz ./count.sim.mjs --runs 10 --faults message --effort 0'

describe('an operation on pg without listeners for errors', () => {
  it('gets a seed, the advice, and a command that repeats the end of its process', async () => {
    const { locksim } = project()
    const { out, text } = await locksim(FUZZ)
    expect(out).toMatch(/^! its own code ended a process in \d+ of 10 random runs/m)
    const [, death = ''] = /seed \d+: (the process of .*? read ECONNRESET) /.exec(text) ?? []
    expect(text).toContain(`${death} (in pg, listen to \`error\` on the pool and on each client)`)
    expect(death).not.toBe('')
    const [, plan = ''] = /run \S+ --plan '(.*)'$/m.exec(out) ?? []
    expect((await locksim(['run', './count.sim.mjs', '--plan', plan])).text).toContain(death)
  })

  it('has no such note once it follows the advice', async () => {
    const listeners = ".on('error', () => {}).on('connect', (one) => one.on('error', () => {}))"
    const { code, text } = await project(listeners).locksim(FUZZ)
    expect(code).toBe(0)
    expect(text).not.toContain('ended a process')
  })
})

describe('the module that `new` writes for an application that connects at its start', () => {
  it('gets no note for its own exit after a failed start', async () => {
    const { locksim, folder } = commandIn({
      'visits.mjs': `import pg from 'pg'
export const pool = new pg.Pool().on('error', () => {}).on('connect', (one) => one.on('error', () => {}))
export class Visits {
  async init() { await pool.query('CREATE TABLE IF NOT EXISTS visits (n int)') }
  count() { return pool.query('INSERT INTO visits VALUES (1)') }
}`,
    })
    await locksim('new --job ./visits.mjs#Visits.count')
    const module = join(folder, 'visits.sim.mjs')
    const written = readFileSync(module, 'utf8').replace(/const booked = .*/, 'return')
    const faults = [{ kind: 'crash', node: 'database', at: 0, forMs: 100 }]
    const plan = JSON.stringify({ format: 'locksim-plan/1', algorithm: './visits.sim.mjs', faults })
    const storyOf = async (text: string) => {
      writeFileSync(module, text)
      return (await locksim(['run', './visits.sim.mjs', '--plan', plan])).text
    }
    expect(await storyOf(written)).toMatch(/^(?!.*ended itself).*visits/)
    expect(await storyOf(written.replace('exit(75)', 'exit(1)'))).toContain('ended itself')
  })
})
