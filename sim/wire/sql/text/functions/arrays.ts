/** The operators and functions of arrays and enums (manual, functions-array, functions-enum). */

import type { Value } from '../../../../services/sql/values.ts'
import { mapElements, packed, unpacked } from '../values/arrays.ts'
import { compatibleType } from '../values/casts.ts'
import { predicate, pure, stable, takingNull } from '../values/overloads.ts'
import type { Functions, Generic, Overload } from '../values/overloads.ts'
import { arrayOf, elementOf, enumOf, hashKeyOf, isEnum, textOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { split } from './texts.ts'

/** A function whose first argument is any array. */
const ofArray =
  (make: (array: Type, element: Type) => Overload): Generic =>
  (array = 'unknown') => {
    const element = elementOf(array)
    return element && make(array, element)
  }

type Role = 'array' | 'element'

/** NULL equals NULL here. */
type Equality = (one: Datum, other: Datum) => boolean

const equalityOf =
  (type: Type): Equality =>
  (one, other) =>
    one === null || other === null ? one === other : hashKeyOf(type, one) === hashKeyOf(type, other)

/** A function of arrays and elements, which are converted to one type. Any of them may be NULL. */
const compatible =
  (
    roles: readonly Role[],
    gives: 'array' | Type,
    compute: (equal: Equality, ...values: Datum[]) => Datum,
  ): Generic =>
  (...given) => {
    const element = compatibleType(given.map((type) => elementOf(type) ?? type))
    if (element === undefined) return undefined
    const [array, equal] = [arrayOf(element), equalityOf(element)]
    const takes = roles.map((role) => (role === 'array' ? array : element))
    return takingNull(
      pure(takes, gives === 'array' ? array : gives, (...values) => compute(equal, ...values)),
    )
  }

const elementsOf = (array: Datum): readonly Datum[] => (array === null ? [] : unpacked(array))

const append = compatible(['array', 'element'], 'array', (_, array, last) =>
  packed([...elementsOf(array), last]),
)
const prepend = compatible(['element', 'array'], 'array', (_, first, array) =>
  packed([first, ...elementsOf(array)]),
)
const join = compatible(
  ['array', 'array'],
  'array',
  (_, one, other) => (one ?? other) && packed([one, other].flatMap(elementsOf)),
)

/** `'a' || 1` is a text. */
const withAnArray =
  (form: Generic): Generic =>
  (...given) =>
    given.some(elementOf) ? form(...given) : undefined

/** An operator for two arrays of the same type. `isIn` finds no NULL. */
const ofSets =
  (
    holds: (
      left: Value,
      right: Value,
      isIn: (array: Value) => (element: Datum) => boolean,
    ) => boolean,
  ): Generic =>
  (...given) => {
    const [array = 'unknown', another] = new Set(given.filter((type) => type !== 'unknown'))
    const element = elementOf(array)
    if (element === undefined || another !== undefined) return undefined
    const isIn = (others: Value) => {
      const keys = new Set(mapElements(others, (each) => hashKeyOf(element, each)))
      return (each: Datum) => each !== null && keys.has(hashKeyOf(element, each))
    }
    return predicate([array, array], (left, right) => holds(left, right, isIn))
  }

/** An empty array has no dimension. */
const ofDimension = (fromLength: (length: number) => number): Generic =>
  ofArray((type) =>
    pure([type, 'int4'], 'int4', (array: Value, dimension: number) => {
      const { length } = unpacked(array)
      return dimension === 1 && length > 0 ? fromLength(length) : null
    }),
  )

const toText = ofArray((type, element) =>
  stable([type, 'text'], 'text', (context, array: Value, separator: string) =>
    mapElements(array, (each) => textOf(element, each, context))
      .filter((text) => text !== null)
      .join(separator),
  ),
)

const fromText = (text: string | null, separator: string | null): Datum => {
  if (text === null) return null
  return packed(separator === null || text === '' ? Array.from(text) : split(text, separator))
}

const allLabels: Generic = (type = 'unknown') =>
  isEnum(type)
    ? takingNull(pure([type], arrayOf(type), () => packed(enumOf(type).labels)))
    : undefined

export const ARRAY_FUNCTIONS: Functions = {
  '||': [join, append, prepend].map(withAnArray),
  '@>': [ofSets((left, right, isIn) => unpacked(right).every(isIn(left)))],
  '<@': [ofSets((left, right, isIn) => unpacked(left).every(isIn(right)))],
  '&&': [ofSets((left, right, isIn) => unpacked(left).some(isIn(right)))],
  array_append: [append],
  array_prepend: [prepend],
  array_cat: [join],
  array_remove: [
    compatible(
      ['array', 'element'],
      'array',
      (equal, array, removed) =>
        array && packed(unpacked(array).filter((each) => !equal(each, removed))),
    ),
  ],
  array_replace: [
    compatible(
      ['array', 'element', 'element'],
      'array',
      (equal, array, from, to) =>
        array && packed(unpacked(array).map((each) => (equal(each, from) ? to : each))),
    ),
  ],
  array_position: [
    compatible(
      ['array', 'element'],
      'int4',
      (equal, array, sought) =>
        elementsOf(array).findIndex((each) => equal(each, sought)) + 1 || null,
    ),
  ],
  array_length: [ofDimension((length) => length)],
  array_upper: [ofDimension((length) => length)],
  array_lower: [ofDimension(() => 1)],
  cardinality: [ofArray((type) => pure([type], 'int4', (array) => unpacked(array).length))],
  array_to_string: [toText],
  string_to_array: [takingNull(pure(['text', 'text'], 'text[]', fromText))],
  enum_range: [allLabels],
}
