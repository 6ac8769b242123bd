/** DROP of tables, indexes, sequences, types, schemas and extensions. */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise, unmodelled } from '../errors.ts'
import { allNamed, isTable, lockTable, namedAs } from '../storage/catalog.ts'
import type { Named, TableDefinition } from '../storage/catalog.ts'
import { keysTo } from '../storage/constraints.ts'
import { hasType } from '../storage/named-types.ts'
import type { Definitions } from '../syntax/definition-tree.ts'
import { checkOutsideBlock, holdsLock, outwait } from './concurrently.ts'
import {
  dependentKeys,
  dependentsOfIndex,
  dependentsOfSequence,
  described,
  dropDependents,
} from './dependents.ts'
import type { Dependent } from './dependents.ts'
import { dropColumn, removeOwned } from './drop-parts.ts'
import { allTables, beginDefining, kindIn, ownedBy, remove, tableAt } from './entries.ts'
import { dropKey } from './foreign-keys.ts'
import { partsOf } from './names.ts'
import { findObject } from './objects.ts'
import { deleteRows } from './stored-rows.ts'
import { dropTrigger } from './triggers.ts'

/** Removes an object with all that belongs to it, unless it is gone. */
export function* removeObject(running: Running, id: string): Execution<void> {
  const named = namedAs(running, id)
  if (named === undefined) return
  if (named.owner !== undefined && !isTable(named))
    return yield* removeOwned(running, tableAt(running, named.owner), named.name)
  if (isTable(named)) {
    yield* lockTable(running, named, MODE.accessExclusive)
    for (const key of named.foreignKeys) yield* dropKey(running, key)
    for (const owned of ownedBy(running, named)) yield* removeObject(running, owned.id)
    deleteRows(running, named)
  }
  yield* remove(running, id)
}

function* dropTyped(running: Running, table: TableDefinition, name: string): Execution<void> {
  yield* lockTable(running, table, MODE.accessExclusive)
  yield* dropColumn(running, tableAt(running, table.id), { name, behavior: 'DROP_CASCADE' })
}

const outside = (
  objects: readonly Named[],
  dependents: readonly Dependent[],
): readonly Dependent[] => dependents.filter((each) => !objects.some(({ id }) => id === each.id))

const dependentsOf = (running: Running, named: Named): readonly Dependent[] => {
  const on = described(running, named)
  if (isTable(named))
    return [
      ...dependentKeys(running, keysTo(named), on),
      ...ownedBy(running, named).flatMap((each) => dependentsOfSequence(running, each)),
    ]
  if (named.kind === 'S') return dependentsOfSequence(running, named)
  if (named.kind === 'i')
    return dependentsOfIndex(running, tableAt(running, named.owner as string), named.name)
  if (named.kind === 'schema') {
    const members = allNamed(running).filter(
      ({ id, schema, owner }) => schema === named.schema && id !== named.id && owner === undefined,
    )
    return [
      ...outside(
        members,
        members.flatMap((each) => dependentsOf(running, each)),
      ),
      ...members.map((each) => ({
        text: described(running, each),
        on,
        id: each.id,
        drop: () => removeObject(running, each.id),
      })),
    ]
  }
  return allTables(running).flatMap((table) =>
    table.columns
      .filter((column) => hasType(column, named))
      .map(({ name }) => ({
        text: `column ${name} of ${described(running, table)}`,
        on,
        id: table.id,
        drop: () => dropTyped(running, table, name),
      })),
  )
}

/** The index of a constraint and the sequence of an identity cannot be dropped alone. */
const checkIndependent = (running: Running, named: Named): void => {
  if (named.kind === 'schema' && named.schema === 'public') unmodelled('DROP SCHEMA public')
  if (named.owner === undefined) return
  const table = tableAt(running, named.owner)
  const refuse = (part: string): never =>
    raise(
      '2BP01',
      `cannot drop ${described(running, named)} because ${part} ${described(running, table)} requires it`,
    )
  for (const { name, constraint } of table.uniques)
    if (constraint && name === named.name) refuse(`constraint ${name} on`)
  for (const { name, isIdentity, sequence } of table.columns)
    if (isIdentity && sequence === named.id) refuse(`column ${name} of`)
}

export function* drop(
  running: Running,
  tree: Definitions['DropStmt'],
  isInBlock: boolean,
): Execution<string> {
  const { removeType: type, concurrent, missing_ok: mayLack } = tree
  if (type === 'OBJECT_TRIGGER') return yield* dropTrigger(running, tree)
  const tag = beginDefining(running, `DROP ${kindIn(type)}`)
  if (concurrent) checkOutsideBlock(running, tag, isInBlock)
  const mode = concurrent ? MODE.shareUpdateExclusive : MODE.accessExclusive
  const objects: Named[] = []
  for (const name of tree.objects) {
    const found = yield* findObject(running, type, partsOf(name), mode, mayLack)
    if (found !== undefined) objects.push(found)
  }
  for (const each of objects) checkIndependent(running, each)
  const dependents = outside(
    objects,
    objects.flatMap((each) => dependentsOf(running, each)),
  )
  yield* dropDependents(
    running,
    objects.map((each) => described(running, each)),
    dependents,
    tree.behavior,
  )
  for (const { id, owner = id } of objects) {
    const table = tableAt(running, owner)
    if (concurrent) yield* outwait(running, table, holdsLock(running, table, MODE.accessShare))
    yield* removeObject(running, id)
  }
  return tag
}
