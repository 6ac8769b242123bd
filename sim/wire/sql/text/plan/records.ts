/** `jsonb_each` and `jsonb_to_recordset(…) AS r (id int)`, which make rows from JSON objects (manual, functions-json; jsonfuncs.c). */

import { raise, unmodelled } from '../errors.ts'
import { contextOf } from '../value-context.ts'
import type { SizedType } from '../values/casts.ts'
import type { Context } from '../values/context.ts'
import { entriesOf, kindOf, partsOf, plainText } from '../values/json.ts'
import { sizing } from '../values/sizes.ts'
import { elementOf, valueIn } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { converted, labelOf } from './coerce.ts'
import type { Planned } from './scope.ts'
import type { PlannedRows } from './set-functions.ts'

interface DefinedColumn extends SizedType {
  readonly name: string
}

const valueFor = (column: DefinedColumn, json: string | undefined, context: Context): Datum => {
  if (json === undefined || kindOf(json) === 'null') return null
  const { type } = column
  if (elementOf(type) !== undefined) unmodelled('an array as a column of a record from JSON')
  const value = valueIn(type, type.startsWith('json') ? json : (plainText(json) as string), context)
  return sizing(column, 'assignment')?.(value) ?? value
}

const objectsIn = (name: string, json: string): readonly string[] => {
  const objects = name.endsWith('set') ? kindOf(json) === 'array' && partsOf(json) : [json]
  if (objects && objects.every((each) => kindOf(each) === 'object')) return objects
  return unmodelled(`${name}() of other values than objects`)
}

const onlyArgument = (name: string, given: readonly Planned[], takes: Type): Planned =>
  (given.length === 1 ? converted(given[0] as Planned, takes, 'implicit') : undefined) ??
  unmodelled(`the function ${name}(${given.map(labelOf).join(', ')})`)

/** Undefined for other functions. */
export const entriesFrom = (
  name: string,
  given: () => readonly Planned[],
): PlannedRows | undefined => {
  const [, takes, asText] = /^(jsonb?)_each(_text)?$/.exec(name) ?? []
  if (takes === undefined) return undefined
  const whole = onlyArgument(name, given(), takes as Type)
  return {
    columns: [
      { name: 'key', type: 'text' },
      { name: 'value', type: asText ? 'text' : whole.type },
    ],
    *rows(evaluation) {
      const json = yield* whole.get(evaluation)
      const entries = json === null ? [] : objectsIn(name, json as string).flatMap(entriesOf)
      return entries.map(([key, value]) => [key, asText ? plainText(value) : value])
    },
  }
}

/** Undefined for other functions. */
export const recordsFrom = (
  name: string,
  given: readonly Planned[],
  columns: readonly DefinedColumn[],
): PlannedRows | undefined => {
  const takes = /^(jsonb?)_to_record(?:set)?$/.exec(name)?.[1] as 'json' | 'jsonb' | undefined
  if (takes === undefined) return undefined
  const whole = onlyArgument(name, given, takes)
  const twice = columns.find(
    (column, at) => columns.findIndex((each) => each.name === column.name) < at,
  )
  if (twice) raise('42701', `column name "${twice.name}" specified more than once`)
  return {
    columns,
    *rows(evaluation) {
      const json = yield* whole.get(evaluation)
      if (json === null) return name.endsWith('set') ? [] : [columns.map(() => null)]
      const context = contextOf(evaluation.running)
      return objectsIn(name, json as string).map((object) => {
        const entries = new Map(entriesOf(object))
        return columns.map((column) => valueFor(column, entries.get(column.name), context))
      })
    },
  }
}
