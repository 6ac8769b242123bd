/** Describes a table as TypeORM does after it has read the catalog (`loadTables` of its `PostgresQueryRunner`, 0.3). */

import type { MigrationSession } from '#migrations'

type Described = NonNullable<ReturnType<MigrationSession['describe']>>

/** The text of a default is not kept. TypeORM compares this one with the new default, and rarely sends it: the column then gets a gap. */
const SOME_DEFAULT = 'former_default()'

const columnOptions = ({ uniques }: Described, column: Described['columns'][number]): object => {
  const { name, typeName, labels, isArray, sizes, isRequired, sequence, byDefault } = column
  const keys = uniques.filter(({ columns }) => columns.includes(name))
  const primary = keys.find(({ constraint }) => constraint === 'PRIMARY KEY')
  const isUuid = typeName === 'uuid' && byDefault !== undefined && 'FuncCall' in byDefault
  const generationStrategy = isUuid
    ? 'uuid'
    : sequence && (column.isIdentity ? 'identity' : 'increment')
  return {
    name,
    isArray,
    ...(labels ? { type: 'enum', enum: [...labels], enumName: typeName } : { type: typeName }),
    ...(typeName.startsWith('character')
      ? { length: sizes.join() }
      : { precision: sizes[0], scale: sizes[1] }),
    ...(generationStrategy
      ? { isGenerated: true, generationStrategy }
      : { default: byDefault && SOME_DEFAULT }),
    isNullable: !isRequired,
    isPrimary: primary !== undefined,
    primaryKeyConstraintName: primary?.name,
    isUnique: keys.some(
      ({ constraint, columns }) => constraint === 'UNIQUE' && columns.length === 1,
    ),
  }
}

/** The argument of `new Table()`. */
export const tableOptions = (table: Described): object => ({
  name: table.id,
  schema: table.schema,
  columns: table.columns.map((column) => columnOptions(table, column)),
  uniques: table.uniques
    .filter(({ constraint }) => constraint === 'UNIQUE')
    .map(({ name, columns }) => ({ name, columnNames: [...columns] })),
  checks: table.checks.map(({ name }) => ({ name })),
  indices: table.indexes.flatMap(({ name, uses = [] }) => {
    const unique = table.uniques.find((each) => each.name === name)
    return unique?.constraint
      ? []
      : { name, columnNames: [...(unique?.columns ?? uses)], isUnique: unique !== undefined }
  }),
  foreignKeys: table.foreignKeys.map((key) => ({
    name: key.name,
    columnNames: [...key.columns],
    referencedTableName: key.parent,
    referencedColumnNames: [...key.parentColumns],
    onDelete: key.onDelete.toUpperCase(),
    onUpdate: key.onUpdate.toUpperCase(),
  })),
})
