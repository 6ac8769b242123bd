/** Keeps triggers true to the statements about them and their functions that the server has not executed. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { allTables, change, remove } from '../define/entries.ts'
import { changeTriggers } from '../define/triggers.ts'
import { allNamed, tableNamed } from '../storage/catalog.ts'
import type { TableDefinition, Trigger, TriggerEvent } from '../storage/catalog.ts'
import { triggerFunctionNamed } from '../storage/triggers.ts'
import type { TriggerFunction } from '../storage/triggers.ts'
import { TRIGGER_EVENTS } from '../syntax/triggers.ts'
import { HOLE, nameOf, textOf } from './outline.ts'

const mayName = (item: string, name: string): boolean =>
  item.includes(HOLE) || nameOf(item).relname === name

function* doubt(
  running: Running,
  tables: readonly TableDefinition[],
  isMeant: (trigger: Trigger) => boolean,
): Execution<void> {
  const doubted = {
    isUncertain: true,
    isDisabled: false,
    file: running.backend.loading?.file,
  } as const
  for (const table of tables.filter(({ triggers }) => triggers?.some(isMeant)))
    yield* changeTriggers(running, table, (all) =>
      all.map((each) => (isMeant(each) ? { ...each, ...doubted } : each)),
    )
}

/** CREATE, ALTER or DROP of a trigger that may or may not have happened. */
export function* doubtTrigger(
  running: Running,
  outline: string,
  item: string,
  owner: string,
): Execution<void> {
  const table = tableNamed(running, nameOf(owner))
  yield* doubt(running, [table], ({ name }) => mayName(item, name))
  const [, called] = / execute (?:function|procedure) (\S+)/.exec(outline) ?? []
  if (called === undefined) return
  const events = Object.keys(TRIGGER_EVENTS) as TriggerEvent[]
  const trigger: Trigger = {
    name: textOf(item),
    events: events.filter((event) => outline.includes(` ${event} `) || outline.includes(HOLE)),
    isBefore: true,
    isForRows: outline.includes(' each row '),
    functionName: nameOf(called).relname,
    functionId: triggerFunctionNamed(running, nameOf(called))?.id,
    args: [],
    isUncertain: true,
    file: running.backend.loading?.file,
  }
  yield* changeTriggers(running, table, (all) => [...all, trigger])
}

/** A function may have been replaced, changed or dropped. That holds for later triggers too, until it is created again. */
export function* doubtFunction(running: Running, item: string): Execution<void> {
  yield* doubt(running, allTables(running), ({ functionName }) => mayName(item, functionName))
  for (const named of allNamed(running))
    if ('source' in named && mayName(item, named.name))
      yield* change<TriggerFunction>(running, named.id, () => ({ isUncertain: true }))
}

/** DROP FUNCTION, with the triggers that call it. */
export function* dropFunction(running: Running, item: string): Execution<void> {
  const id = triggerFunctionNamed(running, nameOf(item))?.id
  const calls = ({ functionId, functionName }: Trigger): boolean =>
    functionId === id && functionName === nameOf(item).relname
  for (const table of allTables(running).filter(({ triggers }) => triggers?.some(calls)))
    yield* changeTriggers(running, table, (all) => all.filter((each) => !calls(each)))
  if (id !== undefined) yield* remove(running, id)
}
