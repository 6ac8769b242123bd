/** Makes up the rows that a job looks for, from the definition of their table and the conditions of its statements. */

import type { SqlQuery } from '../../../../engine/requests/sql-text.ts'
import { markFor } from '../draft/slots.ts'
import { sqlName, tablesOf } from './schema.ts'
import type { Table } from './schema.ts'
import type { UsedTable } from './used-data.ts'

type Column = Table['columns'][number]
/** The values that rows should have, as SQL, by column. */
type Wanted = (column: string) => readonly string[]

/** So much that the jobs of a run do not use it up. */
export const SUPPLY = 1_000

const IS_SUPPLY =
  /balance|stock|quantity|qty|credit|cents|amount|price|points|capacity|seats|remaining|available|left|limit|quota|max|total/i
const NUMBER = /^(?:smallint|integer|bigint|numeric|real|double)/
const COMPARISON = /"?(\w+)"?\s*(?:=|\bin\s*\()\s*(?:\$(\d+)|('[^']*'|\d+|true|false))/gi

const comparedIn = (queries: readonly SqlQuery[]): Wanted => {
  const pairs = queries.flatMap(({ statement, messages = [] }) => {
    const values = messages.find(({ type }) => type === 'bind')?.parameters ?? []
    const [condition = ''] = /\bwhere\b.*/is.exec(statement) ?? []
    return [...condition.matchAll(COMPARISON)].map(([, name, place, literal]) => {
      const value = values[Number(place) - 1]
      return {
        name,
        value: typeof value === 'string' ? `'${value.replaceAll("'", "''")}'` : literal,
      }
    })
  })
  return (column) => [
    ...new Set(pairs.flatMap(({ name, value }) => (name === column && value) || [])),
  ]
}

const exampleFor = (
  { name, typeName, labels, isArray }: Column,
  isKey: boolean,
  row: number,
): string => {
  if (isArray || typeName.startsWith('json')) return `'{}'`
  if (labels !== undefined) return `'${labels[0]}'`
  if (NUMBER.test(typeName)) return `${isKey ? row + 1 : IS_SUPPLY.test(name) ? SUPPLY : 0}`
  if (/^(?:time|date)/.test(typeName))
    return /expir|until|end/i.test(name) ? `'2100-01-01'` : 'now()'
  if (typeName === 'boolean') return `${/active|enabled/i.test(name)}`
  return `'${typeName === 'uuid' ? markFor('string', row) : row + 1}'`
}

/** The values of each column that the rows state. */
const columnsFor = (table: Table, wanted: Wanted): ReadonlyMap<string, readonly string[]> => {
  const unique = table.uniques.flatMap(({ columns }) => columns)
  const keys = [...unique, ...table.foreignKeys.flatMap(({ columns }) => columns)]
  const isStated = ({ name, typeName, isRequired, isGenerated, byDefault, sequence }: Column) => {
    if (isGenerated === true || (sequence !== undefined && wanted(name).length < 2)) return false
    if (wanted(name).length > 0) return true
    const isQuantity = NUMBER.test(typeName) && !keys.includes(name)
    return byDefault === undefined ? isRequired || isQuantity : isQuantity && IS_SUPPLY.test(name)
  }
  const length = Math.max(1, ...unique.map((name) => wanted(name).length))
  return new Map(
    table.columns.filter(isStated).map((column) => {
      const [given, isKey] = [wanted(column.name), keys.includes(column.name)]
      return [
        column.name,
        Array.from(
          { length },
          (_, row) => given[row] ?? given[0] ?? exampleFor(column, isKey, row),
        ),
      ]
    }),
  )
}

const insertOf = ({ id }: Table, columns: ReadonlyMap<string, readonly string[]>): string => {
  const all = [...columns.values()]
  const rows = all[0]?.map((_, row) => `(${all.map((values) => values[row]).join(', ')})`)
  const names = [...columns.keys()].map(sqlName).join(', ')
  return `INSERT INTO ${sqlName(id)} ${rows ? `(${names}) VALUES ${rows.join(', ')}` : 'DEFAULT VALUES'}`
}

/** An INSERT by table, those for the foreign keys first. */
export const exampleRows = (schema: string, used: UsedTable): ReadonlyMap<string, string> => {
  const inserts = new Map<string, string>()
  const seen = new Set<string>()
  const add = (table: Table | undefined, wanted: Wanted): void => {
    if (table === undefined || seen.has(table.id)) return
    seen.add(table.id)
    const stated = columnsFor(table, wanted)
    for (const { parent, parentColumns, columns } of table.foreignKeys) {
      if (!columns.some((name) => stated.has(name))) continue
      add(tablesOf(schema)(parent), (name) => [
        ...new Set(stated.get(columns[parentColumns.indexOf(name)] ?? '')),
      ])
    }
    inserts.set(table.id, insertOf(table, stated))
  }
  add(used.table, comparedIn(used.queries))
  return inserts
}
