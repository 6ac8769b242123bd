/** Makes up the rows that a job looks for. Each is tried on a copy of the database, and changed until its table accepts it. */

import type { SqlError } from '#migrations'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import {
  columnsIn,
  exampleFor,
  isNumber,
  isSupply,
  otherValuesFor,
  SUPPLY,
} from './column-values.ts'
import type { Column } from './column-values.ts'
import { givenRows } from './row-wishes.ts'
import type { WishedValues, Wish } from './row-wishes.ts'
import { Scratch, sqlName, tablesOf } from './schema.ts'
import type { Table } from './schema.ts'

export interface ExampleRow {
  readonly table: string
  readonly sql: string
  /** Why the table refuses it. The user must then write this row. */
  readonly refusal?: string
}

export interface RowRequest {
  readonly wishes: readonly Wish[]
  /** Whether all quantities are large, whatever their names. */
  readonly isRich?: boolean
  /** Whether different keys of a table lead to different rows, as for the two sides of a transfer. */
  readonly areApart?: boolean
}

/** For one row. */
const ATTEMPTS_MAX = 2_000
const [MISSING_PARENT, DUPLICATE] = ['23503', '23505']

const isOfValue = (error: SqlError | undefined): boolean =>
  ['22', '42'].includes(error?.code.slice(0, 2) ?? '')

const insertOf = ({ id, columns }: Table, row: WishedValues): string => {
  if (row.size === 0) return `INSERT INTO ${sqlName(id)} DEFAULT VALUES`
  const overrides = columns.some(({ name, isGenerated }) => isGenerated === true && row.has(name))
  const names = [...row.keys()].map(sqlName).join(', ')
  return `INSERT INTO ${sqlName(id)} (${names}) ${overrides ? 'OVERRIDING SYSTEM VALUE ' : ''}VALUES (${[...row.values()].join(', ')})`
}

/** The rows that differ in one of these columns, and then in two. */
function* changed(
  table: Table,
  row: WishedValues,
  columns: readonly Column[],
): Generator<WishedValues> {
  const changes = columns.map((column) => {
    const value = row.get(column.name) ?? ''
    // A unique text may have to keep its format.
    const similar = value.startsWith("'") ? ['b', 'c'].map((one) => `'${one}${value.slice(1)}`) : []
    return [...otherValuesFor(column, table.checks), ...similar].map(
      (other) => [column.name, other] as const,
    )
  })
  for (const change of changes.flat()) yield new Map([...row, change])
  for (const [at, own] of changes.entries())
    for (const one of own)
      for (const other of changes.slice(at + 1).flat()) yield new Map([...row, one, other])
}

class RowMaker {
  readonly rows: ExampleRow[] = []
  private readonly schema: string
  private readonly request: RowRequest
  private readonly database: Scratch
  /** The next value of each sequence when `setup` runs. Refused attempts would use up values, so they state theirs. */
  private readonly next = new Map<string, number>()
  /** The newest row of each table, with values that it accepts. */
  private readonly last = new Map<string, WishedValues>()
  private readonly visited = new Set<string>()

  constructor(schema: string, request: RowRequest) {
    this.schema = schema
    this.request = request
    this.database = new Scratch(schema)
  }

  /** The rows that are wanted in a table, after those of its parents. */
  fill(id: string): void {
    const table = tablesOf(this.schema)(id)
    if (table === undefined || this.visited.has(id)) return
    this.visited.add(id)
    for (const { parent } of table.foreignKeys) this.fill(parent)
    const wanted = this.request.wishes.find((wish) => wish.table === id)?.wanted
    if (wanted === undefined) return
    for (const given of givenRows(table, wanted, this.request.areApart === true))
      this.add(table, given, new Set(given.keys()), [])
  }

  private firstRow(table: Table, given: WishedValues): WishedValues {
    const unique = table.uniques.flatMap(({ columns }) => columns)
    const keys = [...unique, ...table.foreignKeys.flatMap(({ columns }) => columns)]
    const last = this.last.get(table.id)
    const made = this.rows.filter((one) => one.table === table.id).length
    // The job's own keys are small numbers.
    const count = made + (this.request.areApart === true ? SUPPLY : 0)
    const valueOf = (column: Column): string | undefined => {
      const { name, sequence, isGenerated, isRequired, byDefault } = column
      if (sequence !== undefined) return given.get(name) ?? `${this.nextOf(sequence)}`
      if (isGenerated === true) return undefined
      if (given.has(name)) return given.get(name)
      if (last?.has(name) && !unique.includes(name)) return last.get(name)
      const isQuantity = isNumber(column) && !keys.includes(name)
      if (isQuantity && this.request.isRich === true) return `${SUPPLY}`
      const isStated = byDefault ? isQuantity && isSupply(column) : isRequired || isQuantity
      return isStated ? exampleFor(column, keys.includes(name), count) : undefined
    }
    return new Map(
      table.columns.flatMap((column) => {
        const value = valueOf(column)
        return value === undefined ? [] : [[column.name, value] as const]
      }),
    )
  }

  private nextOf(sequence: string): number {
    if (!this.next.has(sequence)) this.next.set(sequence, this.database.nextValue(sequence))
    return this.next.get(sequence) as number
  }

  /** Replaces the values that do not fit their types. */
  private fitted(table: Table, row: WishedValues): WishedValues {
    const probe = new Scratch(this.schema)
    const fitting = (column: Column, first: string): string =>
      [first, ...otherValuesFor(column, table.checks)].find(
        (value) => !isOfValue(probe.attempt(insertOf(table, new Map([[column.name, value]])))),
      ) ?? first
    return new Map(
      table.columns.flatMap((column) => {
        const value = row.get(column.name)
        return value === undefined ? [] : [[column.name, fitting(column, value)] as const]
      }),
    )
  }

  /**
   * Returns the row, unless the table refuses it.
   *
   * @param fixed the columns whose values the job needs
   * @param children the tables that wait for it
   */
  private add(
    table: Table,
    given: WishedValues,
    fixed: ReadonlySet<string>,
    children: readonly string[],
  ): WishedValues | undefined {
    let [row, attempts] = [this.firstRow(table, given), 0]
    const attempt = (one: WishedValues) => (attempts++, this.database.attempt(insertOf(table, one)))
    let error = attempt(row)
    if (isOfValue(error)) error = attempt((row = this.fitted(table, row)))
    const met = new Set<string | undefined>()
    while (error !== undefined && !met.has(error.details.constraint)) {
      const { constraint } = error.details
      met.add(constraint)
      const key = table.foreignKeys.find(({ name }) => name === constraint)
      if (error.code === MISSING_PARENT && key !== undefined) {
        const linked = children.includes(table.id)
          ? undefined
          : this.addParent(key, row, fixed, [...children, table.id])
        if (linked === undefined) break
        error = attempt((row = linked))
        continue
      }
      const unique = table.uniques.find(({ name }) => name === constraint)
      const names = [
        ...(unique?.columns ?? []),
        ...columnsIn([unique, table.checks.find(({ name }) => name === constraint)]),
      ]
      const free = table.columns.filter(({ name }) => names.includes(name) && !fixed.has(name))
      // The migrations have that row already.
      if (error.code === DUPLICATE && free.length === 0) return row
      for (const other of changed(table, row, free)) {
        if (attempts > ATTEMPTS_MAX) break
        const next = attempt(other)
        if (next !== undefined && (isOfValue(next) || met.has(next.details.constraint))) continue
        ;[row, error] = [other, next]
        break
      }
    }
    this.note(table, row, error)
    if (error === undefined) this.last.set(table.id, row)
    return error === undefined ? row : undefined
  }

  /** Returns the child with the key that its parent has got. */
  private addParent(
    key: Table['foreignKeys'][number],
    child: WishedValues,
    fixed: ReadonlySet<string>,
    children: readonly string[],
  ): WishedValues | undefined {
    const table = tablesOf(this.schema)(key.parent)
    const pairs = key.columns.map((own, at) => [own, key.parentColumns[at] ?? ''] as const)
    const given = pairs.flatMap(([own, name]) => (child.has(own) ? [[name, child.get(own)]] : []))
    const needed = new Set(pairs.flatMap(([own, name]) => (fixed.has(own) ? name : [])))
    const parent = table && this.add(table, new Map(given as [string, string][]), needed, children)
    const adopted = pairs.map(([own, name]) => [own, parent?.get(name) ?? 'DEFAULT'] as const)
    return parent && new Map([...child, ...adopted])
  }

  /** A value that its sequence gives anyway is left to it, so that later rows get other ones. */
  private note(table: Table, row: WishedValues, error: SqlError | undefined): void {
    const shown = new Map(row)
    for (const { name, sequence } of error === undefined ? table.columns : []) {
      if (sequence === undefined) continue
      const next = this.nextOf(sequence)
      if (![`${next}`, `'${next}'`].includes(row.get(name) ?? '')) continue
      shown.delete(name)
      this.next.set(sequence, next + 1)
    }
    const sql = insertOf(table, shown)
    if (!this.rows.some((one) => one.table === table.id && one.refusal !== undefined) || !error)
      this.rows.push({ table: table.id, sql, ...(error && { refusal: error.text }) })
  }
}

/** The rows in the order in which they can be inserted. */
export const exampleRows = (schema: string, request: RowRequest): readonly ExampleRow[] =>
  ownWork(() => {
    const maker = new RowMaker(schema, request)
    for (const { table } of request.wishes) maker.fill(table)
    return maker.rows
  })
