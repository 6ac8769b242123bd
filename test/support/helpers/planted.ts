/** Locks of users, as text: a small Redis lock with a planted mistake, in a folder from which it finds locksim. */

import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { asProject } from './as-project.ts'

/** The code to plant. */
export interface Plant {
  /** Before the lock, at the top of the module. */
  readonly top?: string
  /** An expression for a number. It determines how long acquire sleeps before its request. */
  readonly nap?: string
  /** Statements in acquire, in release, and in holders. */
  readonly acquire?: string
  readonly release?: string
  readonly holders?: string
}

/** The module of a lock with this code planted. */
export const moduleOf = (
  name: string,
  { top = '', nap = '0', acquire = '', release = '', holders = '' }: Plant,
): string => `
import { all, clock, defineAlgorithm, sleep } from 'locksim'
${top}
// 1 and 2 must give different times, and so must two random numbers.
const napOf = (number) => 1 + (Math.abs(number) % 1e3) + (Math.abs(number) % 1e6) / 1e3
export const lock = defineAlgorithm({
  name: '${name}',
  summary: 'a lock with something planted in it',
  sources: [],
  claims: [],
  needs: { redis: 1 },
  parameters: {},
  gives: () => ({ token: false, validity: false }),
  leaseMs: () => 10_000,
  *acquire(me) {
    const value = me.token()
    yield* sleep(napOf(${nap}))
    ${acquire}
    const stored = yield* me.services.redis.primary.setIfAbsent(me.lock, value, 10_000)
    return stored.ok && stored.value ? { value } : undefined
  },
  *release(me, held) {
    ${release}
    yield* me.services.redis.primary.deleteIfEquals(me.lock, held.value)
    return 'ok'
  },
  holders: ({ redis }, lock) => {
    ${holders}
    const owner = redis[0].up ? redis[0].data.granted(lock)?.origin : undefined
    return owner === undefined ? [] : [owner]
  },
})
`

/** Creates a folder for modules. `clear` deletes it. */
export const makeFolder = () => {
  const folder = mkdtempSync(join(tmpdir(), 'locksim-planted-'))
  // With its own package.json, because the name of locksim could mean something else in a parent folder.
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'planted', private: true }))
  asProject(folder)
  return {
    /** Writes a module and returns its path. */
    write(name: string, text: string): string {
      const path = join(folder, `${name}.mjs`)
      writeFileSync(path, text)
      return path
    },
    clear: () => rmSync(folder, { recursive: true, force: true }),
  }
}

/**
 * Evaluates an expression in a separate Node process, whose threads start from the bundle as those of users do. The expression may use
 * `asked`, and `guard` for the exports of this entry of the bundle. Its value is returned as JSON.
 */
export const outside = (entry: string, expression: string, asked: unknown): unknown => {
  const code = `
    import { readFileSync } from 'node:fs'
    import { createRequire } from 'node:module'
    const require = createRequire(${JSON.stringify(resolve('dist/bundle/main.js'))})
    require('./code-cache.cjs').useCodeCache(['threads'])
    const guard = require('./${entry}.cjs')
    const asked = JSON.parse(readFileSync(0, 'utf8'))
    console.log(JSON.stringify(await (${expression})))`
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    ['--input-type=module', '-e', code],
    {
      encoding: 'utf8',
      input: JSON.stringify(asked),
    },
  )
  if (status !== 0) throw new Error(`exited with ${status}: ${stderr}`)
  return JSON.parse(stdout)
}
