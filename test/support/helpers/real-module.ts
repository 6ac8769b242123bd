/** Modules of real code for tests, in folders from which they find the packages of this project. */

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'

const MODULES = join(import.meta.dirname, '../../../node_modules')

/** Writes files into a new folder, which is deleted after the test, and returns the path of the first. */
export const realModule = (files: Readonly<Record<string, string | Buffer>>): string => {
  const folder = mkdtempSync(join(tmpdir(), 'locksim-real-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  symlinkSync(MODULES, join(folder, 'node_modules'), 'junction')
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return join(folder, Object.keys(files)[0] as string)
}

/** A lock on one key, as in many services, followed by the lines of `more`. */
export const keyLock = (more = ''): string => `import { Redis } from 'ioredis'
import { randomUUID } from 'node:crypto'

const redis = new Redis('redis://redis')
const SCRIPT = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"

export const acquire = async (name: string) => {
  const token = randomUUID()
  return (await redis.set(name, token, 'PX', 10_000, 'NX')) === 'OK' && { name, token }
}
export const release = ({ name, token }: { name: string; token: string }) =>
  redis.eval(SCRIPT, 1, name, token)
${more}`
