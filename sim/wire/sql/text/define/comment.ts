/** COMMENT locks its object. The text is not kept, because no modelled function reads it. */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { lookUp, noRelation } from '../storage/catalog.ts'
import { constraintsOf } from '../storage/constraints.ts'
import type { Definitions } from '../syntax/definition-tree.ts'
import { beginDefining, lockedTable } from './entries.ts'
import { columnOf, nameFrom, partsOf } from './names.ts'
import { findObject } from './objects.ts'

export function* comment(
  running: Running,
  { objtype, object }: Definitions['CommentStmt'],
): Execution<string> {
  const tag = beginDefining(running, 'COMMENT')
  const parts = partsOf(object)
  const [owner, name] = [nameFrom(parts.slice(0, -1)), parts.at(-1) as string]
  const mode = MODE.shareUpdateExclusive
  if (/_(?:INDEX|SEQUENCE)$/.test(objtype) && !lookUp(running, nameFrom(parts)))
    noRelation(nameFrom(parts))
  if (objtype === 'OBJECT_TABLE') yield* lockedTable(running, nameFrom(parts), mode)
  else if (objtype === 'OBJECT_COLUMN') columnOf(yield* lockedTable(running, owner, mode), name)
  else if (objtype === 'OBJECT_TABCONSTRAINT') {
    const table = yield* lockedTable(running, owner, MODE.accessShare)
    if (!constraintsOf(table).some((each) => each.name === name))
      raise('42704', `constraint "${name}" for table "${table.name}" does not exist`)
  } else yield* findObject(running, objtype, parts, MODE.accessShare)
  return tag
}
