import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { lockSource } from '../../../test/support/helpers/lock-source.ts'
import { isRealCode } from './real-code.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-real-code-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const judged = (text: string, name = 'lock.ts'): boolean => {
  const path = join(folder, name)
  writeFileSync(path, text)
  return isRealCode(path)
}

describe('isRealCode', () => {
  it.each([
    'export const acquire = (name: string) => lock.acquire(name)',
    'export async function acquire() {}',
    'import { Redis } from "ioredis"\n  export function acquire() {}',
    'export { acquire, release }',
    'export { release, take as acquire }',
    'export {\n  acquire, // takes it\n  release,\n} from "./lock.ts"',
    'export const { acquire, release } = new Lock()',
    'exports.acquire = () => 1',
    'export /* takes it */ const acquire = 1',
    'const quote = /`/\nexport const acquire = () => `a`',
    'export const withLock = (\n  // the key\n  name, // the job\n  work,\n) => work()',
    'module.exports.acquire = async () => 1',
    'module.exports = { acquire, release }',
    'module.exports = {\n  ttl: 5,\n  async acquire() {},\n}',
    'export default { acquire: () => 1, release }',
  ])('recognises it by its exports: %j', (text) => {
    expect(judged(text)).toBe(true)
  })

  it.each([
    'export class MyLock { async acquire() {} async release() {} }',
    '// export const acquire = 1\nexport const lock = 1',
    '/*\nexport const acquire = 1\n*/',
    'export const help = `\nexport const acquire = 1\n`',
    'export { acquire as take }',
    'export const acquireAll = 1',
    'export const withLock = (redis, name, work) => work()',
    'module.exports = { pool: { min: 1, acquire: 30_000 } }',
    'export function* acquire() {}',
    'export const lock = { acquire, release }',
    'export default { name: "x", *acquire(me) {} }',
    'const lock = { acquire, release }\nexport { lock }',
    'import { defineAlgorithm } from "locksim"\nexport const acquire = 1',
    `const { defineAlgorithm } = require('locksim')\nexports.acquire = 1`,
    lockSource(),
  ])('does not mistake other code for it: %j', (text) => {
    expect(judged(text)).toBe(false)
  })

  it('recognises it by the name of the file', () => {
    expect(judged('', 'lock.sim.mjs')).toBe(true)
  })
})
