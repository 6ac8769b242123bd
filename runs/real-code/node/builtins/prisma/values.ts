/** Converts between the text format of PostgreSQL and the values of Prisma's interface for driver adapters. */

import { parse as parseArray } from 'postgres-array'
import { host } from '../environment.ts'
import type { Reply, Statement } from './connection.ts'

const { Buffer } = host.global

/** A name such as `Int64` up to Prisma 6.14, and an object since then. */
type ArgumentType = string | { readonly scalarType: string; readonly dbType?: string } | null

export interface Query {
  readonly sql: string
  readonly args: readonly unknown[]
  readonly argTypes?: readonly ArgumentType[]
}

const BYTEA = 17
const TIMESTAMPTZ = 1184

/** The oids that the native driver declares for the parameters of raw queries. */
const PARAMETERS: Readonly<Record<string, number>> = {
  Boolean: 16,
  boolean: 16,
  Bytes: BYTEA,
  bytes: BYTEA,
  Int64: 20,
  bigint: 20,
  Text: 25,
  string: 25,
  DateTime: TIMESTAMPTZ,
  datetime: TIMESTAMPTZ,
  Numeric: 1700,
  decimal: 1700,
  Json: 3802,
  json: 3802,
}

const asText = (text: string): string => text
const asJson = (text: string): unknown => JSON.parse(text) ?? '$__prisma_null'
const asDateTime = (text: string): string => {
  const withZone = text.replace(' ', 'T').replace(/(:\d\d(?:\.\d+)?[+-]\d\d)$/, '$1:00')
  return /[+-]\d\d:\d\d$/.test(withZone) ? withZone : `${withZone}Z`
}

/** `ColumnTypeEnum` of Prisma, the oids of such columns and of their arrays, and how to read a value. */
const COLUMNS: readonly (readonly [
  type: number,
  oids: readonly number[],
  arrayOids: readonly number[],
  read?: (text: string) => unknown,
])[] = [
  [0, [21, 23], [1005, 1007], Number],
  [1, [20, 26], [1016, 1028]],
  [2, [700], [1021], Number],
  [3, [701], [1022], Number],
  [4, [1700], [1231]],
  [5, [16], [1000], (text) => text === 't'],
  [7, [25, 1043, 1042, 19, 18, 869, 650, 1560, 1562, 142], [1009, 1015, 1014, 1003, 1041]],
  [8, [1082], [1182]],
  [9, [1083, 1266], [1183], (text) => text.replace(/[+-].*/, '')],
  [10, [1114, 1184], [1115, 1185], asDateTime],
  [11, [114, 3802], [199, 3807]],
  [13, [BYTEA], [1001], (text) => [...Buffer.from(text.slice(2), 'hex')]],
  [15, [2950], [2951]],
]

const TEXT = 7
const JSON_TYPE = 11
/** The types of arrays begin at 64, and have no entry for `Set`, 14. */
const arrayOf = (type: number): number => 64 + Math.min(type, 14)
const FIRST_USER_OID = 16_384

const UNREADABLE: Readonly<Record<number, string>> = { 1186: 'interval', 2278: 'void' }

/** A column that Prisma cannot read, such as the `void` of `pg_advisory_lock`. */
export class UnreadableColumn extends Error {}

const columnOf = (
  oid: number,
  parsesJson: boolean,
): readonly [type: number, read: (text: string) => unknown] => {
  for (const [type, oids, arrayOids, usual = asText] of COLUMNS) {
    const read = type === JSON_TYPE && parsesJson ? asJson : usual
    if (oids.includes(oid)) return [type, read]
    if (arrayOids.includes(oid)) return [arrayOf(type), (text) => parseArray(text, read)]
  }
  if (oid >= FIRST_USER_OID) return [TEXT, asText]
  throw new UnreadableColumn(UNREADABLE[oid] ?? `oid ${oid}`)
}

/** @param parsesJson whether the engine wants JSON as values, and not as text */
export const resultSetOf = ({ fields, rows }: Reply, parsesJson: boolean): object => {
  // The native driver fails only when it reads a row.
  const columns = fields.map(({ dataTypeID }) =>
    columnOf(rows.length > 0 ? dataTypeID : 25, parsesJson),
  )
  return {
    columnNames: fields.map(({ name }) => name),
    columnTypes: columns.map(([type]) => type),
    rows: rows.map((row) => row.map((text, at) => (text === null ? null : columns[at]?.[1](text)))),
  }
}

const textOf = (value: unknown, isBytes: boolean): string | null => {
  if (value === null || value === undefined) return null
  const isByteList = isBytes && Array.isArray(value) && value.every(Number.isInteger)
  if (ArrayBuffer.isView(value) || isByteList)
    return `\\x${Buffer.from(value as Uint8Array).toString('hex')}`
  if (isBytes && typeof value === 'string') return textOf(Buffer.from(value, 'base64'), true)
  if (!Array.isArray(value))
    return typeof value === 'object' ? JSON.stringify(value) : `${value as string}`
  const elements = value.map((element) => {
    const text = textOf(element, isBytes)
    return text === null ? 'NULL' : `"${text.replace(/["\\]/g, '\\$&')}"`
  })
  return `{${elements.join(',')}}`
}

/** Prisma sends times in UTC, whatever the zone of its process. With an offset, they would look like the local times of `pg`. */
const inUtc = (value: unknown, type: ArgumentType | undefined): unknown => {
  if (Array.isArray(value)) return value.map((element) => inUtc(element, type))
  if (typeof value !== 'string') return value
  const time = value.replace(/\+00:00$/, 'Z')
  const column = typeof type === 'object' ? type?.dbType : undefined
  return column === 'TIME' || column === 'TIMETZ' ? time.replace(/.*T/, '') : time
}

/** @param isRaw whether the user wrote the SQL. Only then does the native driver declare the types of parameters */
export const statementOf = ({ sql, args, argTypes = [] }: Query, isRaw: boolean): Statement => {
  const oids = argTypes.map(
    (type) => PARAMETERS[typeof type === 'string' ? type : (type?.scalarType ?? '')] ?? 0,
  )
  const isScalar = (value: unknown): boolean => value !== null && !Array.isArray(value)
  return {
    sql,
    values: args.map((value, at) =>
      textOf(oids[at] === TIMESTAMPTZ ? inUtc(value, argTypes[at]) : value, oids[at] === BYTEA),
    ),
    types: isRaw ? oids.map((oid, at) => (isScalar(args[at]) ? oid : 0)) : [],
  }
}
