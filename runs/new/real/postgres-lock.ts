/** Recognises a lock on PostgreSQL, and chooses the arguments that connect it: a pool, a client, an address or a configuration. */

import { dirname } from 'node:path'
import { readCode } from '../../files/read-text.ts'
import { importsOf } from '../../load/imports.ts'
import { backendOfPackage } from '../../node/other-backends.ts'
import { packageOf } from '../../node/loader/resolve-import.ts'
import {
  DATABASE_URL,
  DATABASE_VARIABLES,
} from '../../real/backends/postgres/postgres-templates.ts'
import type { DatabaseClient } from '../../real/backends/postgres/postgres-templates.ts'
import { every, OPTIONS, takesName } from './arguments.ts'
import type { FoundLock } from './find-lock.ts'
import type { Parameter } from './function-signature.ts'
import { tablesOf } from './lock-tables.ts'
import type { LockTables } from './lock-tables.ts'

/** The code of a lock on PostgreSQL. */
export interface PostgresCode {
  /** The text of all its files. */
  readonly source: string
  readonly tables: LockTables
}

/** One way to connect a lock. */
export interface Connected {
  readonly lock: FoundLock
  readonly library: DatabaseClient
}

const ADVISORY = /\bpg_(?:try_)?advisory_(?:xact_)?lock/i
/** An import of a Redis client, or a command with which locks are taken there. */
const REDIS = /['"][\w@/-]*(?:redis|valkey|redlock)[\w/-]*['"]|\bNX\b|setnx/i
const SQL = /\b(?:insert\s+into|for\s+update|lock\s+table|update\s+\S+\s+set)\b|\bknex\b/i

/** Reads the code of a file; undefined if its lock is not on PostgreSQL, or not on `pg`. */
export const postgresCodeOf = (file: string): PostgresCode | undefined => {
  const { files, packages } = importsOf(file)
  const source = files.map((each) => readCode(each)).join('\n')
  const hasPg = packages.includes('pg')
  if (!hasPg && packages.some((name) => backendOfPackage(name) !== undefined)) return undefined
  if (!ADVISORY.test(source) && (REDIS.test(source) || !(hasPg || SQL.test(source))))
    return undefined
  return { source, tables: tablesOf(source, packageOf(dirname(file)).folder) }
}

const HANDLE =
  /(?:pool|client|conn|connection|knex|queryable)$|^_?(?:db|pg|postgres|database|trx|tx)$/i

/** The parts of an address, by the name of the parameter. */
const ADDRESS_PARTS: readonly (readonly [pattern: RegExp, argument: string])[] = [
  [/(?:ur[il]|dsn|conn(?:ection)?_?str(?:ing)?)$/i, DATABASE_URL],
  [/host$/i, `'postgres'`],
  [/port$/i, '5432'],
  [/^(?:user(?:name)?|password|(?:db|database)_?name)$/i, `'app'`],
]

const CREATES = String.raw`\bnew\s+(?:[\w$]+\.)*(?:Pool|Client)\(\s*`

const escaped = (name: string): string => name.replaceAll('$', String.raw`\$&`)

/** Whether the source has this pattern, in which NAME stands for the parameter, also as a field. */
const has = (source: string, pattern: string, { name }: Parameter): boolean =>
  new RegExp(pattern.replace('NAME', () => String.raw`(?:[\w$]+\.)*#?\b${escaped(name)}\b`)).test(
    source,
  )

/** The argument for a parameter from which the code creates its own pool or client. */
const addressFor = (parameter: Parameter, source: string): string | undefined => {
  const { name } = parameter
  if (has(source, String.raw`\b(?:connectionString|connection)\s*:\s*NAME`, parameter)) {
    return DATABASE_URL
  }
  const part = ADDRESS_PARTS.find(([pattern]) => pattern.test(name))
  if (part !== undefined) return part[1]
  if (has(source, String.raw`${CREATES}(?:\{[^}]*\.\.\.)?NAME\s*[,})]`, parameter)) {
    return `{ connectionString: ${DATABASE_URL} }`
  }
  return name === 'database' && has(source, String.raw`${CREATES}\{[^}]*NAME`, parameter)
    ? `'app'`
    : undefined
}

/**
 * What a parameter takes, the most likely first. A pool in place of a client would run, too, and lose the locks of its sessions, so the
 * type and the use decide before a trial does.
 */
const clientsFor = (handle: Parameter, source: string): readonly DatabaseClient[] => {
  const isTyped = (type: string): boolean =>
    has(source, String.raw`NAME\??\s*:\s*(?:\w+\.)?(?:${type})\b`, handle)
  const connects = has(source, String.raw`NAME\.connect\(`, handle)
  const isBuilder = has(source, String.raw`NAME(?:\.raw|\.transaction)?\(`, handle)
  if (/knex/i.test(handle.name) || isTyped('Knex') || isBuilder) return ['knex']
  if (/pool/i.test(handle.name) || isTyped('Pool')) return ['pg pool']
  if (connects) return ['pg pool', 'pg new client']
  const needsSession = ADVISORY.test(source) || /['"`]BEGIN\b/i.test(source)
  const isClient = /client|conn/i.test(handle.name) || isTyped('Client|ClientBase|PoolClient')
  return isClient || needsSession ? ['pg client'] : ['pg pool', 'pg client']
}

/** The key for a lock that passes its name to an advisory function, which takes only numbers. */
const NUMERIC_KEY = '42'

/** Whether the name of the lock is a number, the more likely answer first. */
const numericKeysIn = (source: string): readonly boolean[] => {
  if (!/advisory\w+\(\s*(?:\$1|\?|\$\{)/i.test(source)) return [false]
  return /hash|crc|charCodeAt/i.test(source) ? [false, true] : [true, false]
}

/** The ways to connect a lock, the most likely first. */
export const connectionsOf = (found: FoundLock, { source }: PostgresCode): readonly Connected[] => {
  const { made, acquire, release } = found
  const handles = every([...made, ...acquire.parameters]).filter(
    (each) =>
      each.fields.length === 0 && HANDLE.test(each.name) && addressFor(each, source) === undefined,
  )
  const [handle] = handles
  const connected = (library: DatabaseClient, isNumeric: boolean): Connected => {
    const given = (parameter: Parameter): Parameter => {
      const { name, fields } = parameter
      // A client that only `release` takes is the result of `acquire`.
      const isClient = handles.some((each) => each.name === name)
      const argument = isClient ? DATABASE_VARIABLES[library] : addressFor(parameter, source)
      const isKey = isNumeric && fields.length === 0 && takesName([parameter])
      const isWhole = argument !== undefined && (fields.length === 0 || OPTIONS.test(name))
      return {
        ...parameter,
        isClient,
        argument: isWhole ? argument : undefined,
        key: isKey ? NUMERIC_KEY : undefined,
        fields: isWhole ? [] : fields.map(given),
      }
    }
    const lock = {
      ...found,
      made: made.map(given),
      acquire: { ...acquire, parameters: acquire.parameters.map(given) },
      release: release && { ...release, parameters: release.parameters.map(given) },
    }
    return { lock, library }
  }
  return (handle === undefined ? ['pg pool' as const] : clientsFor(handle, source)).flatMap(
    (library) => numericKeysIn(source).map((isNumeric) => connected(library, isNumeric)),
  )
}
