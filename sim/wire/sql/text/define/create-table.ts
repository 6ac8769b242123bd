/** CREATE TABLE. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import type { Column, Named, TableDefinition } from '../storage/catalog.ts'
import type { Constraint, CreateTable } from '../syntax/definition-tree.ts'
import { columnFrom, constraintsIn } from './columns.ts'
import { addConstraint } from './constraints.ts'
import { addGap, beginDefining, create, tableAt } from './entries.ts'
import { newGap } from './find-gaps.ts'
import { checkGenerated } from './generated-columns.ts'
import { isFree, newName } from './names.ts'

export const newTable = (named: Named, columns: readonly Column[] = []): TableDefinition => ({
  ...named,
  columns,
  uniques: [],
  checks: [],
  foreignKeys: [],
  gaps: [],
})

const shapeOf = (key: Constraint): string =>
  JSON.stringify([
    key.keys,
    key.including,
    key.exclusions,
    key.where_clause,
    key.nulls_not_distinct,
    key.deferrable,
    key.initdeferred,
  ])

/** The primary key is the first index. A key that repeats another is left out, but may give it a name. */
const inOrder = (all: readonly Constraint[]): readonly Constraint[] => {
  const of = (kind: Constraint['contype']) => all.filter(({ contype }) => contype === kind)
  const keys = of('CONSTR_PRIMARY')
  for (const key of all.filter(({ contype }) => /UNIQUE|EXCLUSION/.test(contype))) {
    const at = keys.findIndex((each) => shapeOf(each) === shapeOf(key))
    if (at < 0) keys.push(key)
    else keys[at] = { ...key, ...keys[at] }
  }
  return [...of('CONSTR_CHECK'), ...keys, ...of('CONSTR_FOREIGN')]
}

/** Parameters of storage, such as `fillfactor`, change no answer. */
export function* createTable(running: Running, tree: CreateTable): Execution<string> {
  const tag = beginDefining(running, 'CREATE TABLE')
  const { relation, tableElts = [] } = tree
  const named = { ...newName(running, 'r', relation), isUnlogged: relation.relpersistence === 'u' }
  if (!isFree(running, named, tree.if_not_exists)) return tag
  const columns: Column[] = []
  for (const { ColumnDef } of tableElts.filter((each) => 'ColumnDef' in each)) {
    if (columns.some(({ name }) => name === ColumnDef.colname))
      raise('42701', `column "${ColumnDef.colname}" specified more than once`)
    columns.push(yield* columnFrom(running, named, ColumnDef))
  }
  yield* create(running, newTable(named, columns))
  for (const column of columns) yield* checkGenerated(running, tableAt(running, named.id), column)
  const constraints = tableElts.flatMap((each) =>
    'ColumnDef' in each ? constraintsIn(each.ColumnDef) : each.Constraint,
  )
  for (const said of inOrder(constraints))
    yield* addConstraint(running, tableAt(running, named.id), said)
  if (tree.partspec)
    yield* addGap(running, named, { kind: 'partitions', ...newGap(running, 'PARTITION BY') })
  return tag
}
