/** A database outside of any run, for migrations that are programs: what they send next depends on its answers. */

import '../../../sql-wire.ts'
import { randomChoice } from '../../../../kernel/index.ts'
import { OPTIONS } from '../../../../services/sql/options.ts'
import { sql as service } from '../../../../services/sql/sql.ts'
import { allTables, ownedBy } from '../define/entries.ts'
import { nameFrom } from '../define/names.ts'
import type { Answer } from '../../../../services/sql/client-requests.ts'
import { isTable, lookUp } from '../storage/catalog.ts'
import type { TableDefinition } from '../storage/catalog.ts'
import { ownKeys } from '../storage/constraints.ts'
import { hasUnknownShape, needsDump } from '../storage/gaps.ts'
import { catalogNameOf } from '../storage/schema-views.ts'
import { tokensOf } from '../syntax/tokens.ts'
import { aboutType, elementOf, enumOf } from '../values/types.ts'
import { givesNoRows } from './empty-results.ts'
import { outlineOf } from './outline.ts'
import { MIGRATED_AT_MS } from './script.ts'
import { TableLoader } from './table-loader.ts'

export { SqlError } from '../errors.ts'
export { itemsIn, nameOf, outlineOf } from './outline.ts'
export { MIGRATED_AT_MS, scriptOf, statementsIn } from './script.ts'
export type { ScriptPart } from './script.ts'
export { TABLES_SQL } from './table-loader.ts'

const literal = (text: string): string => `'${text.replaceAll("'", "''")}'`

/** A statement with its parameters as literals. */
export const withValues = (sql: string, values: readonly (string | null)[]): string =>
  tokensOf(sql, true)
    .filter(({ kind }) => kind === 'parameter')
    .reduceRight((text, { text: name, start, end }) => {
      const value = values[Number(name.slice(1)) - 1]
      return (
        text.slice(0, start) +
        (value === undefined ? name : value === null ? 'NULL' : literal(value)) +
        text.slice(end)
      )
    }, sql)

/** Later servers with the same script get a copy of its tables. */
export const serverWith = (tables: string, epochMs: number) =>
  service.create({
    index: 0,
    size: 1,
    options: { ...OPTIONS, tables, epochMs },
    choice: randomChoice(0),
  })

export class MigrationSession extends TableLoader {
  constructor(epochMs: number, tables = '') {
    super(serverWith(tables, epochMs + MIGRATED_AT_MS))
  }

  /** The answers to the last statement of a text; undefined if they are unknown. */
  query(sql: string): readonly Answer[] | undefined {
    const { running } = this
    if (this.execute(sql) === undefined) return running.answers
    const outline = outlineOf(sql)
    return outline.startsWith(' select ') && givesNoRows(running, outline) ? [] : undefined
  }

  tableNames(): readonly string[] {
    return allTables(this.running).map(({ name }) => name)
  }

  /** `name` may begin with its schema, and has no quotes. */
  describe(name: string) {
    const { running } = this
    const table = lookUp(running, nameFrom(name.split('.')))
    if (table === undefined || !isTable(table)) return undefined
    const indexes = ownedBy(running, table).filter(({ kind }) => kind === 'i')
    return {
      ...table,
      isKnown: !hasUnknownShape(table),
      needsDump: needsDump(table),
      columns: this.columnsOf(table),
      foreignKeys: ownKeys(table),
      indexes,
    }
  }

  /**
   * A statement that stands for the rest of a program that cannot go on. It can affect whatever the strings of that program name.
   *
   * @param strings each has `${}` for a computed part
   */
  standIn(strings: readonly string[]): string {
    const steps = strings.flatMap((text) => {
      if (this.describe(text) !== undefined) {
        const table = `"${text.replace('.', '"."')}"`
        return [`INSERT INTO ${table}`, `ALTER TABLE ${table}`]
      }
      return /^\s*(?:--|(?:create|alter|drop|insert|update|delete|with|truncate|do|select)\s)/i.test(
        text,
      )
        ? `EXECUTE ${text.split('${}').map(literal).join(' || part || ')}`
        : []
    })
    return `DO ${literal(steps.join(';'))} LANGUAGE "JavaScript"`
  }

  private columnsOf({ columns }: TableDefinition) {
    return columns.map((column) => {
      const scalar = elementOf(column.type) ?? column.type
      const labels = scalar.startsWith('enum ') ? enumOf(scalar).labels : undefined
      const typeName =
        column.writtenType ??
        (labels ? catalogNameOf(this.running, scalar) : aboutType(scalar).label)
      return { ...column, typeName, labels, isArray: scalar !== column.type }
    })
  }
}
