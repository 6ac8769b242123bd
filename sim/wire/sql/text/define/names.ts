/** The names of new objects: whether they are free, and those that the server makes up (src/backend/commands/indexcmds.c). */

import { warn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { allNamed, entryOf, hasSchema, idOf, isTable, searchPath } from '../storage/catalog.ts'
import type { Column, Named, TableDefinition, TableName } from '../storage/catalog.ts'
import { constraintsOf } from '../storage/constraints.ts'
import type { ObjectName } from '../syntax/definition-tree.ts'
import { truncated } from '../syntax/tokens.ts'
import type { Word } from '../syntax/tree.ts'

export const namesOf = (words: readonly Word[] = []): string[] =>
  words.map((word) => word.String.sval)

export const partsOf = (name: ObjectName): string[] =>
  namesOf('String' in name ? [name] : 'List' in name ? name.List.items : name.TypeName.names)

export const nameFrom = (parts: readonly string[]): TableName => ({
  schemaname: parts.at(-2),
  relname: parts.at(-1) ?? '',
})

export const inSchema = (kind: Named['kind'], schema: string, name: string): Named => ({
  kind,
  id: idOf(schema, name),
  schema,
  name,
})

/** An object whose name cannot collide with that of a table, and whose schema does not matter. */
export const unqualified = (
  kind: 'extension' | 'function' | 'other type',
  name: string,
): Named => ({ kind, id: `${kind} ${name}`, schema: '', name })

export const checkSchema = (running: Running, schema: string): string =>
  hasSchema(running, schema) ? schema : raise('3F000', `schema "${schema}" does not exist`)

export const newName = (
  running: Running,
  kind: Named['kind'],
  { schemaname, relname }: TableName,
): Named => {
  const schema =
    schemaname ??
    searchPath(running)[0] ??
    raise('3F000', 'no schema has been selected to create in')
  return inSchema(kind, checkSchema(running, schema), relname)
}

/** An error, or only a notice after IF EXISTS. */
export const reportMissing = (
  running: Running,
  mayLack: boolean | undefined,
  code: string,
  what: string,
): void =>
  mayLack
    ? warn(running, '00000', `${what} does not exist, skipping`)
    : raise(code, `${what} does not exist`)

/** An error, or only a notice after IF NOT EXISTS. */
export const reportTaken = (
  running: Running,
  mayExist: boolean | undefined,
  code: string,
  what: string,
): void =>
  mayExist
    ? warn(running, code, `${what} already exists, skipping`)
    : raise(code, `${what} already exists`)

/** Whether the name of a table, index or sequence is free. If it is not, that is reported. */
export const isFree = (running: Running, { id, name }: Named, mayExist?: boolean): boolean => {
  if (entryOf(running, id) === undefined) return true
  reportTaken(running, mayExist, '42P07', `relation "${name}"`)
  return false
}

export const columnText = (table: Named, name: string): string =>
  `column "${name}" of relation "${table.name}"`

export const findColumn = ({ columns }: TableDefinition, name: string): Column | undefined =>
  columns.find((each) => each.name === name)

/** `text` names the column in the error. */
export const columnOf = (
  table: TableDefinition,
  name: string,
  text = columnText(table, name),
): Column => findColumn(table, name) ?? raise('42703', `${text} does not exist`)

/** Shortens the longer of the first two parts until the name fits. */
const joined = (table: string, columns: string, label: string): string => {
  const [first, second] = [Array.from(table), Array.from(columns)]
  for (;;) {
    const name = [first.join(''), second.join(''), label].filter(Boolean).join('_')
    if (truncated(name) === name) return name
    ;(first.length > second.length ? first : second).pop()
  }
}

/** The name for something that has none: `locks_name_key`, with a number if that is taken in the schema. */
export const freeName = (
  running: Running,
  table: Named,
  columns: readonly string[],
  label: 'idx' | 'seq' | 'key' | 'pkey' | 'fkey' | 'check' | 'excl',
): string => {
  const isTaken = (name: string): boolean =>
    label === 'fkey' || label === 'check'
      ? allNamed(running)
          .filter(isTable)
          .some(
            ({ schema, checks, foreignKeys }) =>
              schema === table.schema &&
              [...checks, ...foreignKeys].some((each) => each.name === name),
          )
      : entryOf(running, idOf(table.schema, name)) !== undefined
  for (let number = 0; ; number++) {
    const name = joined(table.name, columns.join('_'), `${label}${number || ''}`)
    if (!isTaken(name)) return name
  }
}

/** Since PostgreSQL 18, NOT NULL is a constraint with a name. */
export const notNullName = (table: Named, column: string): string =>
  joined(table.name, column, 'not_null')

export const checkConstraintName = (table: TableDefinition, name: string): string =>
  constraintsOf(table).some((each) => each.name === name)
    ? raise('42710', `constraint "${name}" for relation "${table.name}" already exists`)
    : name
