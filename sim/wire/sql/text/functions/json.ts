/** The operators and functions that search and change JSON (manual, functions-json; jsonfuncs.c). */

import type { Value } from '../../../../services/sql/values.ts'
import { raise } from '../errors.ts'
import { unpacked } from '../values/arrays.ts'
import {
  compareJsonb,
  entriesOf,
  isScalar,
  jsonArray,
  jsonbObject,
  kindOf,
  partsOf,
  plainText,
} from '../values/json.ts'
import { lastOptional, predicate, pure } from '../values/overloads.ts'
import type { Functions, Generic, Overload } from '../values/overloads.ts'

type Json = 'json' | 'jsonb'
type Path = readonly (string | null)[]

const BOTH = ['json', 'jsonb'] as const
const INDEX = /^\s*[+-]?\d+$/

const pathIn = (array: Value): Path => unpacked(array) as Path

const keysIn = (array: Value): readonly string[] => pathIn(array).filter((key) => key !== null)

const field = (json: string, key: string): string | undefined =>
  kindOf(json) === 'object' ? new Map(entriesOf(json)).get(key) : undefined

const asList = (json: string): readonly string[] =>
  kindOf(json) === 'array' ? partsOf(json) : [json]

/** A scalar `jsonb` counts as an array of itself. */
const element = (json: string, index: number, type: Json = 'json'): string | undefined =>
  kindOf(json) === 'array' || (type === 'jsonb' && isScalar(json))
    ? asList(json).at(index)
    : undefined

const atPath = (json: string | undefined, [step, ...rest]: Path): string | undefined => {
  if (json === undefined || step === undefined) return json?.trim()
  if (step === null) return undefined
  return atPath(
    field(json, step) ?? (INDEX.test(step) ? element(json, Number(step)) : undefined),
    rest,
  )
}

/** The ways to get a part: as JSON, or as text. */
const getters = (asText: boolean): Functions => {
  const [arrow, suffix] = asText ? ['>>', '_text'] : ['>', '']
  const getter = (
    takes: readonly [Json, ...Overload['takes']],
    find: (...values: never[]) => string | undefined,
  ): Overload =>
    pure(takes, asText ? 'text' : takes[0], (...values) => {
      const found = find(...values)
      if (found === undefined) return null
      return asText ? plainText(found) : found
    })
  const bySteps =
    (type: Json): Generic =>
    (...given) =>
      getter([type, 'text', ...given.slice(2).fill('text')], (json, ...path) => atPath(json, path))
  return {
    [`-${arrow}`]: BOTH.flatMap((type) => [
      getter([type, 'text'], field),
      getter([type, 'int4'], (json, index) => element(json, index, type)),
    ]),
    [`#${arrow}`]: BOTH.map((type) =>
      getter([type, 'text[]'], (json, path) => atPath(json, pathIn(path))),
    ),
    [`json_extract_path${suffix}`]: [bySteps('json')],
    [`jsonb_extract_path${suffix}`]: [bySteps('jsonb')],
  }
}

const includes = (outer: string | undefined, inner: string): boolean => {
  if (outer === undefined || kindOf(outer) !== kindOf(inner)) return false
  if (isScalar(inner)) return compareJsonb(outer, inner) === 0
  return kindOf(inner) === 'object'
    ? entriesOf(inner).every(([key, value]) => includes(field(outer, key), value))
    : partsOf(inner).every((value) => partsOf(outer).some((each) => includes(each, value)))
}

/** Only at the top does an array contain a scalar. */
const contains = (outer: string, inner: string): boolean =>
  includes(outer, isScalar(inner) && kindOf(outer) === 'array' ? jsonArray([inner]) : inner)

const hasKey = (json: string, key: string): boolean =>
  field(json, key) !== undefined || asList(json).includes(JSON.stringify(key))

const merged = (...both: string[]): string =>
  both.every((json) => kindOf(json) === 'object')
    ? jsonbObject(both.flatMap(entriesOf))
    : jsonArray(both.flatMap(asList))

const container = (json: string, action: string): string =>
  isScalar(json) ? raise('22023', `cannot ${action} scalar`) : json

const withoutKeys = (json: string, keys: readonly string[]): string =>
  kindOf(container(json, 'delete from')) === 'object'
    ? jsonbObject(entriesOf(json).filter(([key]) => !keys.includes(key)))
    : jsonArray(partsOf(json).filter((part) => !keys.some((key) => JSON.stringify(key) === part)))

/** Replaces what is at the end of a path, or deletes it if there is no `value`. `creates`: the last step may be missing. */
const edited = (whole: string, path: Path, value: string | undefined, creates: boolean): string => {
  const edit = (json: string | undefined, depth: number): string | undefined => {
    const step = path[depth]
    if (step === undefined) return json !== undefined || creates ? value : undefined
    if (json === undefined) return undefined
    const place = `path element at position ${depth + 1}`
    if (step === null) return raise('22004', `${place} is null`)
    if (isScalar(json)) return json
    if (kindOf(json) === 'object') {
      const inner = edit(field(json, step), depth + 1)
      return inner === undefined
        ? withoutKeys(json, [step])
        : jsonbObject([...entriesOf(json), [step, inner]])
    }
    if (!INDEX.test(step)) return raise('22P02', `${place} is not an integer: "${step}"`)
    const before = element(json, Number(step))
    const inner = edit(before, depth + 1)
    return jsonArray(
      partsOf(json).toSpliced(
        Number(step),
        Number(before !== undefined),
        ...(inner === undefined ? [] : [inner]),
      ),
    )
  }
  return path.length === 0 || (!creates && partsOf(whole).length === 0)
    ? whole
    : (edit(whole, 0) as string)
}

const withoutElement = (json: string, index: number): string =>
  kindOf(container(json, 'delete from')) === 'object'
    ? raise('22023', 'cannot delete from object using integer index')
    : edited(json, [String(index)], undefined, false)

const withoutNulls = (json: string): string => {
  if (isScalar(json)) return json
  if (kindOf(json) === 'array') return jsonArray(partsOf(json).map(withoutNulls))
  const kept = entriesOf(json).filter(([, value]) => value !== 'null')
  return jsonbObject(kept.map(([key, value]) => [key, withoutNulls(value)]))
}

const lengthOf = (json: string): number =>
  kindOf(container(json, 'get array length of a')) === 'array'
    ? partsOf(json).length
    : raise('22023', 'cannot get array length of a non-array')

export const JSON_FUNCTIONS: Functions = {
  ...getters(false),
  ...getters(true),
  '@>': [predicate(['jsonb', 'jsonb'], contains)],
  '<@': [predicate(['jsonb', 'jsonb'], (inner, outer) => contains(outer, inner))],
  '?': [predicate(['jsonb', 'text'], hasKey)],
  '?|': [
    predicate(['jsonb', 'text[]'], (json, keys) => keysIn(keys).some((key) => hasKey(json, key))),
  ],
  '?&': [
    predicate(['jsonb', 'text[]'], (json, keys) => keysIn(keys).every((key) => hasKey(json, key))),
  ],
  '||': [pure(['jsonb', 'jsonb'], 'jsonb', merged)],
  '-': [
    pure(['jsonb', 'text'], 'jsonb', (json, key) => withoutKeys(json, [key])),
    pure(['jsonb', 'text[]'], 'jsonb', (json, keys) => withoutKeys(json, keysIn(keys))),
    pure(['jsonb', 'int4'], 'jsonb', withoutElement),
  ],
  '#-': [
    pure(['jsonb', 'text[]'], 'jsonb', (json, path) =>
      edited(container(json, 'delete path in'), pathIn(path), undefined, false),
    ),
  ],
  jsonb_set: lastOptional(
    pure(['jsonb', 'text[]', 'jsonb', 'bool'], 'jsonb', (json, path, value, creates?: number) =>
      edited(container(json, 'set path in'), pathIn(path), value, creates !== 0),
    ),
  ),
  jsonb_exists: [predicate(['jsonb', 'text'], hasKey)],
  jsonb_strip_nulls: [pure(['jsonb'], 'jsonb', withoutNulls)],
  json_typeof: [pure(['json'], 'text', kindOf)],
  jsonb_typeof: [pure(['jsonb'], 'text', kindOf)],
  json_array_length: [pure(['json'], 'int4', lengthOf)],
  jsonb_array_length: [pure(['jsonb'], 'int4', lengthOf)],
}
