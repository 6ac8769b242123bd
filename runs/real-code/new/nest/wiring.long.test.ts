/** `new` takes a service of NestJS from the parts of its modules that it needs. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { newModule } from '../../../../test/support/helpers/new-module.ts'
import { projectWith } from '../../../../test/support/helpers/project-with.ts'

const top = mkdtempSync(join(tmpdir(), 'locksim-nest-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

type Files = Readonly<Record<string, string>>

const PACKAGES = ['ioredis', '@nestjs/common', '@nestjs/config', '@nestjs/core']
const NEST = `import { Global, Inject, Injectable, Module } from '@nestjs/common'
import { ConfigModule, ConfigService } from '@nestjs/config'
import { Redis } from 'ioredis'\n`
const PROJECT = {
  'package.json': '{}',
  'tsconfig.json':
    '{ "compilerOptions": { "experimentalDecorators": true, "emitDecoratorMetadata": true } }',
  'mailer.ts': `throw new Error('no mail server')\nexport class Mailer {}`,
}

const moduleFor = async (files: Files, { job = '', packages = PACKAGES } = {}) => {
  const folder = projectWith(top, packages)
  const sources = Object.entries(files).map(([name, text]) => [name, NEST + text] as const)
  for (const [name, text] of [...Object.entries(PROJECT), ...sources]) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  const made = await newModule({ what: join(folder, 'lock.ts') + job, isJob: job !== '' })
  expect(made.problem).toBeUndefined()
  return { ...made, did: made.steps.join(' ') }
}

const lockWith = (parameters: string, ttl: string, imports = ''): string => `${imports}
@Injectable() export class Locks {
  constructor(${parameters}) {}
  acquire(key: string) { return this.redis.set(key, '1', 'EX', ${ttl}, 'NX') }
  release(key: string) { return this.redis.del(key) }
}`

const APPLICATION = {
  'lock.ts': lockWith(
    `@Inject(REDIS) private redis: Redis, private config: ConfigService, @Inject('MAIL') private mail: unknown`,
    `this.config.getOrThrow('lock.ttl')`,
    `import { REDIS } from './redis/tokens'`,
  ),
  'lock.module.ts': `import { Locks } from './lock'\nimport { Mailer } from './mailer'
@Module({ providers: [Locks, Mailer, { provide: 'MAIL', useExisting: Mailer }], controllers: [Mailer] }) export class LockModule {}`,
  'redis/tokens.ts': `export const REDIS = Symbol('redis')`,
  'redis/redis.module.ts': `import { REDIS } from './tokens'
const PREFIX = 'shop:'
const providers = [{
  provide: REDIS,
  inject: [ConfigService],
  useFactory: async (config: ConfigService): Promise<Redis> =>
    new Redis(config.getOrThrow<string>('REDIS_URL'), { keyPrefix: PREFIX }),
}]
@Global() @Module({ providers: [...providers], exports: [REDIS] }) export class RedisModule {}`,
  'app.module.ts': `import { LockModule } from './lock.module'\nimport { RedisModule } from './redis/redis.module'
const validate = (env) => { if (!env.PAYMENTS) throw new Error('invalid'); return env }
@Module({ imports: [ConfigModule.forRoot({ isGlobal: true, validate, load: [() => ({ lock: { ttl: 7 } })] }), RedisModule, LockModule] })
export class AppModule {}`,
}

describe('a service of NestJS', () => {
  it('gets the factories and global modules that it needs, and nothing else', async () => {
    const { did, text } = await moduleFor(APPLICATION)
    expect(did).toContain('shop:')
    expect(did).toContain('expires after 7,000 ms')
    expect(text).toContain(`{ provide: 'MAIL', useValue: stub }`)
    expect(text).not.toContain('mailer')
  })

  it('comes from a module with options, which injects from a global one', async () => {
    const { did } = await moduleFor({
      'lock.ts': lockWith(
        `@Inject('CLIENT') private redis: Redis, @Inject('TTL') private ttl: number`,
        'this.ttl',
      ),
      'lock.module.ts': `import { Locks } from './lock'
@Module({}) export class LockModule {
  static register(ttl) { return { module: LockModule, providers: [Locks, { provide: 'TTL', inject: ['BASE'], useFactory: (base) => base + ttl }] } }
}`,
      'core.module.ts': `@Global() @Module({ providers: [{ provide: 'BASE', useValue: 1 }, { provide: 'CLIENT', useFactory: () => new Redis() }], exports: ['BASE', 'CLIENT'] })
export class CoreModule {}`,
      'app.module.ts': `import { CoreModule } from './core.module'\nimport { LockModule } from './lock.module'
@Module({ imports: [CoreModule, LockModule.register(2)] }) export class AppModule {}`,
    })
    expect(did).toContain('expires after 3,000 ms')
  })

  it('comes from a factory for another token, after the hook of its module', async () => {
    const { did } = await moduleFor({
      'lock.ts': lockWith('private redis: Redis, private ttl: number', 'this.ttl'),
      'lock.module.ts': `import { Locks } from './lock'
function connect(): Redis { return new Redis({ keyPrefix: 'own:', lazyConnect: true, enableOfflineQueue: false }) }
@Module({ providers: [{ provide: 'R', useFactory: connect }, { provide: 'LOCKS', inject: ['R'], useFactory: (r) => new Locks(r, 4) }] })
export class LockModule { constructor(@Inject('R') private r: Redis) {} onModuleInit() { return this.r.connect() } }`,
    })
    expect(did).toContain('own:')
  })

  it('may be the job of an operation', async () => {
    const { did, text } = await moduleFor(APPLICATION, { job: '#Locks.acquire' })
    expect(text).toContain('app.get(Locks)')
    expect(did).toContain('shop:')
  })

  it('is built with `new` if it needs only classes', async () => {
    const { text } = await moduleFor({
      'lock.ts': lockWith(
        'private redis: Store',
        '5',
        '@Injectable() export class Store extends Redis { constructor() { super() } }',
      ),
      'lock.module.ts': `import { Locks, Store } from './lock'\n@Module({ providers: [Locks, Store] }) export class LockModule {}`,
    })
    expect(text).toContain('new Locks(')
  })

  it('is built with `new` if its module does not start', async () => {
    const { text } = await moduleFor({
      'lock.ts': lockWith(`@Inject('CLIENT') private redis: Redis`, '5'),
      'lock.module.ts': `import { Locks } from './lock'
@Module({ providers: [Locks, { provide: 'CLIENT', useFactory: () => { throw new Error('no vault') } }] }) export class LockModule {}`,
    })
    expect(text).toContain('new Locks(redis)')
  })
})
