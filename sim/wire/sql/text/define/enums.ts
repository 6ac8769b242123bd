/** CREATE TYPE and ALTER TYPE for enums (src/backend/catalog/pg_enum.c). */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { awaitEntry, entryOf, idOf, namedAs, nameText } from '../storage/catalog.ts'
import { allEnums, entryNameOf, enumNamed, nameFrom } from '../storage/named-types.ts'
import type { EnumDefinition } from '../storage/named-types.ts'
import { oidFor, shownName } from '../storage/oids.ts'
import type { Definitions, MoveType, RenameType } from '../syntax/definition-tree.ts'
import { truncated } from '../syntax/tokens.ts'
import type { Word } from '../syntax/tree.ts'
import { beginDefining, change, create, remove } from './entries.ts'
import { relabel, retype } from './enum-users.ts'
import { checkSchema, namesOf, newName, reportTaken } from './names.ts'

/** The fields that name a new type. Each table is a type, too. */
const freeTypeName = (running: Running, schema: string, name: string) => {
  const id = idOf(schema, entryNameOf(name))
  if (entryOf(running, id) !== undefined || namedAs(running, idOf(schema, name))?.kind === 'r')
    raise('42710', `type "${name}" already exists`)
  return { id, schema, name, shownAs: shownName(running, { schema, name }) }
}

const checkedLabel = (label: string): string =>
  truncated(label) === label ? label : raise('42602', `invalid enum label "${label}"`)

/** A renamed enum keeps the OID of its first name. */
const freeOid = (running: Running, oid: number): number =>
  allEnums(running).some((each) => each.oid === oid) ? freeOid(running, oid + 2) : oid

export function* createEnum(
  running: Running,
  { typeName, vals }: Definitions['CreateEnumStmt'],
): Execution<string> {
  const tag = beginDefining(running, 'CREATE TYPE')
  const { schema, name } = newName(running, 'e', nameFrom(typeName))
  const names = freeTypeName(running, schema, name)
  const labels = namesOf(vals).map(checkedLabel)
  if (new Set(labels).size < labels.length) {
    const constraint = 'pg_enum_typid_label_index'
    raise('23505', `duplicate key value violates unique constraint "${constraint}"`, { constraint })
  }
  const oid = freeOid(running, oidFor(names.id))
  const type: EnumDefinition = {
    kind: 'e',
    ...names,
    oid,
    labels,
    positions: labels.map((_, at) => at + 1),
  }
  yield* create(running, type)
  return tag
}

/** Waits for a transaction that has changed it. */
function* newestEnum(running: Running, words: readonly Word[]): Execution<EnumDefinition> {
  const name = nameFrom(words)
  const find = () =>
    enumNamed(running, name) ?? raise('42704', `type "${nameText(name)}" does not exist`)
  yield* awaitEntry(running, find().id)
  return find()
}

const indexIn = ({ labels }: EnumDefinition, label: string): number =>
  labels.includes(label)
    ? labels.indexOf(label)
    : raise('22023', `"${label}" is not an existing enum label`)

const withAdded = (
  type: EnumDefinition,
  { newVal, newValNeighbor, newValIsAfter }: Definitions['AlterEnumStmt'],
): EnumDefinition => {
  const { labels, positions } = type
  const at =
    newValNeighbor === undefined
      ? labels.length
      : indexIn(type, newValNeighbor) + (newValIsAfter ? 1 : 0)
  const before = positions[at - 1] ?? (positions[0] ?? 2) - 2
  const after = positions[at] ?? before + 2
  return {
    ...type,
    labels: labels.toSpliced(at, 0, newVal),
    positions: positions.toSpliced(at, 0, (before + after) / 2),
  }
}

export function* alterEnum(
  running: Running,
  tree: Definitions['AlterEnumStmt'],
): Execution<string> {
  const { typeName, oldVal, newVal, skipIfNewValExists } = tree
  const tag = beginDefining(running, 'ALTER TYPE')
  const type = yield* newestEnum(running, typeName)
  const labels = oldVal === undefined ? undefined : type.labels.with(indexIn(type, oldVal), newVal)
  if (type.labels.includes(checkedLabel(newVal))) {
    reportTaken(running, skipIfNewValExists, '42710', `enum label "${newVal}"`)
    return tag
  }
  const changed = labels === undefined ? withAdded(type, tree) : { ...type, labels }
  yield* change<EnumDefinition>(running, type.id, () => changed)
  if (oldVal !== undefined) yield* relabel(running, type, oldVal, newVal)
  yield* retype(running, type, changed)
  return tag
}

/** RENAME TO and SET SCHEMA. */
export function* moveEnum(running: Running, tree: RenameType | MoveType): Execution<string> {
  const tag = beginDefining(running, 'ALTER TYPE')
  const type = yield* newestEnum(running, tree.object.List.items)
  if ('newschema' in tree && checkSchema(running, tree.newschema) === type.schema) return tag
  const [schema, name] =
    'newschema' in tree ? [tree.newschema, type.name] : [type.schema, tree.newname]
  const moved = { ...type, ...freeTypeName(running, schema, name) }
  yield* create(running, moved)
  yield* retype(running, type, moved)
  yield* remove(running, type.id)
  return tag
}
