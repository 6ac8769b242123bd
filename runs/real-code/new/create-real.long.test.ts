import { spawnSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { lockSource } from '../../../test/support/helpers/lock-source.ts'
import { INSTALLED, projectWith } from '../../../test/support/helpers/project-with.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import { newModule } from '../../../test/support/helpers/new-module.ts'
import type { NewModule } from '../../../test/support/helpers/new-module.ts'

const top = mkdtempSync(join(tmpdir(), 'locksim-real-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

const project = (...packages: readonly string[]): string => projectWith(top, packages)

const FIND_AND_DELETE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`

/** Writes a file into a project and makes the module for it. */
const created = (
  text: string,
  { name = 'my-lock.ts', packages = ['ioredis'] } = {},
): Promise<NewModule> => {
  const folder = project(...packages)
  const what = join(folder, name)
  writeFileSync(what, text)
  return newModule({ what })
}

const WITH_OWNER = `import { Redis } from 'ioredis'
export class Locks {
  private redis: Redis | undefined
  async connect() { this.redis = new Redis() }
  async acquire(key: string, ownerId: string) { return this.redis?.set(key, ownerId, 'PX', 10_000, 'NX') }
  async release(key: string, ownerId: string) { await this.redis?.eval(\`${FIND_AND_DELETE}\`, 1, key, ownerId) }
}`

/** Locks as people write them, all with a lease of 10 s on one server. */
const TYPED: readonly (readonly [what: string, text: string])[] = [
  [
    'a class that is given its key, and waits',
    `import type { Redis } from 'ioredis'
export class MyLock {
  private token = ''
  constructor(private readonly redis: Redis, private readonly key: string, private readonly ttlMs = 10_000) {}
  async acquire(): Promise<void> {
    const token = String(Math.random())
    while ((await this.redis.set(this.key, token, 'PX', this.ttlMs, 'NX')) !== 'OK') {
      await new Promise((resolve) => setTimeout(resolve, 100))
    }
    this.token = token
  }
  async release(): Promise<void> {
    await this.redis.eval(\`${FIND_AND_DELETE}\`, 1, this.key, this.token)
  }
}`,
  ],
  [
    'a class that is given its key among options, and returns a token',
    `import type { Redis } from 'ioredis'
export class MyLock {
  constructor(private readonly options: { redis: Redis; key: string; ttlMs?: number }) {}
  async acquire() {
    const token = String(Math.random())
    const { redis } = this.options
    return (await redis.set(this.options.key, token, 'PX', this.options.ttlMs ?? 10_000, 'NX')) && token
  }
  async release(token: string) {
    await this.options.redis.eval(\`${FIND_AND_DELETE}\`, 1, this.options.key, token)
  }
}`,
  ],
  [
    'a class that is given its key as a name, and does the work itself',
    `import type { Redis } from 'ioredis'
export class MyLock {
  private readonly redis: Redis
  private readonly name: string
  constructor({ redis, name }: { redis: Redis; name: string }) { this.redis = redis; this.name = name }
  async withLock(fn: () => Promise<void>) {
    if (!(await this.redis.set(this.name, '1', 'PX', 10_000, 'NX'))) return
    try { await fn() } finally { await this.redis.del(this.name) }
  }
}`,
  ],
  [
    'a function that is given its key, and makes a lock whose result releases it',
    `import type { Redis } from 'ioredis'
export const createLock = (redis: Redis, key: string) => ({
  acquire: async () => (await redis.set(key, '1', 'PX', 10_000, 'NX')) && { release: () => redis.del(key) },
})`,
  ],
  [
    'functions of which one takes apart what the other returned',
    `import { Redis } from 'ioredis'
const redis = new Redis()
export const lock = async (key: string, ttl = 10_000) => {
  const token = String(Math.random())
  return (await redis.set(key, token, 'PX', ttl, 'NX')) === 'OK' && { key, token }
}
export const unlock = async ({ key, token }: { key: string; token: string }) => {
  if ((await redis.get(key)) === token) await redis.del(key)
}`,
  ],
  [
    'a function for `await using`',
    `import type { Redis } from 'ioredis'
export const acquireLock = async (redis: Redis, key: string) => {
  if (!(await redis.set(key, '1', 'PX', 10_000, 'NX'))) return undefined
  return { key, [Symbol.asyncDispose]: async () => void (await redis.del(key)) }
}`,
  ],
  [
    'a class that makes its own client if it is given none',
    `import { Redis } from 'ioredis'
export class MyLock {
  constructor(private readonly ttlMs = 10_000, private readonly redis = new Redis()) {}
  async acquire(name: string) {
    return (await this.redis.set(name, 'mine', 'PX', this.ttlMs, 'NX')) === 'OK'
  }
  async release(name: string) {
    await this.redis.del(name)
  }
}`,
  ],
  [
    'a class that returns a token and wants it back, with the name',
    `import type { Redis } from 'ioredis'
export default class Locks {
  private readonly client: Redis
  constructor({ client }: { client: Redis }, private readonly ttl: number) {
    this.client = client
  }
  async lock(resource: string) {
    const stored = await this.client.set(resource, 'mine', 'PX', this.ttl, 'NX')
    return stored === 'OK' ? 'mine' : undefined
  }
  async unlock(resource: string, token: string) {
    await this.client.eval(\`${FIND_AND_DELETE}\`, 1, resource, token)
  }
}`,
  ],
  [
    'functions that are given the client',
    `import type { Redis } from 'ioredis'
export const acquireLock = async (redis: Redis, key: string, ttlSeconds = 10) =>
  (await redis.set(key, '1', 'EX', ttlSeconds, 'NX')) === 'OK'
export const releaseLock = (redis: Redis, key: string) => redis.del(key)`,
  ],
  [
    'an object that is ready',
    `import { Redis } from 'ioredis'
const redis = new Redis(process.env.REDIS_URL ?? 'redis://localhost')
class Locks {
  acquire = async (key: string) => (await redis.set(key, '1', 'PX', 10_000, 'NX')) === 'OK'
  async release(key: string) { await redis.del(key) }
}
export const locks = new Locks()`,
  ],
  [
    'a function that does the work itself',
    `import type { Redis } from 'ioredis'
export class Locks {
  constructor(private readonly redis: Redis) {}
  async withLock<T>(key: string, fn: () => Promise<T>): Promise<T> {
    while ((await this.redis.set(key, '1', 'PX', 10_000, 'NX')) !== 'OK') {
      await new Promise((resolve) => setTimeout(resolve, 100))
    }
    try {
      return await fn()
    } finally {
      await this.redis.del(key)
    }
  }
}`,
  ],
  [
    'a function that returns another one, which releases',
    `import type { Redis } from 'ioredis'
export const getLock = async (redis: Redis, key: string) => {
  if ((await redis.set(key, '1', 'PX', 10_000, 'NX')) !== 'OK') return
  return () => redis.del(key)
}`,
  ],
  [
    'a class that returns a token or null',
    `import type { Redis } from 'ioredis'
export class Locks {
  constructor(private readonly redis: Redis) {}
  async acquire(key: string): Promise<string | null> {
    const token = String(Math.random())
    return (await this.redis.set(key, token, 'PX', 10_000, 'NX')) && token
  }
  async release(key: string, token: string): Promise<void> {
    await this.redis.eval(\`${FIND_AND_DELETE}\`, 1, key, token)
  }
}`,
  ],
  [
    'functions that return the number of Redis',
    `import { Redis } from 'ioredis'
const redis = new Redis()
export const lock = async (key: string): Promise<number> => {
  const isNew = await redis.setnx(key, '1')
  if (isNew === 1) await redis.pexpire(key, 10_000)
  return isNew
}
export const unlock = (key: string): Promise<number> => redis.del(key)`,
  ],
  [
    'a class whose result is released by itself, and that has a private method of that name',
    `import type { Redis } from 'ioredis'
export class Locks {
  constructor(private readonly redis: Redis) {}
  async acquire(key: string) {
    if (!(await this.redis.set(key, '1', 'PX', 10_000, 'NX'))) return null
    return { key, release: () => this.release(key) }
  }
  private async release(key: string): Promise<void> {
    await this.redis.del(key)
  }
}`,
  ],
  [
    'a class that returns an object of another one, which releases',
    `import type { Redis } from 'ioredis'
class Lease {
  constructor(private readonly end: () => Promise<void>) {}
  release() { return this.end() }
}
export class Locks {
  constructor(private readonly redis: Redis) {}
  async acquire(key: string): Promise<Lease | null> {
    const token = String(Math.random())
    if (!(await this.redis.set(key, token, 'PX', 10_000, 'NX'))) return null
    return new Lease(() => this.release(key, token))
  }
  private async release(key: string, token: string): Promise<void> {
    await this.redis.eval(\`${FIND_AND_DELETE}\`, 1, key, token)
  }
}`,
  ],
  [
    'functions whose result says in a field whether the lock was taken',
    `import { Redis } from 'ioredis'
const redis = new Redis()
export async function acquireLock(key: string): Promise<{ acquired: boolean; token: string }> {
  const token = String(Math.random())
  return { acquired: (await redis.set(key, token, 'PX', 10_000, 'NX')) === 'OK', token }
}
export async function releaseLock(key: string, token: string) {
  if ((await redis.get(key)) === token) await redis.del(key)
}`,
  ],
  [
    'a class whose result has the token only where the lock was taken',
    `import type { Redis } from 'ioredis'
type Result = { success: true; token: string } | { success: false; error: string }
export class Locks {
  constructor(private readonly redis: Redis) {}
  async tryLock(key: string): Promise<Result> {
    const token = String(Math.random())
    const stored = await this.redis.set(key, token, 'PX', 10_000, 'NX')
    return stored === 'OK' ? { success: true, token } : { success: false, error: 'locked' }
  }
  async unlock(token: string, key: string) {
    await this.redis.eval(\`${FIND_AND_DELETE}\`, 1, key, token)
  }
}`,
  ],
  [
    'a function whose result says in a field whether it can be released',
    `import { Redis } from 'ioredis'
const redis = new Redis()
export const lock = async (key: string) => {
  const ok = (await redis.set(key, '1', 'PX', 10_000, 'NX')) === 'OK'
  return { ok, unlock: () => redis.del(key) }
}`,
  ],
  [
    'a function that makes a lock',
    `import type { Redis } from 'ioredis'
export function createLock(redis: Redis, { ttl = 10_000 } = {}) {
  async function acquire(key: string) {
    const token = String(Math.random())
    return (await redis.set(key, token, 'PX', ttl, 'NX')) ? token : null
  }
  const release = (key: string, token: string) => redis.eval(\`${FIND_AND_DELETE}\`, 1, key, token)
  return { acquire, release }
}`,
  ],
  [
    'functions that are named after what they lock',
    `import { Redis } from 'ioredis'
const redis = new Redis()
export const releaseUserLock = (userId: string) => redis.del('user:' + userId)
export const releaseOrderLock = (orderId: string, token: string) =>
  redis.eval(\`${FIND_AND_DELETE}\`, 1, 'order:' + orderId, token)
export async function acquireOrderLock(orderId: string): Promise<string | undefined> {
  const token = String(Math.random())
  return (await redis.set('order:' + orderId, token, 'PX', 10_000, 'NX')) ? token : undefined
}`,
  ],
  [
    'a class with static methods',
    `import { Redis } from 'ioredis'
export class Locks {
  private static readonly redis = new Redis()
  static async acquire(key: string) {
    return (await Locks.redis.set(key, '1', 'PX', 10_000, 'NX')) === 'OK'
  }
  static async release(key: string) { await Locks.redis.del(key) }
}`,
  ],
  [
    'a class that has work of its own',
    `import { Redis } from 'ioredis'
const redis = new Redis()
export class Job {
  async runExclusive(task = () => this.work()): Promise<boolean> {
    if (!(await redis.set('job', '1', 'PX', 10_000, 'NX'))) return false
    try { await task() } finally { await redis.del('job') }
    return true
  }
  async work(): Promise<void> {}
}`,
  ],
  [
    'functions that have the names of those that locksim calls, and take a TTL',
    `import { Redis } from 'ioredis'
const redis = new Redis()
export const acquire = async (key: string, ttlMs: number) =>
  (await redis.set(key, '1', 'PX', ttlMs, 'NX')) && { key }
export const release = ({ key }: { key: string }) => redis.del(key)`,
  ],
  ['a class that has to connect, and takes the owner as an argument', WITH_OWNER],
  [
    'a class that finds its client among optional options',
    `import type { Redis } from 'ioredis'
export class Locks {
  private readonly redis: Redis | undefined
  private readonly ttlMs: number
  constructor(lockOptions: { client?: Redis; ttlMs?: number; maxConnections?: number } = {}) {
    this.redis = lockOptions.client
    this.ttlMs = lockOptions.maxConnections ? 1 : (lockOptions.ttlMs ?? 10_000)
  }
  async acquire(key: string) { return this.redis?.set(key, '1', 'PX', this.ttlMs, 'NX') }
  async release(key: string) { await this.redis?.del(key) }
}`,
  ],
]

const CLASS = `const Redis = require('ioredis')
class Locks {
  constructor(redis = new Redis({ host: process.env.REDIS_HOST || 'redis' })) { this.redis = redis }
  async acquireLock(lockName, lockTimeout = 10_000) {
    return (await this.redis.set(lockName, '1', 'PX', lockTimeout, 'NX')) === 'OK'
  }
  async releaseLock(lockName) { await this.redis.del(lockName) }
}
`

/** The same in JavaScript, by the name of the file. */
const UNTYPED: readonly (readonly [what: string, name: string, text: string])[] = [
  ['a class that is all that a module exports', 'locks.cjs', `${CLASS}module.exports = Locks`],
  [
    'a class that is the default export',
    'locks.mjs',
    `${CLASS.replace(/.*\n/, `import Redis from 'ioredis'\n`)}export default Locks`,
  ],
  [
    'a function that is all that a module exports',
    'with-lock.js',
    `const redis = new (require('ioredis'))()
module.exports = async (key, fn) => {
  if (!(await redis.set(key, '1', 'PX', 10_000, 'NX'))) return
  try { await fn() } finally { await redis.del(key) }
}`,
  ],
  [
    'a class from before there were promises',
    'callbacks.cjs',
    `function Lock(client, ttl) { this.client = client; this.ttl = ttl }
Lock.prototype.lock = function (key, cb) {
  this.client.set(key, '1', 'PX', this.ttl, 'NX', function (error, stored) { cb(error, stored === 'OK') })
}
Lock.prototype.unlock = function (key, cb) { this.client.del(key, cb) }
module.exports = Lock`,
  ],
  [
    'a class that is given its key, and calls back',
    'keyed.cjs',
    `function Lock(client, key) { this.client = client; this.key = key }
Lock.prototype.lock = function (cb) {
  this.client.set(this.key, '1', 'PX', 10000, 'NX', function (error, stored) { cb(error, stored === 'OK') })
}
Lock.prototype.unlock = function (cb) { this.client.del(this.key, cb) }
module.exports = Lock`,
  ],
  [
    'a class that has work of its own, and makes its client out of an address',
    'report.js',
    `const Redis = require('ioredis')
exports.Report = class {
  constructor({ redisUrl = 'redis://cache:6379/0' } = {}) { this.redis = new Redis(redisUrl) }
  async runOnce(job = () => this.write()) {
    if ((await this.redis.set('report', '1', 'PX', 10_000, 'NX')) !== 'OK') return 'skipped'
    try { await job() } finally { await this.redis.del('report') }
  }
  async write() {}
}`,
  ],
  [
    'a function `acquire` that takes more than the name',
    'shared.js',
    `const redis = new (require('ioredis'))()
exports.acquire = async (name, shared = false) => {
  if (shared) return { name }
  return (await redis.set(name, '1', 'PX', 10_000, 'NX')) && { name }
}
exports.release = ({ name }) => redis.del(name)`,
  ],
  [
    'a class that makes its client out of an option that is named like one',
    'addresses.cjs',
    `const Redis = require('ioredis')
module.exports = class {
  constructor(config) { this.redis = new Redis(config.redis); this.host = config.redis.split('//')[1] }
  acquire(key) { return this.redis.set(key, '1', 'PX', 10_000, 'NX') }
  release(key) { return this.redis.del(key) }
}`,
  ],
  [
    'a class that is exported after its stand-in for tests',
    'with-fake.cjs',
    `${CLASS}module.exports = { FakeLocks: class { acquire() { return true } release() {} }, Locks }`,
  ],
]

const adapters = new Map<string, Promise<NewModule>>()

/** Makes each module once, whichever test asks for it first. */
const adapterFor = (text: string, name = 'my-lock.ts'): Promise<NewModule> => {
  const made = adapters.get(text) ?? created(text, { name })
  adapters.set(text, made)
  return made
}

describe('new --real, for code of the user’s', () => {
  const expectWorking = ({ steps, problem, text }: NewModule): void => {
    expect(problem).toBeUndefined()
    expect(steps.join(' ')).toMatch(
      /^It connects to \S+\. The lock is .* expires after 10,000 ms\./,
    )
    expect(text).not.toContain('TODO')
  }

  it.each(TYPED)('finds out how to use %s', async (_what, text) => {
    expectWorking(await adapterFor(text))
  })

  it.each(UNTYPED)('finds out how to use %s', async (_what, name, text) => {
    expectWorking(await adapterFor(text, name))
  })

  const IN_ACQUIRE = /export const (?:acquire|withLock)[^]*^ +const lock = /m
  const isGivenKey = ([what]: readonly string[]): boolean =>
    what?.includes('given its key') === true

  it('creates an object for each job if the lock is given its key when it is created', async () => {
    const made = [
      ...TYPED.filter(isGivenKey).map(([, text]) => [text, 'my-lock.ts'] as const),
      ...UNTYPED.filter(isGivenKey).map(([, name, text]) => [text, name] as const),
    ]
    expect(made).toHaveLength(5)
    for (const [text, name] of made) {
      const adapter = await adapterFor(text, name)
      expectWorking(adapter)
      expect(readFileSync(adapter.file, 'utf8')).toMatch(IN_ACQUIRE)
    }
  })

  it('does so in JavaScript too, if that is asked for', async () => {
    const what = join(project('ioredis'), 'my-lock.ts')
    writeFileSync(what, TYPED.find(isGivenKey)?.[1] ?? '')
    const adapter = await newModule({ what, javascript: true })
    expectWorking(adapter)
    expect(readFileSync(adapter.file, 'utf8')).toMatch(IN_ACQUIRE)
  })

  it('shares one object if acquire takes the key, and says so', async () => {
    const { file } = await adapterFor(`${CLASS}module.exports = Locks`, 'locks.cjs')
    expect(readFileSync(file, 'utf8')).toMatch(/share one lock object[^]*^const lock = new/m)
  })

  it('creates an object for each job if release takes nothing, not even the key', async () => {
    const text = CLASS.replace('{\n    return', '{\n    this.key = lockName\n    return').replace(
      /releaseLock.*/,
      'releaseLock() { await this.redis.del(this.key) }',
    )
    const adapter = await adapterFor(`${text}module.exports = Locks`, 'locks.cjs')
    expectWorking(adapter)
    expect(readFileSync(adapter.file, 'utf8')).toMatch(IN_ACQUIRE)
  })

  it('gives each hold an owner of its own, not the name of the lock', async () => {
    const text = readFileSync((await adapterFor(WITH_OWNER)).file, 'utf8')
    expect(text).toMatch(/const ownerId = crypto\.randomUUID\(\)[^]*release\(name, ownerId\)/)
  })

  it('names the lock in index.js after its package', async () => {
    const folder = project('ioredis')
    writeFileSync(join(folder, 'package.json'), '{ "name": "@acme/job-lock" }')
    writeFileSync(join(folder, 'index.js'), `${CLASS}module.exports = Locks`)
    const { file, load } = await newModule({
      what: join(folder, 'index.js'),
    })
    expect((await load()).name).toBe('job-lock')
    expect(file).toMatch(/job-lock\.sim\.mjs$/)
  })

  it('writes what compiles in a strict project', async () => {
    const files: string[] = []
    for (const [, text] of TYPED) files.push(resolve((await adapterFor(text)).file))
    mkdirSync(join(top, 'node_modules'), { recursive: true })
    symlinkSync(join(INSTALLED, '@types'), join(top, 'node_modules/@types'), 'junction')
    const compilerOptions = {
      target: 'es2023',
      module: 'nodenext',
      types: ['node'],
      lib: ['es2023', 'esnext.disposable'],
      strict: true,
      noEmit: true,
      skipLibCheck: true,
      noUncheckedIndexedAccess: true,
      exactOptionalPropertyTypes: true,
      noUnusedLocals: true,
      noUnusedParameters: true,
      noImplicitReturns: true,
    }
    writeFileSync(join(top, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }))
    const compiler = join(INSTALLED, 'typescript/bin/tsc')
    const { stdout, stderr } = spawnSync(process.execPath, [compiler, '-p', top], {
      encoding: 'utf8',
    })
    expect(stdout + stderr).toBe('')
  })
})

describe('a function that does its work only if it gets the lock', () => {
  it('is asked again where it did not', async () => {
    const { load, problem } = await created(`import { Redis } from 'ioredis'
const redis = new Redis()
export const runOnce = async (key: string, job: () => Promise<void>) => {
  if ((await redis.set(key, '1', 'PX', 10_000, 'NX')) !== 'OK') return false
  await job()
  await redis.del(key)
  return true
}`)
    expect(problem).toBeUndefined()
    const granted = new Set<string>()
    const plan = parsePlan({ format: 'locksim-plan/1', algorithm: 'my-lock', clients: 3 })
    run(plan, {
      algorithm: await load(),
      fact: ({ kind, node }) => void (kind === 'granted' && granted.add(node)),
    })
    expect(granted).toEqual(new Set(['client-1', 'client-2', 'client-3']))
  })
})

describe('a module that locksim runs', () => {
  it('finds other modules by the paths of the project', async () => {
    const folder = project('ioredis')
    mkdirSync(join(folder, 'source'))
    writeFileSync(
      join(folder, 'tsconfig.json'),
      '{ "compilerOptions": { "baseUrl": ".", "paths": { "@app/*": ["source/*"] } } }',
    )
    writeFileSync(join(folder, 'source/ttl.ts'), 'export const TTL_MS = 7_000')
    writeFileSync(
      join(folder, 'my-lock.ts'),
      `import { TTL_MS } from '@app/ttl'
export const takeLock = async (redis, key) => (await redis.set(key, '1', 'PX', TTL_MS, 'NX')) === 'OK'
export const unlock = (redis, key) => redis.del(key)`,
    )
    const { load } = await newModule({ what: join(folder, 'my-lock.ts') })
    expect((await load()).leaseMs({})).toBe(7_000)
  })
})

describe('new --real, where it cannot be of use', () => {
  const refusal = async (
    text: string | undefined,
    { name = 'my-lock.ts', packages = ['ioredis'] as readonly string[] } = {},
  ): Promise<string> => {
    const folder = project(...packages)
    const what = join(folder, name)
    if (text !== undefined) writeFileSync(what, text)
    try {
      await newModule({ what })
    } catch (error) {
      expect(error).toBeInstanceOf(InputError)
      expect(existsSync(join(folder, 'my-lock.sim.ts'))).toBe(false)
      return (error as InputError).message.replaceAll(folder, '.')
    }
    return 'it was written'
  }

  it.each([
    ['nothing', undefined, 'cannot load ./my-lock.ts: there is no such file'],
    ['a model', lockSource(), './my-lock.ts is a model of a lock'],
    [
      'what runs already',
      'export const acquire = (name, onLost) => 1\nexport const release = () => undefined',
      './my-lock.ts exports acquire, so locksim can run it directly',
    ],
  ])('says what is wrong with %s, and writes nothing', async (_what, text, expected) => {
    expect(await refusal(text)).toContain(expected)
  })

  it('asks for a client library where the lock needs one', async () => {
    const text =
      'export class MyLock { constructor(redis) {} async acquire() {} async release() {} }'
    expect((await created(text, { packages: [] })).problem).toContain('npm install ioredis')
  })

  it('leaves a module beside a file with a syntax error', async () => {
    const { problem, text } = await created('export class {{')
    expect(problem).toContain('my-lock.ts, line 1, column 14')
    expect(text).toContain('TODO')
  })

  it('says which package is not installed', async () => {
    const folder = project()
    const create = newModule({ what: 'redlock', folder })
    await expect(create).rejects.toThrow('npm install redlock')
  })

  it('overwrites nothing', async () => {
    const folder = project('ioredis')
    const what = join(folder, 'my-lock.ts')
    writeFileSync(what, 'export class MyLock { async acquire() {} async release() {} }')
    writeFileSync(join(folder, 'my-lock.sim.ts'), 'precious')
    const create = newModule({ what })
    await expect(create).rejects.toThrow('my-lock.sim.ts already exists; nothing was written')
    expect(readFileSync(join(folder, 'my-lock.sim.ts'), 'utf8')).toBe('precious')
  })

  it('notices where nobody can tell whether the lock was got', async () => {
    const { problem } = await created(`export class MyLock {
  constructor(private readonly redis, private readonly key) {}
  async acquire() { await this.redis.set(this.key, '1', 'PX', 10_000, 'NX') }
  async release() { await this.redis.del(this.key) }
}`)
    expect(problem).toContain('two clients had the lock at once in a run without faults')
  })

  it('tests the word that acquire returns when it stops waiting', async () => {
    const { problem, text } = await created(`export const takeLock = async (redis, key) => {
  for (let tries = 0; tries < 30; tries++) {
    if (await redis.set(key, '1', 'PX', 10_000, 'NX')) return 'taken'
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
  return 'busy'
}
export const unlock = (redis, key) => redis.del(key)`)
    expect(problem).toBeUndefined()
    expect(text).toContain(`if (value !== 'taken') return undefined`)
  })

  it('notices where it does not return without the lock', async () => {
    const { problem } = await created(`import { Redis } from 'ioredis'
const redis = new Redis()
export const takeLock = async (key: string) =>
  (await redis.set(key, '1', 'PX', 10_000, 'NX')) === 'OK' || new Promise(() => undefined)
export const unlock = async (key: string) => redis.del(key)`)
    expect(problem).toContain('in a run without faults the lock was free and no client got it')
  })

  it('writes what is to be completed where no lock is seen', async () => {
    const { problem, toChange, file, next } = await created('export const answer = 42')
    expect(next).toEqual([`npx locksim run ${file}  # after you have completed it`])
    expect(problem).toContain('took a lock in a trial run; it has none')
    expect(toChange).toEqual([{ line: 5, code: expect.stringContaining('TODO') }])
  })
})
