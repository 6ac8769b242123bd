/** Fires the triggers of a table for one kind of change (src/backend/commands/trigger.c). Any but a BEFORE trigger for rows ends the run. */

import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { unqualified } from '../define/names.ts'
import { entryOf } from '../storage/catalog.ts'
import type { TableDefinition, Trigger, TriggerEvent } from '../storage/catalog.ts'
import { refuseTable } from '../storage/gaps.ts'
import { functionOf, gapOfTrigger, triggersFor } from '../storage/triggers.ts'
import { quotedName } from '../syntax/keywords.ts'
import type { Evaluation, Planner } from './scope.ts'
import { TriggerProgram } from './trigger-programs.ts'

/** Gets OLD and NEW. Returns NEW as it is to be written, or OLD for a deletion; undefined if the change is skipped. */
export type Fire = (
  evaluation: Evaluation,
  old: Columns | undefined,
  row: Columns | undefined,
) => Execution<Columns | undefined>

/** `moddatetime` is the function of an extension (manual, contrib-spi). */
const sourceOf = (running: Running, trigger: Trigger, event: TriggerEvent): string | undefined => {
  const { functionId, functionName, args, isUncertain, isBefore, isForRows } = trigger
  if (isUncertain === true || !isBefore || !isForRows) return undefined
  if (functionId !== undefined) return functionOf(running, trigger)?.source
  const isOwn = entryOf(running, unqualified('function', functionName).id) !== undefined
  return functionName === 'moddatetime' && !isOwn && event === 'update' && args.length === 1
    ? `BEGIN NEW.${quotedName(args.join())} := now(); RETURN NEW; END`
    : undefined
}

export const planTrigger = (
  planner: Planner,
  table: TableDefinition,
  trigger: Trigger,
  event: TriggerEvent,
): { readonly fire: Fire; readonly isComplete: boolean } => {
  const source = sourceOf(planner.running as Running, trigger, event)
  planner.assumptions.push((running) => sourceOf(running, trigger, event) === source)
  const program = new TriggerProgram(planner, table, trigger, event)
  const when = trigger.when && !trigger.isUncertain ? program.condition(trigger.when) : undefined
  const body = program.body(source)
  return {
    isComplete: program.isComplete,
    *fire(evaluation, old, row) {
      program.begin(evaluation, old, row)
      if (when !== undefined && (yield* when(evaluation)) !== 1) return row ?? old
      const returned = yield* body(evaluation)
      return returned && (row === undefined ? old : returned)
    },
  }
}

const inTurn = (triggers: readonly Fire[]): Fire =>
  function* (evaluation, old, row) {
    let result = row ?? old
    for (const fire of triggers) result &&= yield* fire(evaluation, old, row && result)
    return result
  }

/** `assigned`: the columns of SET. */
export const planTriggers = (
  planner: Planner,
  table: TableDefinition,
  event: TriggerEvent,
  assigned: readonly string[] = [],
): Record<'before' | 'after', Fire | undefined> => {
  for (const gap of table.gaps)
    if (gap.kind === 'rule' && gap.outline?.includes(` on ${event} to `)) refuseTable(table, gap)
  const isGenerated = (name: string): boolean =>
    table.columns.some((each) => each.name === name && each.generatedAs)
  const fired = triggersFor(table, event).filter((trigger) => {
    const { columns, isUncertain, isForRows } = trigger
    const listed = event === 'update' && !isUncertain ? columns : undefined
    const fires = listed?.some((name) => assigned.includes(name)) ?? true
    if (fires ? !isForRows : listed?.some(isGenerated)) refuseTable(table, gapOfTrigger(trigger))
    return fires
  })
  const [before, after] = [true, false].map((isBefore) => {
    const own = fired.filter((trigger) => trigger.isBefore === isBefore)
    return own.length === 0
      ? undefined
      : inTurn(own.map((trigger) => planTrigger(planner, table, trigger, event).fire))
  })
  return { before, after }
}
