/** Finds the object of a DROP or COMMENT. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { hasSchema, lockTable, lookUp, namedAs, nameText } from '../storage/catalog.ts'
import type { Named, TableName } from '../storage/catalog.ts'
import { enumNamed } from '../storage/named-types.ts'
import type { ObjectType } from '../syntax/definition-tree.ts'
import { kindIn, locked, tableAt } from './entries.ts'
import { inSchema, nameFrom, reportMissing, unqualified } from './names.ts'

const RELATIONS = {
  OBJECT_TABLE: ['r', 'a table'],
  OBJECT_INDEX: ['i', 'an index'],
  OBJECT_SEQUENCE: ['S', 'a sequence'],
} as const

const MISSING: Readonly<Record<ObjectType, string>> = {
  OBJECT_TABLE: '42P01',
  OBJECT_SEQUENCE: '42P01',
  OBJECT_INDEX: '42704',
  OBJECT_TYPE: '42704',
  OBJECT_EXTENSION: '42704',
  OBJECT_SCHEMA: '3F000',
}

function* find(
  running: Running,
  type: ObjectType,
  name: TableName,
  mode: number,
): Execution<Named | undefined> {
  const { relname } = name
  if (type === 'OBJECT_SCHEMA')
    return hasSchema(running, relname) ? inSchema('schema', relname, '') : undefined
  if (type === 'OBJECT_EXTENSION') return namedAs(running, unqualified('extension', relname).id)
  if (type === 'OBJECT_TYPE')
    return enumNamed(running, name) ?? namedAs(running, unqualified('other type', relname).id)
  const [kind, label] = RELATIONS[type]
  const found = lookUp(running, name)
  if (found !== undefined && found.kind !== kind) raise('42809', `"${relname}" is not ${label}`)
  if (found?.kind === 'i') yield* lockTable(running, tableAt(running, found.owner as string), mode)
  return yield* locked(running, name, mode)
}

/** Locks it in this mode, and the table of an index. Undefined if it may be missing, and is. */
export function* findObject(
  running: Running,
  type: ObjectType,
  parts: readonly string[],
  mode: number,
  mayLack?: boolean,
): Execution<Named | undefined> {
  const name = nameFrom(parts)
  const found = yield* find(running, type, name, mode)
  if (found !== undefined) return found
  const { schemaname = 'public', relname } = name
  if (hasSchema(running, schemaname))
    reportMissing(
      running,
      mayLack,
      MISSING[type],
      `${kindIn(type).toLowerCase()} "${type === 'OBJECT_TYPE' ? nameText(name) : relname}"`,
    )
  else reportMissing(running, mayLack, '3F000', `schema "${schemaname}"`)
  return undefined
}
