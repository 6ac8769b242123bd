/** The views of the system from which programs and migrations learn which tables, columns, constraints and indexes exist. */

import type { Running } from '../backend.ts'
import { aboutType, elementOf, enumOf, TYPE_NAMES } from '../values/types.ts'
import type { Type } from '../values/types.ts'
import { allNamed, isTable, namedAs } from './catalog.ts'
import type { Named, TableDefinition } from './catalog.ts'
import { constraintsOf } from './constraints.ts'
import { oidFor, oidOf, schemaOid } from './oids.ts'
import { viewOf } from './session-views.ts'
import type { ViewRow } from './session-views.ts'

const OF_TABLE = { table_schema: 'name', table_name: 'name' } as const
const OF_CONSTRAINT = { ...OF_TABLE, constraint_schema: 'name', constraint_name: 'name' } as const

const perTable =
  (rowsOf: (table: TableDefinition, running: Running) => readonly ViewRow[]) =>
  (running: Running): readonly ViewRow[] =>
    allNamed(running)
      .filter(isTable)
      .flatMap((table) =>
        rowsOf(table, running).map((row) => ({
          table_schema: table.schema,
          table_name: table.name,
          constraint_schema: table.schema,
          ...row,
        })),
      )

const schemasOf = (running: Running): readonly string[] => [
  'pg_catalog',
  'public',
  ...allNamed(running).flatMap(({ kind, schema }) => (kind === 'schema' ? schema : [])),
]

/** Its name in `pg_type`. */
export const catalogNameOf = (running: Running, type: Type): string => {
  const element = elementOf(type)
  if (element !== undefined) return `_${catalogNameOf(running, element)}`
  return type.startsWith('enum ') ? (namedAs(running, enumOf(type).id) as Named).name : type
}

const columnRows = ({ columns }: TableDefinition, running: Running): readonly ViewRow[] =>
  columns.map(({ name, type, sizes: [size = null], isRequired, writtenType }) => ({
    column_name: name,
    is_nullable: isRequired ? 'NO' : 'YES',
    data_type: elementOf(type)
      ? 'ARRAY'
      : !TYPE_NAMES.includes(type) || writtenType
        ? 'USER-DEFINED'
        : aboutType(type).label,
    udt_name: writtenType ?? catalogNameOf(running, type),
    character_maximum_length: type === 'varchar' || type === 'bpchar' ? size : null,
  }))

export const SCHEMA_VIEWS = {
  'information_schema.schemata': viewOf({ schema_name: 'name' }, (running) =>
    schemasOf(running).map((name) => ({ schema_name: name })),
  ),
  'information_schema.tables': viewOf(
    { ...OF_TABLE, table_type: 'varchar' },
    perTable(({ isView }) => [{ table_type: isView ? 'VIEW' : 'BASE TABLE' }]),
  ),
  'information_schema.columns': viewOf(
    {
      ...OF_TABLE,
      column_name: 'name',
      is_nullable: 'varchar',
      data_type: 'varchar',
      udt_name: 'name',
      character_maximum_length: 'int4',
    },
    perTable(columnRows),
  ),
  'information_schema.table_constraints': viewOf(
    { ...OF_CONSTRAINT, constraint_type: 'varchar' },
    perTable((table) =>
      constraintsOf(table)
        .filter(({ type }) => type !== 'EXCLUDE')
        .map(({ name, type }) => ({
          constraint_name: name,
          constraint_type: type === 'NOT NULL' ? 'CHECK' : type,
        })),
    ),
  ),
  'information_schema.key_column_usage': viewOf(
    { ...OF_CONSTRAINT, column_name: 'name' },
    perTable((table) =>
      constraintsOf(table).flatMap(({ name, type, columns = [] }) =>
        type === 'NOT NULL'
          ? []
          : columns.map((column) => ({ constraint_name: name, column_name: column })),
      ),
    ),
  ),
  'pg_catalog.pg_namespace': viewOf({ oid: 'oid', nspname: 'name' }, (running) =>
    schemasOf(running).map((nspname) => ({ oid: schemaOid(nspname), nspname })),
  ),
  'pg_catalog.pg_tables': viewOf(
    { schemaname: 'name', tablename: 'name' },
    perTable(({ schema, name, isView }) =>
      isView ? [] : [{ schemaname: schema, tablename: name }],
    ),
  ),
  'pg_catalog.pg_indexes': viewOf(
    { schemaname: 'name', tablename: 'name', indexname: 'name' },
    (running) =>
      allNamed(running).flatMap(({ kind, schema, name, owner = '' }) =>
        kind === 'i'
          ? {
              schemaname: schema,
              tablename: namedAs(running, owner)?.name ?? null,
              indexname: name,
            }
          : [],
      ),
  ),
  'pg_catalog.pg_class': viewOf(
    { oid: 'oid', relname: 'name', relnamespace: 'oid', relkind: 'text' },
    (running) =>
      allNamed(running)
        .filter(({ kind }) => /^[riS]$/.test(kind))
        .map((named) => ({
          oid: oidOf(named),
          relname: named.name,
          relnamespace: schemaOid(named.schema),
          relkind: isTable(named) && named.isView ? 'v' : named.kind,
        })),
  ),
  'pg_catalog.pg_trigger': viewOf(
    { tgname: 'name', tgrelid: 'oid' },
    perTable((table) =>
      (table.triggers ?? []).map(({ name }) => ({ tgname: name, tgrelid: oidOf(table) })),
    ),
  ),
  'pg_catalog.pg_constraint': viewOf(
    {
      conname: 'name',
      connamespace: 'oid',
      contype: 'text',
      convalidated: 'bool',
      conrelid: 'oid',
      confrelid: 'oid',
    },
    perTable((table) =>
      constraintsOf(table).map(({ name, type, isUnchecked, parent }) => ({
        conname: name,
        connamespace: schemaOid(table.schema),
        contype: type === 'EXCLUDE' ? 'x' : type.charAt(0).toLowerCase(),
        convalidated: Number(!isUnchecked),
        conrelid: oidOf(table),
        confrelid: parent === undefined ? 0 : oidFor(parent),
      })),
    ),
  ),
}
