/** The operators and functions of ranges (manual, functions-range). */

import type { Value } from '../../../../services/sql/values.ts'
import { raise } from '../errors.ts'
import { lastOptional, predicate, pure, takingNull } from '../values/overloads.ts'
import type { Functions, Generic, Overload } from '../values/overloads.ts'
import {
  boundsOf,
  compareBounds,
  EMPTY,
  includesLower,
  includesUpper,
  RANGE_TYPES,
  rangeBetween,
  rangeFrom,
} from '../values/ranges.ts'
import type { Bound, Bounds, RangeType } from '../values/ranges.ts'
import { elementsOfRange, isRange } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'

type Order = (left: Bound, right: Bound) => number

const orderIn = (type: RangeType): Order => {
  const elements = elementsOfRange(type)
  return (left, right) => compareBounds(elements, left, right)
}

const constructors = (type: RangeType): readonly Overload[] => {
  const [[, element], elements] = [RANGE_TYPES[type], elementsOfRange(type)]
  const make = (lower: Datum, upper: Datum, brackets: string | null = '[)'): string => {
    if (brackets === null)
      return raise('22000', 'range constructor flags argument must not be null')
    if (!/^[[(][)\]]$/.test(brackets)) raise('42601', 'invalid range bound flags')
    return rangeFrom(elements, lower, upper, brackets)
  }
  return lastOptional(takingNull(pure([element, element, 'text'], type, make)))
}

/** For two ranges of one type. */
const ofTwo =
  (make: (type: RangeType) => Overload): Generic =>
  (...given) => {
    const type = given.find(isRange)
    return type && make(type)
  }

/** `ifEmpty`: the result if one of them is empty. */
const relation = (
  holds: (order: Order, left: Bounds, right: Bounds) => boolean,
  ifEmpty: (left: Value, right: Value) => boolean = () => false,
): Generic =>
  ofTwo((type) => {
    const order = orderIn(type)
    return predicate([type, type], (left: Value, right: Value) => {
      const [one, other] = [boundsOf(left), boundsOf(right)]
      return one && other ? holds(order, one, other) : ifEmpty(left, right)
    })
  })

const overlap = (order: Order, one: Bounds, other: Bounds): boolean =>
  order(one[0], other[1]) < 0 && order(other[0], one[1]) < 0

const contains = (order: Order, outer: Bounds, inner: Bounds): boolean =>
  order(outer[0], inner[0]) <= 0 && order(inner[1], outer[1]) <= 0

/** The element is not converted: a `tstzrange` contains no `date`. `at` is the position of the range. */
const containsElement =
  (at: 0 | 1): Generic =>
  (...given) => {
    const type = given[at] ?? 'unknown'
    if (!isRange(type) || given[1 - at] !== RANGE_TYPES[type][1]) return undefined
    const order = orderIn(type)
    return predicate(given, (...values: Value[]) => {
      const [bounds, value] = [boundsOf(values[at] as Value), values[1 - at] as Value]
      return (
        bounds !== undefined &&
        contains(order, bounds, [
          [value, -1],
          [value, 1],
        ])
      )
    })
  }

/** `ifEmpty`: the result if one of them is empty. */
const combination = (
  combine: (order: Order, left: Bounds, right: Bounds) => Bounds,
  ifEmpty: (left: Value, right: Value) => Value,
): Generic =>
  ofTwo((type) => {
    const [order, elements] = [orderIn(type), elementsOfRange(type)]
    return pure([type, type], type, (left: Value, right: Value) => {
      const [one, other] = [boundsOf(left), boundsOf(right)]
      return one && other
        ? rangeBetween(elements, ...combine(order, one, other))
        : ifEmpty(left, right)
    })
  })

const intersection = (order: Order, one: Bounds, other: Bounds): Bounds => [
  order(one[0], other[0]) >= 0 ? one[0] : other[0],
  order(one[1], other[1]) <= 0 ? one[1] : other[1],
]

const union = (order: Order, one: Bounds, other: Bounds): Bounds => {
  if (order(one[1], other[0]) < 0 || order(other[1], one[0]) < 0)
    raise('22000', 'result of range union would not be contiguous')
  return [
    order(one[0], other[0]) < 0 ? one[0] : other[0],
    order(one[1], other[1]) > 0 ? one[1] : other[1],
  ]
}

const difference = (order: Order, one: Bounds, other: Bounds): Bounds => {
  if (!overlap(order, one, other)) return one
  if (order(one[0], other[0]) >= 0) return [other[1], one[1]]
  return order(one[1], other[1]) <= 0
    ? [one[0], other[0]]
    : raise('22000', 'result of range difference would not be contiguous')
}

const ofOne =
  (gives: (type: RangeType) => Type, read: (bounds: Bounds | undefined) => Datum): Generic =>
  (type = 'unknown') =>
    isRange(type) ? pure([type], gives(type), (range: Value) => read(boundsOf(range))) : undefined

const end = (at: 0 | 1): Generic =>
  ofOne(
    (type) => RANGE_TYPES[type][1],
    (bounds) => bounds?.[at][0] ?? null,
  )

const property = (holds: (bounds: Bounds) => boolean, ofEmpty = false): Generic =>
  ofOne(
    () => 'bool',
    (bounds) => Number(bounds ? holds(bounds) : ofEmpty),
  )

export const RANGE_FUNCTIONS: Functions = {
  ...Object.fromEntries(
    (Object.keys(RANGE_TYPES) as RangeType[]).map((type) => [type, constructors(type)]),
  ),
  '&&': [relation(overlap)],
  '@>': [relation(contains, (_, inner) => inner === EMPTY), containsElement(0)],
  '<@': [
    relation(
      (order, inner, outer) => contains(order, outer, inner),
      (inner) => inner === EMPTY,
    ),
    containsElement(1),
  ],
  '-|-': [relation((order, one, other) => !order(one[1], other[0]) || !order(other[1], one[0]))],
  '<<': [relation((order, one, other) => order(one[1], other[0]) <= 0)],
  '>>': [relation((order, one, other) => order(one[0], other[1]) >= 0)],
  '&<': [relation((order, one, other) => order(one[1], other[1]) <= 0)],
  '&>': [relation((order, one, other) => order(one[0], other[0]) >= 0)],
  '*': [combination(intersection, () => EMPTY)],
  '+': [combination(union, (left, right) => (left === EMPTY ? right : left))],
  '-': [combination(difference, (left) => left)],
  lower: [end(0)],
  upper: [end(1)],
  isempty: [property(() => false, true)],
  lower_inc: [property(includesLower)],
  upper_inc: [property(includesUpper)],
  lower_inf: [property(([[value]]) => value === null)],
  upper_inf: [property(([, [value]]) => value === null)],
}
