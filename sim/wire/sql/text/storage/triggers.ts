/** Finds the functions of triggers, which are entries of the catalog. */

import type { Running } from '../backend.ts'
import { lookUp, namedAs } from './catalog.ts'
import type { Named, TableDefinition, TableName, Trigger, TriggerEvent } from './catalog.ts'
import type { Gap } from './gaps.ts'

export interface TriggerFunction extends Named {
  /** In PL/pgSQL. */
  readonly source: string
  /** A statement that was not executed may have changed it. */
  readonly isUncertain?: true
}

/** The name of its entry, which no table is found by. */
export const functionEntryName = (name: string): string => `trigger function ${name}`

export const triggerFunctionNamed = (running: Running, name: TableName) =>
  lookUp(running, { ...name, relname: functionEntryName(name.relname) }) as
    | TriggerFunction
    | undefined

export const functionOf = (running: Running, { functionId }: Trigger) =>
  functionId === undefined
    ? undefined
    : (namedAs(running, functionId) as TriggerFunction | undefined)

/** The triggers that an event can fire. */
export const triggersFor = (
  { triggers = [] }: TableDefinition,
  event: string,
): readonly Trigger[] =>
  triggers.filter(({ events, isDisabled }) => !isDisabled && events.includes(event as TriggerEvent))

export const gapOfTrigger = ({ name, file }: Trigger): Gap => ({
  what: `the trigger "${name}"`,
  file,
})
