/** Creates, changes and drops triggers and their functions. Whether one can be executed is decided when a statement fires it. */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise, unknownToModel } from '../errors.ts'
import { awaitEntry, entryOf, lookUp, putEntry } from '../storage/catalog.ts'
import type { Named, TableDefinition, Trigger, TriggerEvent } from '../storage/catalog.ts'
import { hasUnknownShape } from '../storage/gaps.ts'
import { functionEntryName, triggerFunctionNamed } from '../storage/triggers.ts'
import type { TriggerFunction } from '../storage/triggers.ts'
import type { Alteration, CreateTrigger, Definitions } from '../syntax/definition-tree.ts'
import { BEFORE, TRIGGER_EVENTS } from '../syntax/triggers.ts'
import { inOrder } from './constraints.ts'
import { beginDefining, change, create, lockedTable, withChanged, without } from './entries.ts'
import { columnOf, inSchema, nameFrom, namesOf, newName, partsOf, reportMissing } from './names.ts'
import { givenIn } from './sequences.ts'

export const changeTriggers = (
  running: Running,
  { id }: Named,
  edit: (triggers: readonly Trigger[]) => readonly Trigger[],
): Execution<void> =>
  change(running, id, ({ triggers = [] }) => ({ triggers: inOrder(edit(triggers)) }))

export function* createFunction(
  running: Running,
  { replace, funcname, options }: Definitions['CreateFunctionStmt'],
): Execution<string> {
  const tag = beginDefining(running, 'CREATE FUNCTION')
  const { schemaname, relname: name } = nameFrom(namesOf(funcname))
  const [source = raise('42P13', 'no function body specified')] = namesOf(
    givenIn(options).get('as')?.List?.items,
  )
  const relname = functionEntryName(name)
  // Hosted databases have schemas that no migration creates.
  const named =
    schemaname !== undefined && running.backend.loading
      ? inSchema('function', schemaname, relname)
      : newName(running, 'function', { schemaname, relname })
  const entry: TriggerFunction = { ...named, name, source }
  const before = entryOf(running, entry.id)
  if (before === undefined) yield* create(running, entry)
  else {
    if (!replace && running.backend.loading?.file === undefined)
      raise('42723', `function "${name}" already exists with same argument types`)
    yield* awaitEntry(running, entry.id)
    if (entryOf(running, entry.id) !== before) raise('XX000', 'tuple concurrently updated')
    putEntry(running, entry.id, entry, false)
  }
  return tag
}

/** A real server has executed the files of migrations, and a statement that the loader has skipped may have changed the triggers. */
const isTrusted = ({ backend }: Running, table: TableDefinition): boolean =>
  backend.loading?.file !== undefined || hasUnknownShape(table)

const findTrigger = ({ triggers }: TableDefinition, name: string): Trigger | undefined =>
  triggers?.find((each) => each.name === name)

const checkFree = (running: Running, table: TableDefinition, name: string): void => {
  const other = findTrigger(table, name)
  if (other && !other.isUncertain && !isTrusted(running, table))
    raise('42710', `trigger "${name}" for relation "${table.name}" already exists`)
}

const checkExists = (running: Running, table: TableDefinition, name: string, mayLack?: true) => {
  if (findTrigger(table, name) || isTrusted(running, table)) return
  const owner = mayLack ? 'relation' : 'table'
  reportMissing(running, mayLack, '42704', `trigger "${name}" for ${owner} "${table.name}"`)
}

export function* createTrigger(running: Running, tree: CreateTrigger): Execution<string> {
  const tag = beginDefining(running, 'CREATE TRIGGER')
  const table = yield* lockedTable(running, tree.relation, MODE.shareRowExclusive)
  const called = nameFrom(namesOf(tree.funcname))
  const found = triggerFunctionNamed(running, called)
  const trigger: Trigger = {
    name: tree.trigname,
    events: Object.entries(TRIGGER_EVENTS).flatMap(([event, bit]) =>
      tree.events & bit ? (event as TriggerEvent) : [],
    ),
    columns: tree.columns && namesOf(tree.columns),
    isBefore: tree.timing === BEFORE,
    isForRows: tree.row === true,
    when: tree.whenClause,
    functionName: called.relname,
    functionId: found?.id,
    ...(found?.isUncertain && { isUncertain: true }),
    args: namesOf(tree.args),
    file: running.backend.loading?.file,
  }
  if (!trigger.functionId && !running.backend.loading && called.relname !== 'moddatetime')
    unknownToModel(`the function ${called.relname}()`)
  if (!tree.replace) checkFree(running, table, trigger.name)
  if (!hasUnknownShape(table)) for (const name of trigger.columns ?? []) columnOf(table, name)
  yield* changeTriggers(running, table, (all) => [...without(all, trigger.name), trigger])
  return tag
}

export function* dropTrigger(
  running: Running,
  { objects, missing_ok: mayLack }: Definitions['DropStmt'],
): Execution<string> {
  const tag = beginDefining(running, 'DROP TRIGGER')
  const parts = objects.flatMap(partsOf)
  const [owner, name] = [nameFrom(parts.slice(0, -1)), parts.at(-1) as string]
  if (mayLack && lookUp(running, owner) === undefined) {
    reportMissing(running, mayLack, '42P01', `relation "${owner.relname}"`)
    return tag
  }
  checkExists(running, yield* lockedTable(running, owner, MODE.accessShare), name, mayLack)
  if (!findTrigger(lookUp(running, owner) as TableDefinition, name)) return tag
  const table = yield* lockedTable(running, owner, MODE.accessExclusive)
  yield* changeTriggers(running, table, (all) => without(all, name))
  return tag
}

export function* renameTrigger(
  running: Running,
  table: TableDefinition,
  former: string,
  name: string,
): Execution<void> {
  checkExists(running, table, former)
  checkFree(running, table, name)
  yield* changeTriggers(running, table, (all) => withChanged(all, former, { name }))
}

/** ENABLE and DISABLE. No session has the role of a replica. */
export function* switchTriggers(
  running: Running,
  table: TableDefinition,
  said: Alteration,
): Execution<void> {
  const isDisabled = /Disable|Replica/.test(said.subtype)
  if ('name' in said) checkExists(running, table, said.name)
  yield* changeTriggers(running, table, (all) =>
    all.map((each) => ('name' in said && said.name !== each.name ? each : { ...each, isDisabled })),
  )
}
