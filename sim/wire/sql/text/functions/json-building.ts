/** The functions that make JSON from other values (manual, functions-json). */

import { raise } from '../errors.ts'
import { unpacked } from '../values/arrays.ts'
import { NUMBERS } from '../values/casts.ts'
import type { Context } from '../values/context.ts'
import { asJsonb, jsonArray, plainText } from '../values/json.ts'
import { orText, stable, takingNull } from '../values/overloads.ts'
import type { Functions, Generic, Overload } from '../values/overloads.ts'
import { elementOf, fieldsOf, isTime, textOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'

export const isContainer = (type: Type): boolean =>
  (elementOf(type) ?? fieldsOf(type)) !== undefined

export const jsonOf = (type: Type, value: Datum, context: Context): string => {
  if (value === null) return 'null'
  if (type === 'bool') return String(value === 1)
  const element = elementOf(type)
  if (element !== undefined)
    return `[${unpacked(value)
      .map((each) => jsonOf(element, each, context))
      .join()}]`
  const fields = fieldsOf(type)
  if (fields !== undefined) {
    const values = unpacked(value)
    const entries = fields.map(
      (field, at) =>
        `${JSON.stringify(field.name)}:${jsonOf(field.type, values[at] ?? null, context)}`,
    )
    return `{${entries.join()}}`
  }
  const text = textOf(type, value, context)
  if (type === 'json' || type === 'jsonb' || NUMBERS.includes(type)) return text
  return JSON.stringify(isTime(type) ? text.replace(' ', 'T').replace(/[+-]\d\d$/, '$&:00') : text)
}

const objectFrom = (gives: Type, types: readonly Type[], parts: readonly string[]): string => {
  if (parts.length % 2 !== 0) raise('22023', 'argument list must have even number of elements')
  const entries = types.flatMap((type, at) => {
    if (at % 2 !== 0) return []
    const key = plainText(parts[at] as string)
    if (key === null && gives === 'json') raise('22004', 'null value not allowed for object key')
    if (key === null) raise('22023', `argument ${at + 1}: key must not be null`)
    if (type.startsWith('json') || isContainer(type))
      raise('22023', 'key value must be scalar, not array, composite, or json')
    return `${JSON.stringify(key)} : ${parts[at + 1] as string}`
  })
  return `{${entries.join(', ')}}`
}

const builders = (gives: 'json' | 'jsonb'): Functions => {
  const building = (given: readonly Type[], join: (parts: readonly string[]) => string): Overload =>
    stable(given.map(orText), gives, (context, ...values: Datum[]) => {
      const json = join(values.map((value, at) => jsonOf(given[at] as Type, value, context)))
      return gives === 'json' ? json : asJsonb(json)
    })
  const ofOne: Generic = (type = 'unknown') =>
    type === 'unknown'
      ? raise('42804', 'could not determine polymorphic type because input has type unknown')
      : building([type], String)
  return {
    [`to_${gives}`]: [ofOne],
    [`${gives}_build_array`]: [(...given) => takingNull(building(given, jsonArray))],
    [`${gives}_build_object`]: [
      (...given) => takingNull(building(given, (parts) => objectFrom(gives, given, parts))),
    ],
  }
}

const inJson = (type: Type): Overload =>
  stable([type], 'json', (context, value: Datum) => jsonOf(type, value, context))

const ofRow: Generic = (type = 'unknown') => fieldsOf(type) && inJson(type)

const ofArray: Generic = (type = 'unknown') => elementOf(type) && inJson(type)

export const JSON_BUILDERS: Functions = {
  ...builders('json'),
  ...builders('jsonb'),
  row_to_json: [ofRow],
  array_to_json: [ofArray],
}
