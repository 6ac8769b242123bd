/** `env` and `mocks` of a module, stubs, exporters, and the errors that advise them. */

import { describe, expect, it } from 'vitest'
import { simulate } from '../../../../test/support/helpers/program.ts'
import { keyLock, realModule } from '../../../../test/support/helpers/real-module.ts'
import { loadRealLock } from '../../adapter/load-real-lock.ts'
import { inspectModule } from '../../adapter/module.ts'

type Files = Readonly<Record<string, string>>

const moduleWith = (head: string, value = '1', files: Files = {}, name = 'a.ts'): string =>
  realModule({
    [name]: `${head}
export const acquire = async () => console.log(JSON.stringify(${value}))
export const release = () => undefined`,
    ...files,
  })

/** The value of an expression in `acquire`. */
const seen = (...given: Parameters<typeof moduleWith>): unknown => {
  const file = moduleWith(...given)
  inspectModule('./a', file)
  const { lines, deaths } = simulate(file)
  expect(deaths).toEqual([])
  return JSON.parse(lines[0] as string)
}

const loading = (head: string, files?: Files) => () =>
  inspectModule('./a', moduleWith(head, '1', files))

describe('env and mocks', () => {
  const APP = { 'app.cjs': "exports.all = [process.env.PORT, require('absent').one]" }
  const SETTINGS = '{ name, env: { PORT: 1 }, mocks: { absent: () => ({ one: 2 }) } }'

  it.each(['a.ts', 'a.mjs'])('come before the imports of %s', (name) => {
    const head = `import { all } from './app.cjs'\nconst name = 'x'\nexport const locksim = ${SETTINGS}`
    expect(seen(head, '[...all, locksim.name]', APP, name)).toEqual(['1', 2, 'x'])
  })

  it('come before the first require, and keep strict mode', () => {
    const main = `'use strict'\nconst { all } = require('./app.cjs'), name = 'x'\nconst locksim = ${SETTINGS}
module.exports = { locksim, release() {}, acquire: () => console.log(...all, (function () { return this })()) }`
    expect(simulate(realModule({ 'a.cjs': main, ...APP })).lines[0]).toBe('1 2 undefined')
  })

  it('replace a file under each of its names, with earlier imports and the original', () => {
    const head = `import { one } from './one.js'\nimport { all } from './app.js'
export const locksim = { mocks: {
  './index.js': () => ({ default: one, two: require('./index.js').two * 10 }),
  './gone.js': () => ({ three: 3 }),
} } as const`
    const files = {
      'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
      'one.ts': 'export const one = 1',
      'index.ts': 'export const two = 2',
      'app.ts': `import one from '.'\nimport { two } from '@/index'\nimport { three } from '@/gone'
export const all = [one, two, three]`,
    }
    expect(seen(head, 'all', files)).toEqual([1, 20, 3])
  })

  it('replace what is imported later', () => {
    const head = 'export const locksim = { mocks: { late: () => ({ one: 1 }) } }'
    expect(seen(head, "(await import('late')).one")).toBe(1)
  })

  it.each([
    ['{}', 'KEY=<KEY>'],
    ['{ env: {} }', ''],
  ])('with %s, .env contains "%s"', (settings, text) => {
    const read = "require('fs').readFileSync(__dirname + '/.env', 'utf8')"
    expect(seen(`export const locksim = ${settings}`, read, { '.env': 'KEY=secret' })).toBe(text)
  })

  it.each([
    ['{ env: { A: late } }', 'write the values in place'],
    ['{ env: { A: null } }', /env\.A.*a string/],
    ["{ mocks: ['x'] }", 'an object such as'],
    ["{ mocks: { './app.js': {} } }", "'stub', or a function"],
    ["{ mocks: { './app.js': async () => ({}) } }", 'returned a promise'],
    ["{ mocks: { './app.js': () => {} } }", 'returned undefined'],
    ["{ mocks: { './app.js': () => ({ late }) } }", 'only what the module has imported before'],
    ["{ mocks: { './ap.js': 'stub' } }", 'nothing imports "./ap.js" (did you mean ./app.js?)'],
    ["{ mocks: { './app': 'stub', './app.js': () => ({}) } }", 'are the same module'],
    ['Object.freeze({ env: {} })', 'write it directly in a statement'],
  ])('refuse %s', (settings, message) => {
    const head = `import './app.js'\nconst late = '1'\nexport const locksim = ${settings}`
    expect(loading(head, { 'app.ts': '' })).toThrow(message)
  })
})

describe('a stub', () => {
  const HEAD = `import * as all from 'x'\nimport any, { Base, Mark } from 'x/deep'
export const locksim = { mocks: { x: 'stub' } }\nconst fail = () => { throw new Error('called') }`

  it('runs what it wraps, but no listener', () => {
    const calls = `[all.startSpan({}, (span) => (span.end(), 1)), any.wrap('a', (n) => n)(2), await any.retry(() => 3),
typeof (await any.on('error', fail)), typeof any.printf(fail), typeof (await new any.A().b(class {}).c()), {} instanceof Base]`
    expect(seen(HEAD, calls)).toEqual([1, 2, 3, 'function', 'function', 'function', false])
  })

  it('can be extended, and leaves what it decorates as it is', () => {
    const head = `${HEAD}\nclass Other {}
@Mark @Mark() class A extends Base { @Mark(() => fail()) one = 1; @Mark(Other) @Mark two() { this.log(); return 2 } }`
    const files = { 'tsconfig.json': `{ "compilerOptions": { "experimentalDecorators": true } }` }
    expect(seen(head, '[new A().one, new A().two(), new A() instanceof A]', files)).toEqual([
      1,
      2,
      true,
    ])
  })

  it('ends the run if its value reaches a server', () => {
    const lock = keyLock("export const locksim = { mocks: { uuid: 'stub' } }")
      .replace('node:crypto', 'uuid')
      .replace('randomUUID()', 'String(randomUUID())')
    expect(() => loadRealLock('./a', realModule({ 'a.ts': lock }))).toThrow(
      'sent a value from the stub of "uuid"',
    )
  })
})

describe('logs, metrics and traces', () => {
  it.each([
    "require('dgram').createSocket('udp4').unref().send('a', 8125, 'statsd', done)",
    "require('net').connect(24224, 'fluentd').end('a').on('close', done)",
    "require('fs').createWriteStream('logs/app.log').end('a', done)",
    "require('fs').appendFile('app.log', 'a', done)",
    "fetch('https://o1.ingest.sentry.io/', { method: 'POST' }).then(done)",
    "require('http').request('http://otel/v1/traces', { method: 'POST' }, done).end('a')",
    "new (require('thread-stream'))({}).flush(done)",
    "new (require('@opentelemetry/exporter-trace-otlp-grpc').OTLPTraceExporter)().export([], done)",
  ])('go nowhere: %s', (call) => {
    expect(seen('', `(await new Promise((done) => ${call}), 1)`)).toBe(1)
  })

  it('do not include a file that may be a lock', () => {
    expect(() => seen('', "require('fs').openSync('logs/a', 'wx')")).toThrow('called fs.openSync')
  })
})

describe('an error deep in the imports', () => {
  it.each([
    ["import 'absent'", /deep\.ts, line 2: cannot find "absent".*mocks: \{ 'absent': 'stub' \}/],
    [
      'new URL(process.env.DATABASE_URL)',
      /deep\.ts, line 2: .*env: \{ DATABASE_URL: 'postgres:\/\/app@postgres\/app' \}/,
    ],
    ['process.exit(1)', /deep\.ts, line 2: it ended.*'\.\/deep\.js': 'stub'/],
    ['Promise.reject(1); null.a', /deep\.ts, line 2: error while loading/],
    ['export const a = [\n', /deep\.ts, line 2, column 19: /],
  ])('names its line: %s', (line, message) => {
    const files = { 'app.ts': "import './deep.js'", 'deep.ts': `\n${line}` }
    expect(loading("import './app.js'", files)).toThrow(message)
  })
})
