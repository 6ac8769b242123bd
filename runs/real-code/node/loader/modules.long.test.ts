/** Modules of real projects in simulated processes, and the errors for those that cannot be loaded. */

import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { simulate } from '../../../../test/support/helpers/program.ts'
import { realModule } from '../../../../test/support/helpers/real-module.ts'
import { makeHeartbeat, readHeartbeat, useHeartbeat } from '../../../engine/run/heartbeat.ts'
import '../../../user-code/load/node-host.ts'
import { inspectModule } from '../../adapter/module.ts'

const PRINTS = `
export const acquire = async () => console.log(JSON.stringify(seen()))
export const release = () => undefined
`

/** The result of the function `seen` in the first file. */
const seenBy = (files: Readonly<Record<string, string | Buffer>>): unknown => {
  const [first, ...others] = Object.entries(files) as [[string, string]]
  const [name, text] = first
  const { lines, deaths } = simulate(
    realModule(Object.fromEntries([[name, text + PRINTS], ...others])),
  )
  expect(deaths).toEqual([])
  return JSON.parse(lines[0] as string)
}

const LEGACY = '{ "compilerOptions": { "experimentalDecorators": true } }'
const PROGRAMS = join(import.meta.dirname, '../../../../test/fidelity/programs')

describe('a module of a simulated process', () => {
  it('gets the folder for a path that ends in a slash, although a file has the same name', () => {
    const file = realModule({
      'main.mjs': `import a from './x/'\nimport b from './x'\nconst seen = () => [a, b]${PRINTS}`,
      'x.js': 'module.exports = "file"',
    })
    mkdirSync(join(dirname(file), 'x'))
    writeFileSync(join(dirname(file), 'x/index.js'), 'module.exports = "folder"')
    expect(simulate(file).lines[0]).toBe('["folder","file"]')
  })

  it('is compiled again when only its tsconfig.json has changed', () => {
    const fields = [true, false, true].map((useDefineForClassFields) =>
      seenBy({
        'fields.ts': `class A { twice = this.one * 2; constructor(readonly one: number) {} }
const seen = () => new A(1).twice`,
        'tsconfig.json': JSON.stringify({ compilerOptions: { useDefineForClassFields } }),
      }),
    )
    expect(fields).toEqual([null, 2, null])
  })

  it('counts as progress when it has been compiled, so that many are no endless loop', () => {
    const names = ['a', 'b', 'c', 'd']
    const file = realModule({
      'many.cjs': `${names.map((name) => `require('./${name}.cjs')`).join('\n')}
exports.acquire = exports.release = () => undefined`,
      ...Object.fromEntries(names.map((name) => [`${name}.cjs`, ''])),
    })
    const memory = makeHeartbeat()
    useHeartbeat(memory)
    onTestFinished(() => useHeartbeat(undefined))
    inspectModule('./many.cjs', file)
    expect(readHeartbeat(memory).beats).toBeGreaterThan(names.length)
  })

  it('may be written in TypeScript with decorators, as services of NestJS are', () => {
    const files = {
      'service.ts': `import 'reflect-metadata'
import { Kind, Store } from './store.js'
const Injectable = (): ClassDecorator => () => undefined
const Column = (): PropertyDecorator => () => undefined
@Injectable()
class Service {
  @Column() name!: string
  @Column() size = 5
  @Column() made: Date
  constructor(private readonly store: Store) {}
  value() { return this.store.value }
}
const seen = () => {
  const service = new Service(new Store())
  const types = Reflect.getMetadata('design:paramtypes', Service) as readonly Function[]
  return [types.map(({ name }) => name), service.value(), service.size, Kind.Big]
}`,
      'store.ts': `export class Store { constructor(public value = 7) {} }
export enum Kind { Big = 'big' }`,
      'tsconfig.json': LEGACY,
    }
    expect(seenBy(files)).toEqual([['Store'], 7, 5, 'big'])
  })

  it('may have legacy decorators on methods without reflect-metadata', () => {
    const files = {
      'report.ts': `const Locked = (key: string) =>
  (_: object, name: string, descriptor: PropertyDescriptor) => {
    const method = descriptor.value
    descriptor.value = function (this: unknown) { return [key, name, method.call(this)] }
    return descriptor
  }
class Report {
  name!: string
  @Locked('a')
  first() {
    return lineNow()
  }
  @Locked(
    'b',
  )
  second() { return lineNow() }
}
const lineNow = () => {
  Error.stackTraceLimit = 2; Error.prepareStackTrace = (_, frames) => frames.join()
  return Number(/report\\.ts:(\\d+)(?!.*report\\.ts)/s.exec(new Error('here').stack ?? '')?.[1])
}
const seen = () => [new Report().first(), new Report().second()]`,
      'tsconfig.json': LEGACY,
    }
    expect(seenBy(files)).toEqual([
      ['a', 'first', 11],
      ['b', 'second', 16],
    ])
  })

  it('has its standard decorators compiled by the TypeScript of the project', () => {
    const folder = dirname(realModule({ 'package.json': '{}' }))
    const file = join(folder, 'app/report.ts')
    cpSync(join(PROGRAMS, 'typescript/report.txt'), file)
    cpSync(join(PROGRAMS, 'typescript'), join(folder, 'app/node_modules/typescript'), {
      recursive: true,
    })
    const { lines, deaths, result } = simulate(file)
    expect(deaths).toEqual([])
    expect(simulate(file).result.hash).toBe(result.hash)
    expect(JSON.parse(lines[0] as string)).toEqual([
      ['a', 'method', 16],
      ['b', 'method', 23, 1],
    ])
  })

  it('has fields that are set after the parameters of their constructor, if its target is old', () => {
    const files = {
      'a.ts': `class Base { constructor(readonly name: string) {} }
class Lock extends Base {
  private readonly ttlMs = this.options.ttl * 1_000
  hits = 0
  static all = 3
  constructor(private readonly options: { ttl: number }) {
    super('lock')
    this.hits++
  }
  seen() { return [this.name, this.ttlMs, this.hits, Lock.all] }
}
const seen = () => new Lock({ ttl: 5 }).seen()`,
      'tsconfig.json': '{ "compilerOptions": { "target": "es2021" } }',
    }
    expect(seenBy(files)).toEqual(['lock', 5_000, 1, 3])
  })

  it('finds other files as TypeScript does', () => {
    const files = {
      'a.ts': `import { one } from '@lib/one'
import data from './data.json'
import three = require('./three')
import four from './four'
const seen = () => [one, data.two, three, four]`,
      'tsconfig.json':
        '{ /* ours */ "extends": "./base.json", "compilerOptions": { "baseUrl": "." } }',
      'base.json': '{ "compilerOptions": { "paths": { "@lib/*": ["./lib-*"] } } }',
      'lib-one.ts': 'export const one = 1',
      'data.json': '{ "two": 2 }',
      'three.ts': 'export = 3',
      'four.ts': 'export default 4',
    }
    expect(seenBy(files)).toEqual([1, 2, 3, 4])
  })

  it('may be in a project whose files have a byte order mark, as some editors on Windows write it', () => {
    const files = {
      'a.ts': `import data from './data.json'
import { one } from '@lib/one'
const seen = () => [data.two, one, import.meta.resolve('valibot').split('/').at(-1)]`,
      'package.json': '{ "name": "shop", "type": "module" }',
      'tsconfig.json': '{ "compilerOptions": { "paths": { "@lib/*": ["./lib-*"] } } }',
      'lib-one.ts': 'export const one = 1',
      'data.json': '{ "two": 2 }',
    }
    const marked = Object.entries(files).map(([name, text]) => [name, `\uFEFF${text}`])
    expect(seenBy(files)).toEqual([2, 1, 'index.mjs'])
    expect(seenBy(Object.fromEntries(marked))).toEqual([2, 1, 'index.mjs'])
  })

  it('may be an ES module, for which the default of another one is all that it exports', () => {
    const files = {
      'a.mjs': `import { createRequire } from 'node:module'
import all, { named } from './c.cjs'
const require = createRequire(import.meta.url)
let late
import('./late.mjs').then((found) => { late = found.default })
const seen = () => [import.meta.filename.endsWith('a.mjs'), all.default, named, late, require('./c.cjs').named]`,
      'c.cjs': `Object.defineProperty(exports, '__esModule', { value: true })
exports.default = 'default'
exports.named = 'named'`,
      'late.mjs': `export default 'late'`,
    }
    expect(seenBy(files)).toEqual([true, 'default', 'named', 'late', 'named'])
  })

  it('finds its own files by the paths that it sees', () => {
    const files = {
      'a.mjs': `import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
const { dirname, filename, url } = import.meta
const file = join(dirname, 'b.json')
let late
import(pathToFileURL(resolve('c.mjs')).href).then((found) => { late = found.default })
const seen = () => [
  ...[file, new URL('./b.json', url), 'b.json', resolve('b.json')].map((path) => +readFileSync(path)),
  ...[url, filename].map((from) => createRequire(from)(file)),
  late,
]`,
      'b.json': '1',
      'c.mjs': 'export default 2',
    }
    expect(seenBy(files)).toEqual([1, 1, 1, 1, 1, 1, 2])
  })

  it('sees the whole of a monorepo, and the folder of its package as the current one', () => {
    const top = dirname(realModule({ 'package.json': '{ "workspaces": ["packages/*"] }' }))
    const folder = join(top, 'packages/a')
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'package.json'), '{}')
    writeFileSync(join(top, 'packages/b.cjs'), 'module.exports = __filename')
    const file = join(folder, 'a.cjs')
    writeFileSync(
      file,
      `exports.acquire = async () => console.log(process.cwd(), require('../b.cjs'))
exports.release = () => undefined`,
    )
    expect(simulate(file).lines[0]).toBe('/project/packages/a /project/packages/b.cjs')
  })

  it('imports a client library with its own changes, not with those of an earlier process', () => {
    const file = realModule({
      'a.mjs': `import { createRequire } from 'node:module'
const ours = {}
createRequire(import.meta.url)('redis').ours = ours
const seen = async () => (await import('redis')).ours === ours
export const acquire = async () => console.log(await seen())
export const release = () => undefined`,
    })
    expect([simulate(file).lines[0], simulate(file).lines[0]]).toEqual(['true', 'true'])
  })

  it('may use require in an ES module of the user, but not in one of a package, as in Node', () => {
    const folder = join(dirname(realModule({ 'package.json': '{}' })), 'lock')
    mkdirSync(join(folder, 'node_modules/both'), { recursive: true })
    const tries = `let kind
try { kind = typeof require('node:os').EOL } catch ({ name }) { kind = name }`
    writeFileSync(join(folder, 'node_modules/both/index.mjs'), `${tries}\nexport default kind`)
    writeFileSync(
      join(folder, 'both.mjs'),
      `import other from 'both/index.mjs'\n${tries}\nconst seen = () => [kind, other]${PRINTS}`,
    )
    expect(simulate(join(folder, 'both.mjs')).lines).toEqual(['["string","ReferenceError"]'])
  })

  it('may read any property of import.meta', () => {
    const files = {
      'a.mjs': `const { url } = import.meta
if (import.meta.vitest) throw new Error('run as a test')
const seen = () => [url.endsWith('/a.mjs'), import.meta?.env?.CI ?? 'none']`,
    }
    expect(seenBy(files)).toEqual([true, 'none'])
  })

  it('may be a CommonJS module in a cycle, and be forgotten', () => {
    const files = {
      'a.cjs': `exports.first = 1
const b = require('./b.cjs')
const seen = () => {
  delete require.cache[require.resolve('./b.cjs')]
  return [b.first, b.parent, require.main === module, require('./b.cjs') === b]
}
exports.acquire = async () => console.log(JSON.stringify(seen()))
exports.release = () => undefined`,
      'b.cjs': `exports.first = require('./a.cjs').first
exports.parent = module.parent.filename.endsWith('a.cjs')`,
    }
    expect(JSON.parse(simulate(realModule(files)).lines[0] as string)).toEqual([
      1,
      true,
      true,
      false,
    ])
  })
})

describe('a module that cannot be loaded', () => {
  it.each([
    [
      'a syntax error',
      { 'a.cjs': 'const one = 1\nconst two = = 2' },
      "./a, line 2, column 13: Unexpected token '='",
    ],
    [
      'a standard decorator where nothing can compile it',
      { 'a.ts': 'const same = (method: unknown) => method\nclass A { @same one() {} }' },
      './a, line 2, column 11: a standard decorator needs `typescript` in the project, version 5, 6, or 7.1 and later; if it is a legacy one, set `experimentalDecorators` in tsconfig.json',
    ],
    [
      'the decorator of a parameter where nothing can compile it',
      { 'a.ts': 'const inject = () => {}\nclass A { constructor(@inject one: number) {} }' },
      './a: a standard decorator needs `typescript`',
    ],
    [
      'an accessor where nothing can compile it',
      { 'a.ts': 'class A { accessor one = 1 }', 'tsconfig.json': LEGACY },
      './a, line 1, column 11: the keyword `accessor` needs `typescript` in the project, version 5, 6, or 7.1 and later',
    ],
    [
      'a missing package',
      { 'a.ts': "import 'not-there'" },
      './a, line 1: cannot find "not-there", which it imports; `npm install not-there` may be missing',
    ],
    [
      'a missing package of an ES module',
      { 'a.mjs': "import 'not-there'" },
      './a, line 1: cannot find "not-there", which it imports; `npm install not-there` may be missing',
    ],
    [
      'a missing file',
      { 'a.cjs': "require('./not-there')" },
      './a, line 1: cannot find "./not-there", which it imports',
    ],
    [
      'a mistake in package.json',
      { 'a.js': '', 'package.json': '{\n  "name": "shop"\n  "type": "module"\n}' },
      /package\.json, line 3, column 3: not valid JSON: found "type", expected a comma/,
    ],
    [
      'a native addon',
      { 'a.cjs': "require('./b.node')", 'b.node': '' },
      /b\.node is a native addon, which cannot run in a simulated process/,
    ],
    [
      'a variable of the environment that is not there',
      {
        'a.ts': `process.env.PORT ??= '1'
if (process.env.DEBUG || process.env.PORT !== '1') throw new Error('REDIS_URL')
new URL(process.env.REDIS_URL!)`,
      },
      "./a, line 3: error while loading: Invalid URL; a simulated process lacks these environment variables: REDIS_URL. If the code needs them, set them in the module: `export const locksim = { env: { REDIS_URL: 'redis://redis' } }`",
    ],
    [
      'one of several such variables, and the end of the process',
      {
        'a.ts': `const { HOST = 'redis', TTL_MS } = process.env
if (!('TTL_MS' in process.env)) { console.error('Set', 'TTL_MS'); process.exit(1) }`,
      },
      "./a, line 2: it ended its process while it was loaded (process.exit), after printing: Set TTL_MS; a simulated process lacks these environment variables: TTL_MS. If the code needs them, set them in the module: `export const locksim = { env: { TTL_MS: '…' } }`",
    ],
    [
      'a call that is refused',
      { 'a.cjs': "require('child_process').execSync('date')" },
      /called child_process\.execSync\(\), which would start something/,
    ],
  ])('is explained: %s', (_, files, message) => {
    expect(() => inspectModule('./a', realModule(files as Record<string, string>))).toThrow(message)
  })
})

describe('an alias', () => {
  const PATHS = '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } }, "include": ["src"] }'
  const UTF16 = Buffer.from(`\uFEFF${PATHS}`, 'utf16le')

  it.each<[string, string, Record<string, string | Buffer>]>([
    ['jsconfig.json', '@/v', { 'jsconfig.json': PATHS }],
    [
      'a referenced project',
      '@/v',
      {
        'tsconfig.json':
          '{ "files": [], "references": [{ "path": "./gone" }, { "path": "./server.json" }] }',
        'server.json': PATHS,
      },
    ],
    ['UTF-16', '@/v', { 'tsconfig.json': UTF16 }],
    [
      'UTF-16 behind extends',
      '@/v',
      { 'tsconfig.json': '{ "extends": "./base.json" }', 'base.json': UTF16 },
    ],
    ['package.json', '#x/v', { 'package.json': '{ "imports": { "#x/*": "./src/*.js" } }' }],
    [
      'its conditions',
      '#v',
      { 'package.json': '{ "imports": { "#v": { "browser": "./no.js", "node": "./src/v.js" } } }' },
    ],
  ])('is found in %s', (_where, id, files) => {
    const main = `import { v } from '${id}'\nconst seen = () => v`
    expect(seenBy({ 'src/main.ts': main, 'src/v.ts': 'export const v = 7', ...files })).toBe(7)
  })

  it('that fails names the configuration that was read', () => {
    const file = realModule({ 'a.ts': "import '@/none'", 'tsconfig.json': PATHS })
    expect(() => inspectModule('./a', file)).toThrow(/aliases were read from \S*tsconfig.json/)
  })
})

describe('class fields for a target before ES2022', () => {
  it.each(['', '@mark'])('are assigned, or left out without a value, also after "%s"', (mark) => {
    const main = `const mark = () => {}, one = 1
class Base { constructor(values) { Object.assign(this, values) } set size(value) { this.twice = 2 * value } }
class Payment extends Base { ${mark} amount!: number; note?: string; ${mark} size = 2; 'a-b' = one; static n = 3
  constructor(one) { super(one) } }
const seen = () => [Object.entries(new Payment({ amount: 5 })).join(' '), Payment.n]`
    const config = '{ "compilerOptions": { "target": "ES2021", "experimentalDecorators": true } }'
    expect(seenBy({ 'a.ts': main, 'tsconfig.json': config })).toEqual(['amount,5 twice,4 a-b,1', 3])
  })
})
