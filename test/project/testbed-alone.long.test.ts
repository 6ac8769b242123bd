/** The testbed works without the folders for real code: a build that lacks them prints the same as a whole one. */

import { execFile } from 'node:child_process'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'

const ROOT = join(import.meta.dirname, '../..')
const top = realpathSync(mkdtempSync(join(tmpdir(), 'testbed-')))
afterAll(() => rmSync(top, { recursive: true, force: true }))

/** A project with its own copy of the compiled files. It has no bundle, because those contain everything. */
const projectWithout = (name: string, ...leftOut: readonly string[]) => {
  const folder = join(top, name)
  const copy = join(folder, 'node_modules/locksim')
  mkdirSync(copy, { recursive: true })
  const skipped = ['dist/bundle', 'dist/test', 'dist/bench', ...leftOut].map((path) => join(path))
  const filter = (path: string) => !skipped.includes(relative(ROOT, path)) && !path.endsWith('.map')
  for (const path of ['package.json', 'algorithms', 'dist', 'dist/bundle/lock-lines.json'])
    cpSync(join(ROOT, path), join(copy, path), { recursive: true, filter })
  symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'), 'junction')
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
  const main = join(copy, 'main.js')
  writeFileSync(main, "await (await import('./dist/bin/main.js')).main()")
  const locksim = (line: string) =>
    new Promise<{ code: unknown; out: string; err: string }>((resolve) => {
      const words = ['--conditions=locksim-modules', main, ...line.split(' ')]
      execFile(process.execPath, words, { cwd: folder }, (error, out, err) =>
        resolve({ code: error?.code ?? 0, out: out.replaceAll(folder, ''), err }),
      )
    })
  return { folder, locksim }
}

const whole = projectWithout('whole')
const testbed = projectWithout('testbed', 'dist/runs/real-code', 'dist/sim/wire')
const inBoth = (line: string) => Promise.all([whole.locksim(line), testbed.locksim(line)])

const withoutTimes = (json: string): unknown =>
  JSON.parse(json, (key, value) => (key === 'elapsedMs' ? undefined : value))

const FEW =
  '--runs 20 --effort 0 --faults pause --guarantee exclusion/effect --seed 1 --workers 1 --out saved'

const WITH_LUA = `import { algorithmNamed, defineAlgorithm } from 'locksim'
const lock = algorithmNamed('redis-set-px')
export default defineAlgorithm({
  ...lock,
  name: 'with-lua',
  *acquire(me, parameters) {
    yield* me.services.redis.primary.eval('return 1', [], [])
    return yield* lock.acquire(me, parameters)
  },
})`

describe('a build without runs/real-code and sim/wire', () => {
  // Later commands use the files that earlier ones write.
  it.each([
    ['run redlock --seed 3', 0],
    ['run postgres-advisory --seed 7', 0],
    ['run zk-sequential --scenario gc-pause', 1],
    ['new my-lock --from redis-set-px', 0],
    ['run ./my-lock.ts --scenario gc-pause', 1],
    [`fuzz spring-jdbc-lock ./my-lock.ts ${FEW}`, 1],
    // Nobody has accepted the counterexamples of that campaign.
    ['check saved --runs 20 --effort 0 --workers 1', 1],
  ])('prints the same JSON for %s', async (line, code) => {
    const [expected, found] = await inBoth(`${line} --json`)
    expect(found.err).toBe(expected.err)
    expect([expected.code, found.code]).toEqual([code, code])
    expect(withoutTimes(found.out)).toEqual(withoutTimes(expected.out))
  })

  it('refuses a model that sends Lua, which the whole build runs', async () => {
    for (const { folder } of [whole, testbed]) writeFileSync(join(folder, 'lua.ts'), WITH_LUA)
    const [expected, found] = await inBoth('run ./lua.ts --seed 3 --json')
    expect(JSON.parse(expected.out)).toHaveProperty('hash')
    expect(found.code).toBeGreaterThan(1)
    expect(found.out + found.err).toContain('redis-wire.js')
  })
})
