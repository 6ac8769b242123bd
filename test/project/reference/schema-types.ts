/** Reads the JSON schemas in docs/schemas, and names the types of their fields. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { VERDICTS } from '#checkers'
import { code } from '../../../docs/generate/markdown.ts'
import { EXIT } from '../../../runs/engine/run/outcome.ts'

const FOLDER = join(import.meta.dirname, '../../../docs/schemas')

/** The parts of a JSON schema that locksim uses. */
export interface Schema {
  readonly description?: string
  readonly type?: string
  readonly default?: unknown
  readonly required?: readonly string[]
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly additionalProperties?: Schema | boolean
  readonly items?: Schema
  readonly anyOf?: readonly Schema[]
  readonly oneOf?: readonly Schema[]
  readonly $ref?: string
  readonly $defs?: Readonly<Record<string, Schema>>
}

export const schemaOf = (name: string): Schema =>
  JSON.parse(readFileSync(join(FOLDER, `${name}.schema.json`), 'utf8')) as Schema

/** Where the definitions that several documents share are explained. */
const DEFINITIONS: Readonly<Record<string, string>> = {
  plan: '[plan](plan.md)',
  run: '[run](#run)',
  counterexample: '[counterexample](#counterexample-files)',
  fact: '[fact](#facts)',
}

const TYPES: Readonly<Record<string, string>> = { boolean: 'true or false' }

const SEVERAL: Readonly<Record<string, string>> = {
  string: 'strings',
  integer: 'integers',
  'list of objects': 'lists of objects',
  number: 'numbers',
  object: 'objects',
}

const isSame = (values: readonly unknown[], others: readonly unknown[]): boolean =>
  values.join() === others.join()

const enumOf = (values: readonly unknown[]): string => {
  if (isSame(values, VERDICTS)) return '[verdict](checkers.md)'
  if (isSame(values, Object.values(EXIT))) return '[exit code](json.md#exit-codes)'
  return values.map(code).join(', ')
}

/** The schema of an object inside a list, a null or an object with any names; undefined if there is none. */
export const objectIn = (schema: Schema, path: string): readonly [Schema, string] | undefined => {
  const { properties, items, anyOf = [], additionalProperties } = schema
  if (properties !== undefined) return [schema, path]
  if (items !== undefined) return objectIn(items, `${path}[]`)
  if (typeof additionalProperties === 'object') return objectIn(additionalProperties, `${path}.*`)
  return anyOf.map((each) => objectIn(each, path)).find((found) => found !== undefined)
}

/** Whether the names of the fields say everything. */
export const isPlain = ({ properties = {} }: Schema): boolean =>
  Object.values(properties).every(
    (field) => field.description === undefined && objectIn(field, '') === undefined,
  )

export const typeOf = (schema: Schema): string => {
  const { $ref, anyOf, items, additionalProperties, properties, type = '' } = schema
  if ($ref !== undefined) return DEFINITIONS[$ref.replace('#/$defs/', '')] ?? $ref
  if (anyOf !== undefined) return [...new Set(anyOf.map(typeOf))].join(' or ')
  if (schema.oneOf !== undefined) return 'object'
  if (schema.const !== undefined) return code(schema.const)
  if (schema.enum !== undefined) return enumOf(schema.enum)
  if (items !== undefined) return `list of ${SEVERAL[typeOf(items)] ?? typeOf(items)}`
  if (typeof additionalProperties === 'object' && additionalProperties.properties !== undefined) {
    return `${typeOf(additionalProperties)} by name`
  }
  if (properties === undefined) return TYPES[type] ?? type
  return isPlain(schema) ? code(`{ ${Object.keys(properties).join(', ')} }`) : 'object'
}
