/** Ranges: how they are stored and ordered, and their text form (manual, rangetypes; rangetypes.c). */

import type { Value } from '../../../../services/sql/values.ts'
import { raise } from '../errors.ts'
import { packed, unpacked } from './arrays.ts'

/** The OID of each type, and the type of its elements. The OID of its arrays is one more. */
export const RANGE_TYPES = {
  int4range: [3904, 'int4'],
  numrange: [3906, 'numeric'],
  tsrange: [3908, 'timestamp'],
  tstzrange: [3910, 'timestamptz'],
  daterange: [3912, 'date'],
  int8range: [3926, 'int8'],
} as const

export type RangeType = keyof typeof RANGE_TYPES

/** A bound lies just before (-1) or just after (1) its value. Without a value it lies before or after all values. */
export type Bound = readonly [value: Value | null, side: -1 | 1]

export type Bounds = readonly [lower: Bound, upper: Bound]

/** What ranges need to know of their elements. */
export interface Elements {
  readonly compare: (left: Value, right: Value) => number
  /** For a discrete type. */
  readonly next: ((value: Value) => Value) | undefined
}

export const EMPTY = packed([])

/** Undefined for the empty range. */
export const boundsOf = (range: Value): Bounds | undefined => {
  const parts = unpacked(range)
  return parts.length === 0 ? undefined : ([parts.slice(0, 2), parts.slice(2)] as unknown as Bounds)
}

export const compareBounds = (
  { compare }: Elements,
  [left, leftSide]: Bound,
  [right, rightSide]: Bound,
): number =>
  left === null || right === null
    ? (left === null ? leftSide : 0) - (right === null ? rightSide : 0)
    : compare(left, right) || leftSide - rightSide

/** The values between two bounds. Those of a discrete type are moved to the form `[a,b)`. */
export const rangeBetween = (elements: Elements, lower: Bound, upper: Bound): string => {
  if (compareBounds(elements, lower, upper) >= 0) return EMPTY
  const canonical = (bound: Bound): Bound => {
    const [value, side] = bound
    const isFinite = value !== null && value !== Infinity && value !== -Infinity
    return elements.next && isFinite && side === 1 ? [elements.next(value), -1] : bound
  }
  const [from, to] = [canonical(lower), canonical(upper)]
  return compareBounds(elements, from, to) >= 0 ? EMPTY : packed([...from, ...to])
}

/** `brackets`: `[)` or its like. */
export const rangeFrom = (
  elements: Elements,
  lower: Value | null,
  upper: Value | null,
  brackets: string,
): string => {
  if (lower !== null && upper !== null && elements.compare(lower, upper) > 0)
    raise('22000', 'range lower bound must be less than or equal to range upper bound')
  return rangeBetween(
    elements,
    [lower, lower === null || brackets.startsWith('[') ? -1 : 1],
    [upper, upper === null || brackets.endsWith(']') ? 1 : -1],
  )
}

export const includesLower = ([[value, side]]: Bounds): boolean => value !== null && side === -1

export const includesUpper = ([, [value, side]]: Bounds): boolean => value !== null && side === 1

/** The empty range comes first. */
export const compareRanges = (elements: Elements, left: Value, right: Value): number => {
  const [one, other] = [boundsOf(left), boundsOf(right)]
  if (one === undefined || other === undefined)
    return Number(one !== undefined) - Number(other !== undefined)
  return compareBounds(elements, one[0], other[0]) || compareBounds(elements, one[1], other[1])
}

/** Applies a function to the values of its bounds. */
export const mapBounds = (range: Value, map: (value: Value) => Value): string =>
  packed(
    (boundsOf(range) ?? []).flatMap(([value, side]) => [value === null ? null : map(value), side]),
  )

const BOUND = /((?:"(?:[^"\\]|\\.)*"|\\.|[^"\\,)\]])*)/.source
const LITERAL = new RegExp(`^\\s*([[(])${BOUND},${BOUND}([)\\]])\\s*$`, 's')

const unquoted = (text: string): string =>
  text.replace(
    /\\(.)|"((?:[^"\\]|\\.|"")*)"/gs,
    (_, escaped?: string, inner: string = '') => escaped ?? inner.replace(/\\(.)|"(")/gs, '$1$2'),
  )

export const rangeIn = (
  elements: Elements,
  text: string,
  read: (text: string) => Value,
): string => {
  if (/^\s*empty\s*$/i.test(text)) return EMPTY
  const [, open, lower, upper, close] =
    LITERAL.exec(text) ?? raise('22P02', `malformed range literal: "${text}"`)
  const valueOf = (part = ''): Value | null => (part === '' ? null : read(unquoted(part)))
  return rangeFrom(elements, valueOf(lower), valueOf(upper), `${open}${close}`)
}

export const rangeText = (range: Value, write: (value: Value) => string): string => {
  const bounds = boundsOf(range)
  if (bounds === undefined) return 'empty'
  // Of the characters that need quotes, the modelled elements have only the space.
  const texts = bounds.map(([value]) =>
    value === null ? '' : write(value).replace(/.* .*/, '"$&"'),
  )
  return `${includesLower(bounds) ? '[' : '('}${texts.join()}${includesUpper(bounds) ? ']' : ')'}`
}
