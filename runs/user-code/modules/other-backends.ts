/** The backends other than Redis and PostgreSQL that hold locks: how to recognise each, and what to tell its users. */

import { algorithms } from '#algorithms'
import type { ServiceName } from '#sim'
import { commandLine } from '../../engine/plan/repeat.ts'

/** A backend that real code cannot use yet. */
export interface OtherBackend {
  readonly name: string
  /** Its client libraries, and much-used packages that bring their own. */
  readonly packages: readonly string[]
  /** Clients that applications often have beside their lock. They count only if the lock does not run, and has no other client. */
  readonly sidePackages?: readonly string[]
  /** Whether its clients take SQL. */
  readonly takesSql?: boolean
  readonly port?: number
  /** Matches the host and path of its HTTP requests. */
  readonly url?: RegExp
  /** Matches the error for a function of Node with which programs take such a lock. */
  readonly call?: RegExp
  /** The service that its models run on. */
  readonly service?: ServiceName
  /** If backends share a service: how the names of the models begin that are only for this one. */
  readonly prefix?: string
  /** If it has no models of its own: those that work as most of its locks do. */
  readonly closest?: readonly string[]
}

/** A record with the name of the lock, with and without an expiry. */
const RECORD_LOCKS = ['shedlock', 'db-insert']

/** Any server that answers HTTP requests. */
export const HTTP_BACKEND: OtherBackend = {
  name: 'an HTTP service',
  packages: [],
  closest: RECORD_LOCKS,
}

const BACKENDS: readonly OtherBackend[] = [
  {
    name: 'MySQL',
    packages: ['mysql2', 'mysql', 'mariadb'],
    takesSql: true,
    port: 3306,
    service: 'sql',
    prefix: 'mysql-',
  },
  {
    name: 'ZooKeeper',
    packages: ['node-zookeeper-client', 'zookeeper'],
    port: 2181,
    service: 'zookeeper',
  },
  {
    name: 'etcd',
    packages: ['etcd3'],
    port: 2379,
    url: /\/v3\/(?:kv|lease|lock)\//,
    service: 'etcd',
    prefix: 'etcd-',
  },
  { name: 'MongoDB', packages: ['mongodb', 'mongoose', 'agenda'], port: 27_017 },
  { name: 'memcached', packages: ['memcached', 'memjs'], port: 11_211, service: 'memcached' },
  {
    name: 'DynamoDB',
    packages: ['@aws-sdk/client-dynamodb', '@aws-sdk/lib-dynamodb', 'dynamodb-lock-client'],
    url: /^[^/]*\bdynamodb\b/,
    service: 'dynamodb',
  },
  {
    name: 'Consul',
    packages: ['consul'],
    port: 8500,
    url: /\/v1\/(?:kv\/|session\/create)/,
    service: 'consul',
  },
  { name: 'Hazelcast', packages: ['hazelcast-client'], port: 5701, service: 'hazelcast' },
  {
    name: 'Kubernetes',
    packages: ['@kubernetes/client-node'],
    url: /\/apis\/coordination\.k8s\.io\//,
    service: 'etcd',
    prefix: 'kubernetes-',
  },
  {
    name: 'Supabase’s HTTP API',
    packages: [],
    sidePackages: ['@supabase/supabase-js', '@supabase/postgrest-js', '@supabase/ssr'],
    url: /^[^/]*\bsupabase\b[^/]*\/rest\/v1\//,
    closest: RECORD_LOCKS,
  },
  {
    name: 'Firestore',
    packages: [],
    sidePackages: ['@google-cloud/firestore', 'firebase-admin', 'firebase'],
    url: /^firestore\.googleapis\.com\b/,
    closest: RECORD_LOCKS,
  },
  {
    name: 'SQLite',
    packages: [],
    sidePackages: ['better-sqlite3', 'sqlite3', 'sqlite', '@libsql/client', 'node:sqlite'],
    takesSql: true,
    closest: RECORD_LOCKS,
  },
  {
    name: 'the file system',
    packages: ['proper-lockfile', 'lockfile'],
    call: /called fs(?:\/promises)?\.(?:mkdir|open|writeFile|link|symlink)(?:Sync)?\(.*?\)/,
  },
]

/** The backend of which this package is a client. */
export const backendOfPackage = (name: string): OtherBackend | undefined =>
  BACKENDS.find(({ packages }) => packages.includes(name))

/** The same, but also for a client that applications often have beside their lock. */
export const backendOfAnyPackage = (name: string): OtherBackend | undefined =>
  backendOfPackage(name) ?? BACKENDS.find(({ sidePackages }) => sidePackages?.includes(name))

/** The backend that usually listens at an endpoint such as `db:5432`. */
export const backendAt = (endpoint: string): OtherBackend | undefined =>
  BACKENDS.find(({ port }) => port !== undefined && endpoint.endsWith(`:${port}`))

/** The backend for which an HTTP request is meant. */
export const backendOfRequest = ({
  host,
  path,
}: Record<'host' | 'path', string>): OtherBackend | undefined =>
  BACKENDS.find(({ url }) => url?.test(host + path))

/** The backend that the refused call in a message may be for, and the words that name the call. */
export const backendOfCall = (
  message: string,
): readonly [backend: OtherBackend, call: string] | undefined => {
  for (const backend of BACKENDS) {
    const [call] = backend.call?.exec(message) ?? []
    if (call !== undefined) return [backend, call]
  }
  return undefined
}

/** How the names of models begin that are only for one backend. */
const PREFIXES = ['postgres-', ...BACKENDS.flatMap(({ prefix }) => prefix ?? [])]

const isNamedAfter = (model: string, { prefix }: OtherBackend): boolean =>
  prefix !== undefined && model.startsWith(prefix)

/** The names of the built-in locks on a backend; those that are only for this backend come first. */
const modelsOf = (backend: OtherBackend): readonly string[] => {
  const { service, closest = [] } = backend
  if (service === undefined) return closest
  const names = algorithms
    .filter(({ needs, canary }) => service in needs && canary !== true)
    .map(({ name }) => name)
  return [
    ...names.filter((name) => isNamedAfter(name, backend)),
    ...names.filter((name) => !PREFIXES.some((prefix) => name.startsWith(prefix))),
  ]
}

const MODELS_MAX = 4

/** Says that real code cannot use this backend, and what to try instead. */
export const backendAdvice = (backend: OtherBackend): string => {
  const limit = `Locks on ${backend.name} are not simulated for real code yet`
  const models = modelsOf(backend)
  const [first] = models
  if (first === undefined) {
    return `${limit}, and there is no built-in model of one. To write a model: ${commandLine(['new', 'my-lock'])}`
  }
  const more = models.length > MODELS_MAX ? ` and ${models.length - MODELS_MAX} more` : ''
  const named = `${models.length === 1 ? 'model' : 'models'}: ${models.slice(0, MODELS_MAX).join(', ')}${more}`
  const kind = backend.closest === undefined ? 'Built-in' : 'Closest built-in'
  return `${limit}. ${kind} ${named}. To copy one and make it work as yours does: ${commandLine(['new', 'my-lock', '--from', first])}`
}

/** The message for a refused call, if the client of a backend made it. `packages` are those on the stack. */
export const backendRefusal = (call: string, packages: readonly string[]): string | undefined => {
  for (const name of packages) {
    const backend = backendOfPackage(name)
    if (backend !== undefined)
      return `its package ${name} called ${call}. ${backendAdvice(backend)}`
  }
  return undefined
}
