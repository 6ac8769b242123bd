/** Known npm packages, each used as its documentation shows. */

import type { ClientLines, PackageTemplate } from '../backend.ts'

/** The hosts of a lock on a majority. */
const THREE = `['redis-1', 'redis-2', 'redis-3']`

/** Clients for one simulated server or for three. `ioredis 4` has another import, and `redis 3` connects by itself. */
export const redisClients = (library: string, how: 'one' | 'several'): ClientLines => {
  if (library === 'ioredis' || library === 'ioredis 4') {
    return {
      imported: `import ${library === 'ioredis' ? '{ Redis }' : 'Redis'} from 'ioredis'`,
      made:
        how === 'one'
          ? `const redis = new Redis('redis://redis')`
          : `const clients = ${THREE}.map((host) => new Redis({ host }))`,
    }
  }
  const isOld = library === 'redis 3'
  return {
    imported: `import { createClient } from 'redis'`,
    made:
      how === 'one'
        ? `const redis = createClient({ url: 'redis://redis' })
redis.on('error', console.error)${isOld ? '' : '\nvoid redis.connect()'}`
        : `const clients = ${THREE}.map((host) => createClient({ url: \`redis://\${host}\` }))
for (const client of clients) {
  client.on('error', console.error)${isOld ? '' : '\n  void client.connect()'}
}`,
  }
}

/** A template that begins with its clients. */
interface KnownPackage extends Omit<PackageTemplate, 'text'> {
  readonly clients: 'one' | 'several'
  /** The import of the package. */
  readonly imported: string
  /** The text after the clients. */
  readonly text: string
}

const REDLOCK = `const redlock = new Redlock(clients)

export const acquire = (name«: string») => redlock.acquire([name], 10_000)
export const release = (lock«: Lock») => lock.release()
export const validUntil = (lock«: Lock») => lock.expiration
`

const known: readonly KnownPackage[] = [
  {
    name: 'redlock',
    major: 5,
    clients: 'several',
    libraries: ['ioredis'],
    imported: `import Redlock from 'redlock'«
import type { Lock } from 'redlock'»`,
    text: REDLOCK,
  },
  {
    name: 'redlock',
    major: 4,
    clients: 'several',
    libraries: ['ioredis'],
    imported: `import Redlock from 'redlock'`,
    text: `const redlock = new Redlock(clients)

export const acquire = (name«: string») => redlock.lock(name, 10_000)
export const release = (lock«: Redlock.Lock») => lock.unlock()
export const validUntil = (lock«: Redlock.Lock») => lock.expiration
`,
  },
  {
    name: '@sesamecare-oss/redlock',
    clients: 'several',
    libraries: ['ioredis'],
    imported: `import { Redlock } from '@sesamecare-oss/redlock'«
import type { Lock } from '@sesamecare-oss/redlock'»`,
    text: REDLOCK,
  },
  {
    name: 'redis-semaphore',
    clients: 'one',
    libraries: ['ioredis'],
    imported: `import { Mutex } from 'redis-semaphore'`,
    text: `export const acquire = async (name«: string», lost«: (why: unknown) => void») => {
  // Without onLockLost, a lost lock ends the process.
  const mutex = new Mutex(redis, name, { onLockLost: lost })
  await mutex.acquire()
  return mutex
}
export const release = (mutex«: Mutex») => mutex.release()
`,
  },
  {
    name: 'redis-lock',
    clients: 'one',
    libraries: ['redis'],
    imported: `import redisLock from 'redis-lock'`,
    text: `// The package checks this field, which some versions of the client lack.
const lock = redisLock(Object.assign(redis, { v4: redis }))

export const acquire = (name«: string») => lock(name, 10_000)
export const release = (unlock«: () => Promise<unknown>») => unlock()
`,
  },
  {
    name: 'redlock-universal',
    clients: 'several',
    libraries: ['ioredis'],
    imported: `import { createRedlock, IoredisAdapter } from 'redlock-universal'«
import type { LockHandle } from 'redlock-universal'»`,
    text: `const adapters = clients.map((client) => new IoredisAdapter(client))
const lock = createRedlock({ adapters, key: 'my-lock', ttl: 10_000 })

export const acquire = () => lock.acquire()
export const release = (handle«: LockHandle») => lock.release(handle)
`,
  },
  {
    name: 'bottleneck',
    major: 2,
    clients: 'one',
    libraries: ['ioredis'],
    imported: `import Bottleneck from 'bottleneck'`,
    text: `const connection = new Bottleneck.IORedisConnection({ client: redis })
connection.on('error', console.error)
// One job at a time in all processes.
const limiter = new Bottleneck({ id: 'my-lock', maxConcurrent: 1, connection })
limiter.on('error', console.error)

// A running job is a field of this hash, until it ends or expires.
export const locksim = { key: 'b_my-lock_job_clients', leaseMs: 10_000, renews: false }

export const acquire = (_name«: string», lost«: (why: unknown) => void») =>
  new Promise«<() => Promise<void>>»((resolve, reject) => {
    // The job ends when release is called. It is rejected if it expires before.
    const job = () =>
      new Promise«<void>»((finish) => {
        done.catch(lost)
        resolve(() => {
          finish()
          return done
        })
      })
    const done«: Promise<void>» = limiter.schedule({ expiration: 10_000 }, job)
    done.catch(reject)
  })
export const release = (leave«: () => Promise<void>») => leave()
`,
  },
  {
    name: '@medusajs/locking-redis',
    major: 2,
    clients: 'one',
    libraries: ['ioredis'],
    imported: `import { RedisLockingProvider } from '@medusajs/locking-redis/dist/services/redis-lock.js'`,
    text: `const locks = new RedisLockingProvider({ redisClient: redis }, {})

export const withLock = (name«: string», work«: () => Promise<void>») =>
  locks.execute(name, work, { expire: 10 })
`,
  },
]

export const LOCK_TEMPLATES = known.map((one): PackageTemplate => ({
  ...one,
  text(library) {
    const { imported, made } = redisClients(library, one.clients)
    return `${imported}\n${one.imported}\n\n// Every host is a simulated server.\n${made}\n${one.text}`
  },
}))
