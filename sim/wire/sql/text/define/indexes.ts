/** CREATE INDEX. An index that is not unique changes no answer, so only its name and its columns are kept. */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise, SqlError, unmodelled } from '../errors.ts'
import { planIndex } from '../plan/row-functions.ts'
import { newPlanner } from '../plan/statement.ts'
import { calledName, hasPart, isVolatile } from '../plan/terms.ts'
import { allNamed, lockTable } from '../storage/catalog.ts'
import type { Named, TableDefinition, UniqueIndex } from '../storage/catalog.ts'
import { entryFor, keyText } from '../storage/indexes.ts'
import type { UsableIndex } from '../storage/indexes.ts'
import type { CreateIndex, IndexColumn } from '../syntax/definition-tree.ts'
import type { Term } from '../syntax/tree.ts'
import { isPlainCollation } from './columns.ts'
import {
  checkOutsideBlock,
  hasSnapshot,
  holdsLock,
  leaveInvalidIndex,
  othersThat,
  outwait,
} from './concurrently.ts'
import { beginDefining, change, create, lockedTable, remove, withChanged } from './entries.ts'
import { gapIn, newGap } from './find-gaps.ts'
import { columnOf, freeName, inSchema, isFree, namesOf } from './names.ts'
import { newestRows } from './stored-rows.ts'
import {
  columnsIn,
  columnTerm,
  gapAmong,
  indexedColumns,
  inheritedGap,
  mapColumns,
} from './stored-terms.ts'

const raiseForRows = (table: TableDefinition, index: UsableIndex, ...rows: Columns[]): never => {
  const [one = '', other = ''] = rows.map((row) => keyText(table, index, row))
  const names = { table: table.name, constraint: index.name }
  if (index.excludes === undefined) {
    const detail = `${other} is duplicated.`
    return raise('23505', `could not create unique index "${index.name}"`, { detail, ...names })
  }
  const detail = `${one} conflicts with k${other.slice(1)}.`
  return raise('23P01', `could not create exclusion constraint "${index.name}"`, {
    detail,
    ...names,
  })
}

export const checkUnique = (running: Running, table: TableDefinition, index: UniqueIndex): void => {
  if (gapAmong(table, indexedColumns(table, index))) return
  const usable = planIndex(newPlanner(running, index, undefined), table, index)(running)
  const entries = new Map<string, Columns[]>()
  for (const { version } of newestRows(running, table)) {
    const { columns } = version
    const entry = usable.covers(columns) ? entryFor(table, usable, columns) : undefined
    if (entry === undefined) continue
    const earlier = entries.get(entry) ?? []
    const other = earlier.find((each) => usable.excludes?.(each, columns) !== false)
    if (other !== undefined) raiseForRows(table, usable, other, columns)
    entries.set(entry, [...earlier, columns])
  }
}

export function* addUnique(
  running: Running,
  table: TableDefinition,
  index: UniqueIndex,
): Execution<void> {
  const gap =
    index.gap ??
    gapIn(running, `the ${index.constraint ? 'constraint' : 'index'} "${index.name}"`, () =>
      checkUnique(running, table, index),
    )
  yield* change(running, table.id, ({ uniques }) => ({ uniques: [...uniques, { ...index, gap }] }))
}

export function* renameIndex(running: Running, index: Named, name: string): Execution<void> {
  yield* create(running, { ...index, ...inSchema('i', index.schema, name) })
  yield* remove(running, index.id)
  yield* change(running, index.owner as string, ({ uniques }) => ({
    uniques: withChanged(uniques, index.name, { name }),
  }))
}

export const termOf = ({ IndexElem: { name = '', expr } }: IndexColumn): Term =>
  expr ? mapColumns(expr) : columnTerm(name)

/** What an expression adds to the name of an index. */
const labelOf = (term: Term): string => {
  if ('TypeCast' in term) return labelOf(term.TypeCast.arg)
  if ('CoalesceExpr' in term) return 'coalesce'
  const last = (
    'ColumnRef' in term ? term.ColumnRef.fields : 'FuncCall' in term ? term.FuncCall.funcname : []
  ).at(-1)
  return last && 'String' in last ? last.String.sval : 'expr'
}

export const labelsOf = (terms: readonly Term[]): readonly string[] =>
  terms
    .map(labelOf)
    .map(
      (label, at, all) => label + (all.slice(0, at).filter((each) => each === label).length || ''),
    )

const checkMethod = (running: Running, { accessMethod: method, unique }: CreateIndex): void => {
  const isBuiltIn = /^(?:btree|hash|gist|spgist|gin|brin|hnsw|ivfflat)$/.test(method)
  if (!isBuiltIn && !allNamed(running).some(({ kind }) => kind === 'extension'))
    raise('42704', `access method "${method}" does not exist`)
  if (unique && method !== 'btree')
    raise('0A000', `access method "${method}" does not support unique indexes`)
}

const readsClock = (term: Term): boolean =>
  'SQLValueFunction' in term ||
  ('FuncCall' in term &&
    /^(?:now|(?:transaction|statement)_timestamp)$/.test(calledName(term.FuncCall)))

export const checkImmutable = (terms: readonly Term[], where: Term | undefined): void => {
  const found = [where, ...terms].find(
    (term) => term && (isVolatile(term) || hasPart(term, readsClock)),
  )
  const place = found === where ? 'predicate' : 'expression'
  if (found) raise('42P17', `functions in index ${place} must be marked IMMUTABLE`)
}

/** The operator classes of a type agree on which values are equal, but collations do not. */
export const indexFrom = (
  running: Running,
  name: string,
  tree: Pick<CreateIndex, 'indexParams' | 'whereClause' | 'nulls_not_distinct'>,
): UniqueIndex => {
  const terms = tree.indexParams.map(termOf)
  const collation = tree.indexParams
    .map(({ IndexElem }) => namesOf(IndexElem.collation).at(-1))
    .find((each) => !isPlainCollation(each))
  return {
    name,
    ...(terms.every((term) => 'ColumnRef' in term)
      ? { columns: terms.map(labelOf) }
      : { columns: [], terms }),
    where: tree.whereClause && mapColumns(tree.whereClause),
    nullsAreEqual: tree.nulls_not_distinct,
    gap:
      collation === undefined
        ? undefined
        : newGap(running, `the collation ${collation} in the index "${name}"`),
  }
}

function* buildConcurrently(
  running: Running,
  table: TableDefinition,
  unique: UniqueIndex | undefined,
): Execution<void> {
  for (const isInTheWay of [holdsLock(running, table, MODE.rowExclusive), hasSnapshot]) {
    // The real index begins to refuse duplicates between these waits.
    if (unique && othersThat(running, isInTheWay).length > 0)
      unmodelled('CREATE UNIQUE INDEX CONCURRENTLY while other transactions are open')
    yield* outwait(running, table, isInTheWay)
  }
  if (unique === undefined) return
  // No duplicate may be written while the commit waits for the disk.
  yield* lockTable(running, table, MODE.share)
  try {
    yield* addUnique(running, table, unique)
  } catch (error) {
    throw error instanceof SqlError ? leaveInvalidIndex() : error
  }
}

export function* createIndex(
  running: Running,
  tree: CreateIndex,
  isInBlock: boolean,
): Execution<string> {
  const tag = beginDefining(running, 'CREATE INDEX')
  const { concurrent, unique, indexParams, indexIncludingParams = [] } = tree
  if (concurrent) checkOutsideBlock(running, tag, isInBlock)
  const table = yield* lockedTable(
    running,
    tree.relation,
    concurrent ? MODE.shareUpdateExclusive : MODE.share,
  )
  checkMethod(running, tree)
  const terms = [...indexParams, ...indexIncludingParams].map(termOf)
  const name = tree.idxname ?? freeName(running, table, labelsOf(terms), 'idx')
  const index = indexFrom(running, name, tree)
  // Mistakes in its expressions are reported now.
  if (!inheritedGap(table, index))
    gapIn(running, name, () => planIndex(newPlanner(running, index, undefined), table, index))
  for (const term of terms)
    if ('ColumnRef' in term) columnOf(table, labelOf(term), `column "${labelOf(term)}"`)
  checkImmutable(terms, tree.whereClause)
  const named = {
    ...inSchema('i', table.schema, name),
    owner: table.id,
    uses: columnsIn(table, [terms, index]),
  }
  if (!isFree(running, named, tree.if_not_exists)) return tag
  yield* create(running, named)
  if (concurrent && !running.backend.loading)
    yield* buildConcurrently(running, table, unique && index)
  else if (unique) yield* addUnique(running, table, index)
  return tag
}
