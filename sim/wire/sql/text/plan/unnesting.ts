/** The functions that return a row for each part of an array or of JSON. */

import { raise, unmodelled } from '../errors.ts'
import { unpacked } from '../values/arrays.ts'
import { entriesOf, isScalar, kindOf, partsOf, plainText } from '../values/json.ts'
import { elementOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { converted, labelOf } from './coerce.ts'
import type { Planned } from './scope.ts'
import type { PlannedSet } from './set-functions.ts'

interface Unnesting extends Omit<PlannedSet, 'values'> {
  readonly takes: Type
  parts(value: string): readonly Datum[]
}

const define = (name: string, formFor: (given: Type) => Unnesting | undefined) =>
  [
    name,
    (given: readonly Planned[]): PlannedSet => {
      const [first, second] = given
      const form = first && formFor(first.type)
      const whole = first && form && converted(first, form.takes, 'implicit')
      if (form === undefined || whole === undefined || second !== undefined)
        return unmodelled(`the function ${name}(${given.map(labelOf).join(', ')})`)
      return {
        ...form,
        *values(evaluation) {
          const value = yield* whole.get(evaluation)
          return value === null ? [] : form.parts(value as string)
        },
      }
    },
  ] as const

const elementsOf = (name: string, json: string): readonly string[] => {
  if (kindOf(json) === 'array') return partsOf(json)
  return name.startsWith('jsonb')
    ? raise('22023', `cannot extract elements from ${isScalar(json) ? 'a scalar' : 'an object'}`)
    : raise('22023', `cannot call ${name} on a ${isScalar(json) ? 'scalar' : 'non-array'}`)
}

const keysOf = (name: string, json: string): readonly string[] =>
  kindOf(json) === 'object'
    ? entriesOf(json).map(([key]) => key)
    : raise('22023', `cannot call ${name} on ${isScalar(json) ? 'a scalar' : 'an array'}`)

const ofJson = (takes: Type) => {
  const [elements, texts, keys] = [
    `${takes}_array_elements`,
    `${takes}_array_elements_text`,
    `${takes}_object_keys`,
  ]
  return [
    define(elements, () => ({
      takes,
      type: takes,
      column: 'value',
      parts: (json) => elementsOf(elements, json),
    })),
    define(texts, () => ({
      takes,
      type: 'text',
      column: 'value',
      parts: (json) => elementsOf(texts, json).map(plainText),
    })),
    define(keys, () => ({ takes, type: 'text', parts: (json) => keysOf(keys, json) })),
  ]
}

export const UNNESTING = [
  define('unnest', (takes) => {
    const type = elementOf(takes)
    return type && { takes, type, parts: unpacked }
  }),
  ...ofJson('json'),
  ...ofJson('jsonb'),
]
