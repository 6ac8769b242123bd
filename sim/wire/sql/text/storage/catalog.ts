/** The definitions of tables. Each is a row of the table `pg_class`, so it waits, commits, rolls back and replicates like any row. */

import { versionAt } from '../../../../services/sql/history.ts'
import { tableOf } from '../../../../services/sql/memory.ts'
import type { SqlState, Version } from '../../../../services/sql/memory.ts'
import { takeNamed } from '../../../../services/sql/named-locks.ts'
import { takeRow, waitForEndOf } from '../../../../services/sql/postgres.ts'
import { newestOf, write } from '../../../../services/sql/rows.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { CATALOG } from '../../../../services/sql/wal.ts'
import type { Running } from '../backend.ts'
import { raise, raiseFor, unmodelled } from '../errors.ts'
import { settingOf } from '../settings.ts'
import type { Term } from '../syntax/tree.ts'
import type { SizedType } from '../values/casts.ts'
import type { Type } from '../values/types.ts'
import type { Gap, TableGap } from './gaps.ts'

export interface Column extends SizedType {
  readonly name: string
  readonly isRequired: boolean
  /** The name of that constraint. */
  readonly requiredBy?: string | undefined
  readonly byDefault?: Term | undefined
  /** The id of the sequence that numbers it. */
  readonly sequence?: string | undefined
  /** GENERATED ALWAYS: statements must not set it. */
  readonly isGenerated?: boolean
  readonly isIdentity?: boolean
  /** The expression of a generated column. */
  readonly generatedAs?: Term | undefined
  /** Its type is not modelled. It keeps the texts that were written to it, and only NULL can be read. */
  readonly gap?: Gap | undefined
  /** That type may be a domain, which has its own default and constraints. */
  readonly mayBeDomain?: true | undefined
  /** The type behind that domain. */
  readonly baseType?: Type | undefined
  /** A migration has given its rows values that are unknown. */
  readonly valuesGap?: Gap | undefined
  /** The name of its type, if that is not modelled. */
  readonly writtenType?: string | undefined
  /** Of its default, or of `generatedAs`. */
  readonly defaultGap?: Gap | undefined
}

export interface Check {
  readonly name: string
  readonly term: Term
  /** NOT VALID: older rows may violate it. */
  readonly isUnchecked?: boolean | undefined
  readonly gap?: Gap | undefined
}

/** A unique index, or that of an exclusion constraint. */
export interface UniqueIndex {
  readonly name: string
  readonly columns: readonly string[]
  /** All its parts, if one is an expression. `columns` is then empty. */
  readonly terms?: readonly Term[]
  /** Of EXCLUDE: one for each of `terms`. Two rows conflict if all are true. */
  readonly operators?: readonly string[]
  /** NULLS NOT DISTINCT. */
  readonly nullsAreEqual?: boolean | undefined
  readonly gap?: Gap | undefined
  /** Of a partial index. */
  readonly where?: Term | undefined
  /** Missing if CREATE INDEX has made it. */
  readonly constraint?: 'PRIMARY KEY' | 'UNIQUE' | 'EXCLUDE'
  readonly isDeferrable?: true
}

/** What happens to the rows that refer to a deleted or changed key. */
type KeyAction = 'no action' | 'restrict' | 'cascade' | 'set null' | 'set default'

export interface ForeignKey extends Omit<Check, 'term'> {
  /** The id of the table that has the constraint, and its columns. */
  readonly child: string
  readonly columns: readonly string[]
  /** The same for the table to which it refers. */
  readonly parent: string
  readonly parentColumns: readonly string[]
  readonly onDelete: KeyAction
  readonly onUpdate: KeyAction
  /** INITIALLY DEFERRED: it is checked at the commit. */
  readonly isDeferred: boolean
}

export type TriggerEvent = 'insert' | 'update' | 'delete' | 'truncate'

export interface Trigger {
  readonly name: string
  readonly events: readonly TriggerEvent[]
  /** Of UPDATE OF. */
  readonly columns?: readonly string[] | undefined
  readonly isBefore: boolean
  readonly isForRows: boolean
  readonly when?: Term | undefined
  readonly functionName: string
  /** Missing unless the function is one in PL/pgSQL. */
  readonly functionId?: string | undefined
  readonly args: readonly string[]
  readonly isDisabled?: boolean
  /** A statement that was not executed may have created or changed it, or its function. */
  readonly isUncertain?: true
  /** The migration that has created it. */
  readonly file?: string | undefined
}

/** What has a name in a schema, or a schema. `kind` is that of `pg_class.relkind`. */
export interface Named {
  readonly kind: 'r' | 'i' | 'S' | 'e' | 'schema' | 'extension' | 'function' | 'other type'
  /** Its name, with that of its schema unless that is `public`. */
  readonly id: string
  readonly schema: string
  readonly name: string
  /** The id of the table with which it is dropped. */
  readonly owner?: string | undefined
  /** The columns of that table with which it is dropped. */
  readonly uses?: readonly string[]
  /** Of a table or sequence: a crash resets it, and replicas cannot read it. */
  readonly isUnlogged?: boolean
}

export interface TableDefinition extends Named {
  readonly columns: readonly Column[]
  readonly uniques: readonly UniqueIndex[]
  readonly checks: readonly Check[]
  /** Those of which it is the child, the parent or both, in the order of their creation. */
  readonly foreignKeys: readonly ForeignKey[]
  /** In the order of their names, in which they fire. */
  readonly triggers?: readonly Trigger[]
  readonly gaps: readonly TableGap[]
  readonly isView?: boolean
  /** It ends with the migrations. */
  readonly isTemporary?: boolean
  /** How often ALTER TABLE has stored its rows in a new form. */
  readonly rewrites?: number
}

/** The name of a table as a statement has it. */
export interface TableName {
  readonly schemaname?: string | undefined
  readonly relname: string
}

const DEFINITIONS_MAX = 1_000

/** Equal definitions are one object in all runs, so that plans can be kept. */
const parsed = new Map<string, Named>()

/** Those of `tables` are found here, however many they are, because all runs share their rows. */
const byRow = new WeakMap<Version['columns'], Named>()

export const definitionIn = ({ columns }: Version): Named => {
  const known = byRow.get(columns)
  if (known !== undefined) return known
  const text = columns['definition'] as string
  const definition = parsed.get(text) ?? (JSON.parse(text) as Named)
  if (parsed.size >= DEFINITIONS_MAX) parsed.clear()
  parsed.set(text, definition)
  byRow.set(columns, definition)
  return definition
}

export const idOf = (schema: string, name: string): string =>
  schema === 'public' ? name : `${schema}.${name}`

export const isTable = (named: Named): named is TableDefinition => named.kind === 'r'

/** The committed tables. */
export const definedTables = ({ tables }: SqlState): readonly TableDefinition[] =>
  [...(tables.get(CATALOG)?.committed.values() ?? [])].map(definitionIn).filter(isTable)

/** The row of the catalog for an id. Statements see the newest one at any isolation level. */
export const entryOf = ({ state, session }: Running, id: string): Version | undefined =>
  newestOf(tableOf(state, CATALOG), id, session)

export const namedAs = (running: Running, id: string): Named | undefined => {
  const entry = entryOf(running, id)
  return entry && definitionIn(entry)
}

/** Everything that the session sees. */
export const allNamed = (running: Running): readonly Named[] => {
  const { committed, pending } = tableOf(running.state, CATALOG)
  return [...new Set([...committed.keys(), ...pending.keys()])].flatMap(
    (id) => namedAs(running, id) ?? [],
  )
}

/** Whether a table was created or truncated after the snapshot of the transaction, which then shows none of the rows that it had. */
export const isNewerThanSnapshot = (running: Running, id: string): boolean => {
  const { state, session } = running
  const catalog = tableOf(state, CATALOG)
  const former = versionAt(session.snapshot, catalog, id)
  const rewritesIn = (entry?: Version) => entry && (definitionIn(entry) as TableDefinition).rewrites
  if (rewritesIn(former) !== rewritesIn(catalog.committed.get(id)))
    unmodelled(`a snapshot that is older than an ALTER TABLE of "${id}"`)
  return former?.row !== entryOf(running, id)?.row
}

export const hasSchema = (running: Running, schema: string): boolean =>
  schema === 'public' || entryOf(running, idOf(schema, '')) !== undefined

/** The existing schemas of `search_path`. */
export const searchPath = (running: Running): readonly string[] =>
  (settingOf(running, 'search_path').match(/[^\s,"]+/g) ?? []).filter((schema) =>
    hasSchema(running, schema),
  )

export const lookUp = (running: Running, { schemaname, relname }: TableName): Named | undefined => {
  for (const schema of schemaname === undefined ? searchPath(running) : [schemaname]) {
    const named = namedAs(running, idOf(schema, relname))
    if (named !== undefined) return named
  }
  return undefined
}

/** A name as the argument of a function has it. */
export const nameIn = (text: string): TableName => {
  const names = text
    .split('.')
    .map((name) => (name.startsWith('"') ? name.slice(1, -1) : name.toLowerCase()))
  return { schemaname: names.at(-2), relname: names.at(-1) ?? '' }
}

export const nameText = ({ schemaname, relname }: TableName): string =>
  schemaname === undefined ? relname : `${schemaname}.${relname}`

export const noRelation = (name: TableName): never =>
  raise('42P01', `relation "${nameText(name)}" does not exist`)

export const tableNamed = (running: Running, name: TableName): TableDefinition => {
  const named = lookUp(running, name) ?? noRelation(name)
  return isTable(named) ? named : unmodelled(`the index or sequence ${named.name} as a table`)
}

/** Locks a table until the end of the transaction. */
export function* lockTable(
  { state, session, request }: Running,
  { id, name }: Named,
  mode: number,
  waits = true,
): Execution<void> {
  const asked = { mode, scope: 'transaction', origin: request.origin } as const
  const ending = yield* takeNamed(
    state,
    session,
    [state.tableLocks, id],
    asked,
    waits ? undefined : 0,
  )
  if (ending === 'busy') raise('55P03', `could not obtain lock on relation "${name}"`)
  else if (ending !== 'granted') raiseFor(ending)
}

/** Waits until no other transaction has changed the entry of an id. */
export function* awaitEntry({ state, session, request }: Running, id: string): Execution<void> {
  const table = tableOf(state, CATALOG)
  for (;;) {
    const writer = table.pending.get(id)?.session
    if (writer === undefined || writer === session) return
    const ending = yield* waitForEndOf(writer, { state, session, request, table }, id)
    if (ending !== 'granted') raiseFor(ending)
  }
}

/** Writes or removes an entry that no other transaction has changed. `isNew`: it is another table than before. */
export const putEntry = (
  running: Running,
  id: string,
  named: Named | undefined,
  isNew: boolean,
): void => {
  const { state, session, request } = running
  const table = tableOf(state, CATALOG)
  const before = entryOf(running, id)?.row ?? -1
  const row = isNew ? Math.max(state.rows++, before + 1) : before
  takeRow({ state, session, request, table }, id)
  write(
    session,
    table,
    id,
    named && {
      columns: { definition: JSON.stringify(named), isUnlogged: Number(named.isUnlogged === true) },
      origin: request.origin,
      row,
    },
  )
  const stored = state.tables.get(id)
  if (stored !== undefined) stored.entries = undefined
}
