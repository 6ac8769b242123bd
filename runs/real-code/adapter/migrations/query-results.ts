/** Converts the parameters and results of a migration's queries as `pg` does. */

import { isDate, isUint8Array } from 'node:util/types'
import type { MigrationSession } from '#migrations'

const elementText = (value: unknown): string => {
  const text = parameterText(value)
  return text === null ? 'NULL' : `"${text.replace(/["\\]/g, String.raw`\$&`)}"`
}

export const parameterText = (value: unknown): string | null => {
  if (value === null || value === undefined) return null
  if (isDate(value)) return value.toISOString()
  if (isUint8Array(value)) return `\\x${Buffer.from(value).toString('hex')}`
  if (Array.isArray(value)) return `{${value.map(elementText).join()}}`
  return typeof value === 'string' || typeof value === 'bigint'
    ? String(value)
    : JSON.stringify(value)
}

const dateIn = (text: string): Date => new Date(/:.*[+-]/.test(text) ? text : `${text} +00`)

/** By the OIDs of types. Those that are missing stay text. */
const PARSERS: readonly (readonly [readonly number[], (text: string) => unknown])[] = [
  [[16], (text) => text === 't'],
  [[17], (text) => Buffer.from(text.slice(2), 'hex')],
  [[21, 23, 26, 700, 701], Number],
  [[114, 3802], (text) => JSON.parse(text) as unknown],
  [[1082, 1114, 1184], dateIn],
]

/** Arrays and intervals. */
const lacksParser = (oid: number): boolean =>
  (oid >= 1000 && oid <= 1028) || [199, 1115, 1182, 1185, 1186, 1231, 2951, 3807].includes(oid)

/** The `QueryResult` of TypeORM; undefined if it is unknown. */
export const resultOf = (answers: ReturnType<MigrationSession['query']>) => {
  if (answers === undefined) return undefined
  const fields = answers.find((each) => each.type === 'fields')?.fields ?? []
  const rows = answers.filter((each) => each.type === 'row')
  if (rows.length > 0 && fields.some(({ oid }) => lacksParser(oid))) return undefined
  const records = rows.map(({ cells }) =>
    Object.fromEntries(
      fields.map(({ name, oid }, at) => {
        const parse = PARSERS.find(([oids]) => oids.includes(oid))?.[1] ?? String
        return [name, typeof cells[at] === 'string' ? parse(cells[at]) : null]
      }),
    ),
  )
  const tag = answers.find((each) => each.type === 'complete')?.tag ?? ''
  const affected = Number(/\d*$/.exec(tag)?.[0])
  return { records, affected, raw: /^(?:UPDATE|DELETE)/.test(tag) ? [records, affected] : records }
}
