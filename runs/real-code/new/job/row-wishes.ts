/** What the requests of a job say about the rows that it needs. */

import { boundValues, sqlReplyOf } from '../../../engine/requests/sql-text.ts'
import type { SqlQuery } from '../../../engine/requests/sql-text.ts'
import { choicesFor, quoted } from './column-values.ts'
import type { JobTrial } from './job-trial.ts'
import { tablesOf } from './schema.ts'
import type { Table } from './schema.ts'
import { usedTables } from './used-data.ts'

/** The values that the rows of a table should have, as SQL, by column. */
type Wanted = ReadonlyMap<string, readonly string[]>

/** Values as SQL, by column. */
export type WishedValues = ReadonlyMap<string, string>

export interface Wish {
  /** The id of the table. */
  readonly table: string
  readonly wanted: Wanted
}

const COMPARISON = /"?(\w+)"?\s*(?:=|\bin\s*\()\s*(?:\$(\d+)|('[^']*'|\d+|true|false))/gi
const CHOICES_MAX = 4

const wantedOf = (pairs: readonly (readonly [column: string, value: string])[]): Wanted => {
  const wanted = new Map<string, readonly string[]>()
  for (const [column, value] of pairs)
    wanted.set(column, [...new Set([...(wanted.get(column) ?? []), value])])
  return wanted
}

const comparedIn = (
  queries: readonly SqlQuery[],
  isLeftOut: (query: SqlQuery, value: string) => boolean,
): Wanted =>
  wantedOf(
    queries.flatMap((query) => {
      const [condition = ''] = /\bwhere\b.*/is.exec(query.statement) ?? []
      return [...condition.matchAll(COMPARISON)].flatMap(([, name = '', place, literal]) => {
        const bound = boundValues(query)[Number(place) - 1]
        const value = typeof bound === 'string' ? quoted(bound) : literal
        return value === undefined || isLeftOut(query, value) ? [] : [[name, value] as const]
      })
    }),
  )

/** The rows that foreign keys have missed. PostgreSQL says `Key (a, b)=(1, 2) is not present …`. */
const missedParents = ({ requests, schema }: JobTrial): readonly Wish[] =>
  requests
    .flatMap(({ answered }) => sqlReplyOf(answered).answers ?? [])
    .flatMap((answer) => {
      if (answer.type !== 'report' || answer.code !== '23503') return []
      const { table = '', constraint, detail = '' } = answer
      const key = tablesOf(schema)(table)?.foreignKeys.find(({ name }) => name === constraint)
      const end = detail.lastIndexOf(') is not present')
      if (key === undefined || end < 0) return []
      const values = detail.slice(detail.indexOf(')=(') + 3, end).split(', ')
      const pairs = key.parentColumns.map((name, at) => [name, quoted(values[at] ?? '')] as const)
      return { table: key.parent, wanted: wantedOf(pairs) }
    })

/**
 * The most likely first: a job that gives up has missed the row that it looked for last. Tables into which it inserts stay empty,
 * so that their rows can be counted.
 */
export const wishesOf = (
  trial: JobTrial,
  rows: readonly { readonly sql: string }[],
): readonly Wish[] => {
  const bodies: unknown[] = trial.requests.map(({ sent }) => sent?.body)
  const answers = trial.requests.map(({ answered }) => sqlReplyOf(answered).answers ?? [])
  // A default, such as a random id, that the job has read and with which it finds a row again.
  const isDefault = (query: SqlQuery, value: string): boolean => {
    const at = bodies.indexOf(query)
    const cells = answers
      .slice(0, at)
      .flat()
      .flatMap((one) => (one.type === 'row' ? one.cells : []))
    return (
      cells.some((cell) => cell !== null && quoted(cell) === value) &&
      rows.every(({ sql }) => !sql.includes(value)) &&
      answers[at]?.some((one) => one.type === 'complete' && !one.tag.endsWith(' 0')) === true
    )
  }
  const read = usedTables(trial)
    .filter(({ isInserted }) => !isInserted)
    .toSorted(
      (one, other) => bodies.indexOf(other.queries.at(-1)) - bodies.indexOf(one.queries.at(-1)),
    )
  return [
    ...missedParents(trial),
    ...read.map(({ table, queries }) => ({
      table: table.id,
      wanted: comparedIn(queries, isDefault),
    })),
  ]
}

/** A job may refuse a row for its state: each of these gives one flag or status another value. */
export const otherStates = (trial: JobTrial, wishes: readonly Wish[]): readonly Wish[] =>
  wishes.toReversed().flatMap(({ table: id, wanted }) => {
    const table = tablesOf(trial.schema)(id)
    return (table?.columns ?? [])
      .filter(({ name }) => !wanted.has(name))
      .flatMap((column) =>
        choicesFor(column, table?.checks ?? [])
          .slice(0, CHOICES_MAX)
          .map((value) => ({ table: id, wanted: wantedOf([[column.name, value]]) })),
      )
  })

/** One wish for each table. Earlier values stay, because the job may have come further only with them. */
export const withWish = (wishes: readonly Wish[], { table, wanted }: Wish): readonly Wish[] => {
  const before = wishes.find((one) => one.table === table)
  const pairs = [...(before?.wanted ?? []), ...wanted].flatMap(([column, values]) =>
    values.map((value) => [column, value] as const),
  )
  const merged = { table, wanted: wantedOf(pairs) }
  return before === undefined ? [...wishes, merged] : wishes.with(wishes.indexOf(before), merged)
}

/** One row for each value of a key, with the wanted values of the other columns. */
export const givenRows = (
  table: Table,
  wanted: Wanted,
  areApart: boolean,
): readonly WishedValues[] => {
  const unique = table.uniques.flatMap(({ columns }) => columns)
  const keys = [...unique, ...table.foreignKeys.flatMap(({ columns }) => columns)]
  // A key cannot repeat the first value, unless it has other columns.
  const isSingle = (name: string) => table.uniques.some(({ columns }) => String(columns) === name)
  const rowAt = (at: number, leftOut: readonly string[]): WishedValues =>
    new Map(
      [...wanted].flatMap(([name, values]) => {
        const value = values[at] ?? (isSingle(name) ? undefined : values[0])
        return value === undefined || leftOut.includes(name) ? [] : [[name, value] as const]
      }),
    )
  const named = [...wanted].filter(([name]) => keys.includes(name))
  if (areApart && named.length > 1)
    return named.flatMap(([name, values]) =>
      values.map((_, at) =>
        rowAt(
          at,
          keys.filter((other) => other !== name),
        ),
      ),
    )
  const length = Math.max(1, ...unique.map((name) => wanted.get(name)?.length ?? 0))
  return Array.from({ length }, (_, at) => rowAt(at, []))
}
