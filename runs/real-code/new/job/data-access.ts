/** The code with which `setup` and `invariant` reach the data of a job. It connects only when it is called, so jobs do not notice it. */

import { dirname } from 'node:path'
import { importsOf } from '../../../user-code/load/imports.ts'
import { DATABASE_URL } from '../../adapter/backends/postgres/postgres-templates.ts'
import { installedLibraries } from '../draft/client-libraries.ts'
import type { Target } from '../draft/draft.ts'
import type { ModuleBuilder } from '../draft/module-builder.ts'
import { installedVersion } from '../../../user-code/modules/installed.ts'
import { bindingsOf, ownFileOf } from '../source/declarations.ts'
import type { ExportRef } from '../source/declarations.ts'
import { objectLiteral, stringLiteral } from '../text.ts'
import { SUPPLY } from './column-values.ts'
import type { UsedKey } from './used-data.ts'

/** The generated client that the job's code imports. With its native engine, a project has no other driver. */
const prismaClientOf = ({ file }: Target): ExportRef | undefined => {
  for (const one of importsOf(file).files) {
    const found = bindingsOf(one).imports.get('PrismaClient')
    if (found !== undefined) return { ...found, from: ownFileOf(found.from, one) ?? found.from }
  }
  return undefined
}

/** The expressions that open a connection as `own`, and that get the rows for `text` from it. */
const queryParts = (to: ModuleBuilder): readonly [opened: string, rows: string] | undefined => {
  const from = ['pg', 'postgres'].find((name) => installedVersion(name, dirname(to.target.module)))
  if (from === undefined) {
    const prisma = prismaClientOf(to.target)
    return (
      prisma && [
        `new ${to.import(prisma)}({ datasourceUrl: ${DATABASE_URL} })`,
        'own.$queryRawUnsafe«<any[]>»(text).finally(() => own.$disconnect())',
      ]
    )
  }
  const library = to.import({ from, name: 'default' }, from)
  return from === 'pg'
    ? [
        `new ${library}.Pool({ connectionString: ${DATABASE_URL} })`,
        '(await own.query(text).finally(() => own.end())).rows',
      ]
    : [`${library}(${DATABASE_URL})`, 'own.unsafe(text).finally(() => own.end())']
}

/** The function `query`, with the driver that the project has. */
export const queryLines = (to: ModuleBuilder): readonly string[] => {
  const [opened, rows] = queryParts(to) ?? []
  if (opened === undefined) return ['// TODO: define query(text) with your client of PostgreSQL.']
  return [
    'export const query = async (text«: string») => {',
    `  const own = ${opened}`,
    `  return ${rows}`,
    '}',
  ]
}

export const queryCall = (sql: string): string =>
  `await query(\`${sql.replace(/[\\`]|\$\{/g, String.raw`\$&`)}\`)`

const redisLibraryOf = ({ module }: Target, endpoint = ''): string | undefined => {
  const folder = dirname(module)
  if (/:(?:443|80)$/.test(endpoint) && installedVersion('@upstash/redis', folder))
    return '@upstash/redis'
  return installedLibraries(['ioredis', 'redis'], folder).find((name) => name !== 'redis 3')
}

/** The function `openRedis`. Another address would lead to another server. */
export const openRedisLine = (to: ModuleBuilder, endpoint: string): string => {
  const from = redisLibraryOf(to.target, endpoint)
  if (from === undefined) return `// TODO: define openRedis() with your client of ${endpoint}.`
  const [start, url] = [
    'export const openRedis = async () =>',
    stringLiteral(`redis://${endpoint}`),
  ]
  if (from === 'redis')
    return `${start} ${to.import({ from, name: 'createClient' })}({ url: ${url} }).connect()`
  if (from === '@upstash/redis')
    return `${start} new ${to.import({ from, name: 'Redis' })}({ url: ${stringLiteral(`https://${endpoint}`)}, token: 'token' })`
  return `${start} new ${to.import({ from: 'ioredis', name: from === 'ioredis' ? 'Redis' : 'default' }, 'Redis')}(${url})`
}

export const OPEN_REDIS = 'const keys = await openRedis()'

/** @param method as the package `redis` spells it */
export const keyCall = (
  target: Target,
  key: UsedKey,
  method: string,
  ...given: readonly string[]
): string => {
  const name = redisLibraryOf(target, key.endpoint) === 'redis' ? method : method.toLowerCase()
  return `await keys.${name}(${[stringLiteral(key.name), ...given].join(', ')})`
}

const READS: Readonly<Record<string, readonly [method: string, ...given: string[]]>> = {
  hash: ['hGetAll'],
  list: ['lRange', '0', '-1'],
  set: ['sMembers'],
  zset: ['zCard'],
  stream: ['xLen'],
}

export const keyReading = (target: Target, key: UsedKey): string =>
  keyCall(target, key, ...(READS[key.type] ?? ['get']))

/** The call that gives a key an example value; undefined for a collection. */
export const keyFilling = (target: Target, key: UsedKey): string | undefined => {
  const value = `'${SUPPLY}'`
  if (key.field !== undefined)
    return keyCall(target, key, 'hSet', objectLiteral([[key.field, value]]))
  return key.type === 'string' ? keyCall(target, key, 'set', value) : undefined
}

const LOG_PATH = '/logged-requests'

export const servicesLines = (hosts: readonly string[]): readonly string[] =>
  hosts.length === 0
    ? []
    : [
        '// TODO: answer as the real service does, also to a repeated idempotency key.',
        'const logging = (',
        '  request«: { method: string; path: string; headers: Record<string, unknown>; body: unknown }»,',
        '  data«: { requests?: (typeof request)[] }»,',
        ') => {',
        '  data.requests ??= []',
        `  if (request.path === '${LOG_PATH}') return { body: data.requests }`,
        '  data.requests.push(request)',
        '  return { status: 200, body: { id: String(data.requests.length) } }',
        '}',
        `export const services = ${objectLiteral(hosts.map((host) => [host, 'logging']))}`,
      ]

export const hostReading = (host: string): string =>
  `«(»await (await fetch(${stringLiteral(`http://${host}${LOG_PATH}`)})).json()«) as unknown[]»`
