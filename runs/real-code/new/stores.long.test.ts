/** Which client and which store a lock uses, with small stand-ins for packages. */

import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { projectWith } from '../../../test/support/helpers/project-with.ts'
import { loadAlgorithms } from '../../user-code/load/load-locks.ts'
import { librariesOfPackage } from './draft/client-libraries.ts'
import { newModule } from '../../../test/support/helpers/new-module.ts'

const top = mkdtempSync(join(tmpdir(), 'locksim-stores-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

type Files = Readonly<Record<string, string>>

const projectOf = (files: Files, ...packages: readonly string[]): string => {
  const folder = projectWith(top, packages)
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return folder
}

const standIn = (name: string, code: string, manifest: object = {}): Files => ({
  [`node_modules/${name}/package.json`]: JSON.stringify({ name, version: '1.0.0', ...manifest }),
  [`node_modules/${name}/index.js`]: code,
})

const CLASS = `module.exports = class { constructor(client) { this.client = client }
  acquire(key) { return this.client.set(key) } release(key) {} }`

describe('the client library of a package', () => {
  const REDIS = { redis: '^5.0.0' }
  const IOREDIS = { ioredis: '^5.0.0' }

  it.each([
    ['its peer, not its dependency', { peerDependencies: REDIS, dependencies: IOREDIS }, ['redis']],
    [
      'its dependency, not that of its tests',
      { dependencies: IOREDIS, devDependencies: REDIS },
      ['ioredis'],
    ],
    ['that of its tests, not its import', { devDependencies: IOREDIS }, ['ioredis']],
    ['the import of any of its files', {}, ['redis']],
    [
      'ioredis too, if it needs callbacks',
      { peerDependencies: { redis: '^2.8.0' } },
      ['ioredis', 'redis'],
    ],
  ])('is %s', (_what, manifest, expected) => {
    const folder = projectOf({
      ...standIn('a-lock', `require('./lock.js')`, manifest),
      'node_modules/a-lock/lock.js': `require('redis')`,
    })
    const entry = join(folder, 'node_modules/a-lock/index.js')
    expect(librariesOfPackage('a-lock', entry, folder)).toEqual(expected)
  })

  it('is asked for, even if another one is installed', async () => {
    const folder = projectOf(standIn('a-lock', CLASS, { peerDependencies: REDIS }), 'ioredis')
    expect((await newModule({ what: 'a-lock', folder })).problem).toContain('npm install redis')
  })

  it('is named without the path in it, if it is missing', async () => {
    const folder = projectOf(standIn('a-lock', `require('@acme/framework/utils')`))
    expect((await newModule({ what: 'a-lock', folder })).problem).toContain(
      '`npm install @acme/framework` may be missing',
    )
  })
})

const advice = (store: string, model?: string): RegExp =>
  new RegExp(
    `Locks on ${store} are not simulated for real code yet${
      model === undefined
        ? ', and there is no built-in model of one. To write a model: npx locksim new my-lock'
        : `. (?:Closest b|B)uilt-in models?: ${model}.*: npx locksim new my-lock --from ${model}`
    }$`,
  )

describe('new --real for a lock on another store', () => {
  it.each([
    ['mysql2/promise', 'MySQL', 'mysql-get-lock'],
    ['node-zookeeper-client', 'ZooKeeper', 'curator-mutex'],
    ['etcd3', 'etcd', 'etcd-mutex'],
    ['mongodb', 'MongoDB', undefined],
    ['agenda', 'MongoDB', undefined],
    ['memcached', 'memcached', 'memcached-add'],
    ['@aws-sdk/client-dynamodb', 'DynamoDB', 'dynamodb-lease'],
    ['consul', 'Consul', 'consul-session'],
    ['@kubernetes/client-node', 'Kubernetes', 'kubernetes-lease'],
    ['proper-lockfile', 'the file system', undefined],
    ['lockfile', 'the file system', undefined],
  ])('names the store of %s and its models', async (what, store, model) => {
    const create = newModule({ what, folder: projectOf({}), javascript: true })
    await expect(create).rejects.toThrow(advice(store, model))
  })

  it('does not name the models of another store on the same service', async () => {
    const create = newModule({ what: 'etcd3', folder: projectOf({}), javascript: true })
    await expect(create).rejects.toThrow('Built-in model: etcd-mutex. ')
  })

  it.each([
    ['with a Redis client installed', ['ioredis']],
    ['without one', []],
  ])('leaves no file for a package that depends on its client, %s', async (_what, clients) => {
    const folder = projectOf(
      standIn('a-lock', CLASS, { peerDependencies: { mysql2: '*' } }),
      ...clients,
    )
    const create = newModule({ what: 'a-lock', folder, javascript: true })
    await expect(create).rejects.toThrow('a-lock: it uses the package mysql2. Locks on MySQL')
    expect(readdirSync(folder)).toEqual(['node_modules'])
  })

  it.each([
    ['@supabase/supabase-js', 'Supabase’s HTTP API'],
    ['firebase-admin', 'Firestore'],
    ['better-sqlite3', 'SQLite'],
  ])('names the closest model for code that uses %s', async (name, store) => {
    const folder = projectOf({
      ...standIn(name, `exports.add = () => fetch('https://db.example/locks')`),
      'lock.mjs': `import db from '${name}'\nexport const lock = (name) => db.add(name)`,
    })
    const create = newModule({ what: join(folder, 'lock.mjs') })
    await expect(create).rejects.toThrow(advice(store, 'shedlock'))
  })

  it('lets the dependencies of the project decide if the client is an argument', async () => {
    const create = (...names: readonly string[]) => {
      const dependencies = Object.fromEntries(names.map((name) => [name, '*']))
      const folder = projectOf({
        'package.json': JSON.stringify({ dependencies }),
        'lock.mjs': `export const lock = (pool, name) => pool.query('SELECT GET_LOCK(?, 0)', [name])`,
      })
      return newModule({ what: join(folder, 'lock.mjs') })
    }
    await expect(create('ioredis', 'mysql2')).rejects.toThrow(advice('MySQL', 'mysql-get-lock'))
    expect((await create('pg', 'mysql2')).problem).toContain('npm install pg')
  })

  it('leaves no file for code that locks with a folder', async () => {
    const folder = projectOf({
      'lock.mjs': `import fs from 'node:fs/promises'
// Needs no Redis.
export const lock = (name) => fs.mkdir(name)
export const unlock = (name) => fs.rmdir(name)`,
    })
    const create = newModule({ what: join(folder, 'lock.mjs'), javascript: true })
    await expect(create).rejects.toThrow(advice('the file system'))
    expect(readdirSync(folder)).toEqual(['lock.mjs'])
  })
})

describe('a module whose lock is on another store', () => {
  const load = (imports: string, acquire: string, files: Files = {}): Promise<unknown> => {
    const text = `${imports}\nexport const acquire = () => ${acquire}\nexport const release = () => undefined`
    return loadAlgorithms([
      join(projectOf({ ...files, 'a.sim.mjs': text }, 'ioredis'), 'a.sim.mjs'),
    ])
  }

  it.each([
    ['https://dynamodb.eu-west-1.amazonaws.com/', 'DynamoDB', 'dynamodb-lease'],
    ['http://agent:8500/v1/session/create', 'Consul', 'consul-session'],
    ['https://api/apis/coordination.k8s.io/v1/leases', 'Kubernetes', 'kubernetes-lease'],
  ])('is recognised by its request to %s', async (url, store, model) => {
    await expect(load('', `fetch('${url}')`)).rejects.toThrow(advice(store, model))
  })

  it('is advised a stub for an HTTP request only if it has another server', async () => {
    const asking = `fetch('https://locks.example/a')`
    await expect(load('', asking)).rejects.toThrow(/^(?!.*services).*an HTTP service.*--from/)
    await expect(load(`import 'ioredis'`, asking)).rejects.toThrow('export const services')
  })

  it('is recognised by its port', async () => {
    const connecting = `new Promise(() => net.connect(27017, 'db'))`
    await expect(load(`import net from 'node:net'`, connecting)).rejects.toThrow(advice('MongoDB'))
  })

  it('is recognised by the client that makes a refused call, even if Redis is its cache', async () => {
    const etcd = standIn('etcd3', `exports.lock = () => new (require('dns').promises.Resolver)()`)
    await expect(
      load(`import 'ioredis'; import etcd from 'etcd3'`, 'etcd.lock()', etcd),
    ).rejects.toThrow('its package etcd3 called dns/promises.Resolver(). Locks on etcd')
  })

  it('is recognised by its import, however it fails', async () => {
    const loading = load(
      `import 'consul'`,
      'true',
      standIn('consul', `throw new Error('no agent')`),
    )
    await expect(loading).rejects.toThrow(advice('Consul', 'consul-session'))
  })
})

describe('a lock on Redis that also imports the client of another store', () => {
  const MONGODB = standIn('mongodb', `require('v8').startupSnapshot?.isBuildingSnapshot()`)
  const create = (taking: string): ReturnType<typeof newModule> => {
    const text = `import 'mongodb'
export const lock = (client, key) => ${taking}
export const unlock = (client, key) => client.del(key)`
    const folder = projectOf({ ...MONGODB, 'lock.mjs': text }, 'ioredis')
    return newModule({ what: join(folder, 'lock.mjs'), javascript: true })
  }

  it('runs', async () => {
    expect((await create(`client.set(key, '1', 'PX', 10_000, 'NX')`)).problem).toBeUndefined()
  })

  it('gets the message for its own mistake', async () => {
    const { problem } = await create(`client.sett(key, '1', 'PX', 10_000, 'NX')`)
    expect(problem).toMatch(/client\.sett is not a function \(\S*lock\.mjs, line 2\)$/)
  })
})
