/** JSON values, which stay text so that numbers keep their digits, and the normal form of `jsonb` (manual, datatype-json). */

import { toBytes } from '../../../../services/utf8.ts'
import { raise } from '../errors.ts'
import { compareDecimals, decimalIn, shortestDecimal } from './decimals.ts'
import { compareLists, inOrder } from './order.ts'

/** By their first character, in the order of `jsonb`. */
const KINDS = {
  null: 'n',
  string: '"',
  number: '-0123456789',
  boolean: 'tf',
  array: '[',
  object: '{',
}

type Kind = keyof typeof KINDS

const KIND_NAMES = Object.keys(KINDS) as readonly Kind[]

export const kindOf = (json: string): Kind =>
  KIND_NAMES.find((kind) => KINDS[kind].includes(json.trimStart().charAt(0))) as Kind

export const isScalar = (json: string): boolean => !/^\s*[[{]/.test(json)

/** The elements of an array, or the keys and values of an object in turn. */
export const partsOf = (json: string): string[] => {
  const parts: string[] = []
  let [depth, from] = [0, 0]
  for (const { 0: token, index } of json.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]/g)) {
    if (token.length > 1) continue
    if (token === '[' || token === '{') depth++
    else if (depth === 1) parts.push(json.slice(from, index).trim())
    if (depth === 1) from = index + 1
    if (token === ']' || token === '}') depth--
  }
  return parts.filter(Boolean)
}

export type Entry = readonly [key: string, json: string]

export const entriesOf = (object: string): Entry[] =>
  partsOf(object).flatMap((part, at, parts) =>
    at % 2 === 0 ? [[JSON.parse(part) as string, parts[at + 1] as string] as const] : [],
  )

/** What `->>` makes of a value. */
export const plainText = (json: string): string | null =>
  /^\s*["n]/.test(json) ? (JSON.parse(json) as string | null) : json.trim()

export const jsonArray = (elements: readonly string[]): string => `[${elements.join(', ')}]`

const byKey = ([left]: Entry, [right]: Entry): number => {
  const [one, other] = [toBytes(left), toBytes(right)]
  return one.length - other.length || inOrder(one, other)
}

/** Short keys come first, and the last value of a key counts. */
export const jsonbObject = (entries: Iterable<Entry>): string =>
  `{${[...new Map(entries)]
    .sort(byKey)
    .map(([key, json]) => `${JSON.stringify(key)}: ${json}`)
    .join(', ')}}`

const invalid = (): never => raise('22P02', 'invalid input syntax for type json')

export const jsonIn = (text: string): string => {
  try {
    JSON.parse(text)
    return text
  } catch {
    return invalid()
  }
}

const storable = (text: string): string => {
  if (text.includes('\0')) return raise('22P05', 'unsupported Unicode escape sequence')
  return /\p{Surrogate}/u.test(text) ? invalid() : text
}

const normalised = (json: string, ofNumber: (text: string) => string | undefined): string => {
  const inner = (part: string): string => normalised(part, ofNumber)
  switch (kindOf(json)) {
    case 'object':
      return jsonbObject(entriesOf(json).map(([key, value]) => [storable(key), inner(value)]))
    case 'array':
      return jsonArray(partsOf(json).map(inner))
    case 'string':
      return JSON.stringify(storable(JSON.parse(json) as string))
    case 'number':
      return ofNumber(json) as string
    default:
      return json
  }
}

/** The `jsonb` of valid JSON. */
export const asJsonb = (json: string): string => normalised(json.trim(), decimalIn)

export const jsonbKey = (jsonb: string): string => normalised(jsonb, shortestDecimal)

const compareParts = (left: string, right: string): number => {
  const kind = kindOf(left)
  if (kind !== kindOf(right)) return KIND_NAMES.indexOf(kind) - KIND_NAMES.indexOf(kindOf(right))
  if (kind === 'number') return compareDecimals(left, right)
  if (isScalar(left)) return inOrder(plainText(left), plainText(right))
  const [one, other] = [partsOf(left), partsOf(right)]
  return one.length - other.length || compareLists(one, other, compareParts)
}

/** At the top, an empty array comes before everything. */
export const compareJsonb = (left: string, right: string): number =>
  Number(right === '[]') - Number(left === '[]') || compareParts(left, right)
