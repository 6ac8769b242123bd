/** What a simulated process cannot do ends with one message: what it was, where, and what to use instead. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { simulate } from '../../../test/support/helpers/program.ts'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import '../../user-code/load/node-host.ts'
import { loadRealLock } from '../adapter/load-real-lock.ts'
import { inspectModule } from '../adapter/module.ts'

/** A lock whose `acquire` runs a statement in its third line, and ignores its errors. */
const lockWith = (statement: string): string => `export const release = () => undefined
export const acquire = async () => {
  try { ${statement} } catch {}
}`

const AWAIT = 'top-level `await` is not supported here'
const ADVICE = `${AWAIT}; keep the promise in a constant, and await it in \`acquire\``

describe('top-level await', () => {
  it.each(['a.js', 'a.cjs'])('is named with its place in the script %s', (name) => {
    const file = realModule({ [name]: 'const x = 1\nconsole.log(await x)' })
    expect(() => inspectModule('./a', file)).toThrow(`./a, line 2, column 13: ${ADVICE}`)
  })

  it('is not confused with await in functions', () => {
    const source = `${lockWith('for await (const each of [await 1]) console.log(each)')}
class A { one = async () => await 1; async two(a) { await a } }`
    expect(simulate(realModule({ 'a.mjs': source })).lines).toEqual(['1'])
  })

  it('is named in a package, with advice for those who cannot change it', () => {
    const folder = join(dirname(realModule({ 'package.json': '{}' })), 'lock')
    mkdirSync(join(folder, 'node_modules/late'), { recursive: true })
    writeFileSync(join(folder, 'node_modules/late/index.js'), 'export const a = [await 1]')
    writeFileSync(join(folder, 'a.ts'), "import 'late'")
    expect(() => inspectModule('./a', join(folder, 'a.ts'))).toThrow(
      `index.js, line 1, column 19: ${AWAIT}; use a version of this package without it, or its CommonJS build`,
    )
  })

  it('ends the run if it is imported later, even if the program catches the error', () => {
    const file = realModule({ 'a.mjs': lockWith("await import('./b.mjs')"), 'b.mjs': '\nawait 1' })
    expect(() => simulate(file)).toThrow(
      /called import\('\.\/b\.mjs'\), which loads .*b\.mjs, line 2: top-level `await` is not supported here; use an async function that the module exports$/,
    )
  })
})

describe('another process or thread', () => {
  it.each([
    ['child_process', 'spawn', 'a function of the module itself'],
    ['child_process', 'exec', 'a function of the module itself'],
    ['child_process', 'fork', 'a function of the module itself'],
    ['worker_threads', 'Worker', 'an async function'],
    ['cluster', 'fork', '`--clients`, which says how many processes there are'],
  ])('is refused with the line that starts it: %s.%s', (module, name, instead) => {
    const call = `${name === 'Worker' ? 'new ' : ''}${name}('nothing')`
    const file = realModule({
      [`${module}-${name}.mjs`]: `import { ${name} } from 'node:${module}'\n${lockWith(call)}`,
    })
    expect(() => loadRealLock('./a', file)).toThrow(
      new RegExp(
        String.raw`^\./a: called ${module}\.${name}\(\), which would start something outside of the simulation; use ${instead} \(.*${name}\.mjs, line 4\)$`,
      ),
    )
  })
})

describe('fs.mkdirSync', () => {
  const making = (call: string): string =>
    realModule({
      'a.cjs': `exports.release = () => undefined
exports.acquire = () => { try { require('node:fs').${call} } catch (error) { console.log(error.code) } }`,
    })

  it('fails for a cache as on a read-only disk, so that the program can go on', () => {
    expect(simulate(making("mkdirSync('cache', { recursive: true })")).lines[0]).toBe('EROFS')
  })

  it('is refused if it could be a lock', () => {
    expect(() => simulate(making("mkdirSync('lock')"))).toThrow('called fs.mkdirSync()')
  })
})

describe.each([
  'console.log(fs.readFileSync(file, options))',
  'console.log(await fs.promises.readFile(file, options))',
  'fs.readFile(file, options, (error, text) => console.log(text))',
])('%s', (call) => {
  const moduleWith = (flag: string): string =>
    realModule({
      'a.mjs': `${lockWith(call)}
import fs from 'node:fs'
const [file, options] = [new URL('data.txt', import.meta.url), { encoding: 'utf8', flag: ${flag} }]`,
      'data.txt': 'kept',
    })

  it.each([`'w+'`, `'a+'`, 'fs.constants.O_TRUNC'])('is refused with the flag %s', (flag) => {
    const file = moduleWith(flag)
    expect(() => simulate(file)).toThrow('would change files outside of the simulation')
    expect(readFileSync(join(dirname(file), 'data.txt'), 'utf8')).toBe('kept')
  })

  it.each([`'r'`, 'fs.constants.O_RDONLY'])('reads with the flag %s', (flag) => {
    expect(simulate(moduleWith(flag)).lines).toEqual(['kept'])
  })
})
