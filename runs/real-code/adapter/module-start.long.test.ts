/** Top-level `await` in the files of an application. */

import { describe, expect, it } from 'vitest'
import { simulate } from '../../../test/support/helpers/program.ts'
import { keyLock, realModule } from '../../../test/support/helpers/real-module.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { loadRealLock } from './load-real-lock.ts'
import { runTrial } from '../../engine/runner/trial.ts'
import { inspectModule } from './module.ts'

const LOCK = "\nexport const acquire = () => console.log('acquire'), release = () => {}"
const SLEEP = 'await new Promise((done) => setTimeout(done, 5))'

const linesOf = (main: string, files = {}): string => {
  const file = realModule({ 'a.ts': main + LOCK, ...files })
  inspectModule('./a', file)
  const { lines } = simulate(file)
  return lines.slice(0, lines.indexOf('acquire')).join()
}

describe('top-level await', () => {
  it.each([
    'console.log(await (1 as number))',
    'for await (const each of [1]) console.log(each)',
    '{ await using each = { async [Symbol.asyncDispose]() { console.log(1) } } }',
    'console.log(...Object.keys({ [await 1]() {} }))',
  ])('ends before the first call: %s', (line) => {
    expect(linesOf(line)).toBe('1')
  })

  it('makes importers wait, also through a mock, a cycle and import()', () => {
    const main = `import { one } from 'built'\nconsole.log(one, (await import('./d.mjs')).two)
export const locksim = { mocks: { built: () => require('./b.js') } }`
    const files = {
      'b.ts': "export * from './c.js'\nconsole.log('b')",
      'c.ts': `import './b.js'\n${SLEEP}\nexport const one = 1\nconsole.log('c')`,
      'd.mjs': `${SLEEP}\nexport const two = 2`,
    }
    expect(linesOf(main, files)).toBe('c,b,1 2')
  })

  it('runs in each process, for all its jobs, and keeps its patches there', () => {
    const start = `await redis.ping()\nif (Math.mine) throw new Error('leak')\nMath.mine = 1\n${SLEEP}`
    const { lock } = loadRealLock('./a', realModule({ 'a.ts': keyLock(start) }))
    const kinds: string[] = []
    const plan = { clients: 4, rounds: 1, workload: { clientsPerProcess: 2 } }
    const { hash } = runTrial(new Runner(lock), plan, {
      record: ({ kind }) => void kinds.push(kind),
    })
    expect(kinds.filter((kind) => kind === 'granted')).toHaveLength(4)
    expect(kinds).not.toContain('crashed')
    expect(runTrial(new Runner(lock), plan, {}).hash).toBe(hash)
  })

  it('finds the tables of the module', () => {
    const file = realModule({
      'a.ts': `import './b.js'\nexport const locksim = { tables: 'CREATE TABLE t (a int)' }${LOCK}`,
      'b.ts':
        "import pg from 'pg'\nawait new pg.Pool({ host: 'postgres' }).query('SELECT a FROM t')",
    })
    expect(inspectModule('./a', file).functions).toContain('acquire')
  })

  it.each([
    ['process.env.A_KEY.trim()', /b\.ts, line 2: error while loading.*A_KEY: /],
    ['process.exit(1)', /b\.ts, line 2: it ended its process/],
    ['await new Promise(() => {})', /b\.ts: .*did not end/],
    ["await fetch('http://vault/')", /b\.ts: .*sent GET \/ to vault/],
  ])('is explained if it fails: %s', (line, message) => {
    expect(() => linesOf("import './b.js'", { 'b.ts': `${SLEEP}\n${line}` })).toThrow(message)
  })

  it('cannot be required', () => {
    const files = { 'b.cjs': "require('./c.mjs')", 'c.mjs': SLEEP }
    expect(() => linesOf("import './b.cjs'", files)).toThrow('CommonJS cannot wait')
  })
})
