/** Reads documents by their schemas, and explains what is wrong with them. */

import * as v from 'valibot'
import { InputError, unknownName } from './errors.ts'
import { warnOfUnknown } from './unknown-names.ts'
import type { UnknownName } from './unknown-names.ts'

/** How many mistakes one message lists. */
const MISTAKES_MAX = 10

/** The field that tells editors where the schema of a document is. It is dropped when the document is read. */
export const SCHEMA_FIELD = {
  /** The address of the JSON schema of this document, for editors. Does not affect the run. */
  $schema: v.optional(v.string('the address of a JSON schema')),
} as const

/** The schema of an object that keeps the fields of newer versions, so that they survive when its file is written again. */
export const openObject = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.looseObject(entries) as unknown as v.ObjectSchema<Entries, undefined>

/** A document without the field for editors. */
export type Contents<Document> = Omit<Document, keyof typeof SCHEMA_FIELD>

/** The same type, read-only at all levels. */
export type ReadonlyDeep<Value> = Value extends object
  ? { readonly [Name in keyof Value]: ReadonlyDeep<Value[Name]> }
  : Value

/**
 * Reads a value by the schema of its document.
 *
 * @param title the first line of the message; `whole` is the name for the document itself
 * @param where the file, for a warning of unknown fields where the schema allows them: another version may have written them
 * @throws InputError naming each wrong field, what was found and what was expected
 */
export const readBySchema = <Schema extends v.GenericSchema>(
  schema: Schema,
  value: unknown,
  {
    title,
    whole,
    where,
  }: { readonly title: string; readonly whole: string; readonly where?: string | undefined },
): Contents<v.InferOutput<Schema>> => {
  // The library takes a list for an object.
  if (Array.isArray(value)) {
    throw new InputError(`${title}\n  ${whole}: found ${describeValue(value)}, expected an object`)
  }
  const { success, issues, output } = v.safeParse(schema, value)
  if (!success) {
    const mistakes = issues.slice(0, MISTAKES_MAX)
    throw new InputError(
      [title, ...mistakes.map((issue) => `  ${explainIssue(issue, whole, schema)}`)].join('\n'),
    )
  }
  if (where !== undefined) warnOfUnknown(where, 'field', unknownIn(schema as Shape, value))
  const document = output as object
  if (!('$schema' in document)) return document as Contents<v.InferOutput<Schema>>
  const { $schema: _address, ...contents } = document
  return contents as Contents<v.InferOutput<Schema>>
}

/** One message: the wrong field, what was found and what was expected. `whole` is the name for the document itself. */
export const explainIssue = (
  issue: v.BaseIssue<unknown>,
  whole: string,
  schema?: v.GenericSchema,
): string => {
  const misspelt = schema && misspeltIn(issue, schema)
  if (misspelt !== undefined) return misspelt
  const where = v.getDotPath(issue) ?? whole
  // Without a message of ours, the library writes "Invalid type: Expected …".
  const hasMessage = !issue.message.startsWith('Invalid ')
  if (issue.received === 'undefined') {
    return `${where}: is missing${hasMessage ? `; expected ${issue.message}` : ''}`
  }
  const expected = hasMessage ? issue.message : (TYPES[issue.expected ?? ''] ?? issue.expected)
  return `${where}: found ${describeValue(issue.input)}, expected ${expected}`
}

/** The message for an unknown field, if the issue is about one: in the object itself, or in any form that it may have. */
const misspeltIn = (issue: v.BaseIssue<unknown>, schema: v.GenericSchema): string | undefined => {
  const { path = [], input, issues = [] } = issue
  if (issue.type === 'strict_object' && issue.expected === 'never') {
    const known = fieldsAt(schema, path)
    const name = String(input)
    return known.includes(name)
      ? undefined
      : `${v.getDotPath(issue)}: ${unknownName('field', name, known)}`
  }
  return issues
    .map((inner) => misspeltIn({ ...inner, path: joined(path, inner.path) }, schema))
    .find((text) => text !== undefined)
}

type Path = readonly v.IssuePathItem[]

const joined = (outer: Path, inner: Path = []) =>
  [...outer, ...inner] as unknown as [v.IssuePathItem, ...v.IssuePathItem[]]

/** The library's names of types, in words. */
const TYPES: Readonly<Record<string, string>> = {
  Object: 'an object',
  Array: 'a list',
  string: 'a string',
  number: 'a number',
  boolean: 'true or false',
}

/** The part of a schema that is needed to find the fields of its objects. */
interface Shape {
  readonly type: string
  /** For an object. */
  readonly entries?: Readonly<Record<string, Shape>>
  /** For an optional value, a list, a record. */
  readonly wrapped?: Shape
  readonly item?: Shape
  readonly value?: Shape
  /** For a union. In a variant, the field `key` decides which option applies. */
  readonly options?: readonly Shape[]
  readonly key?: string
  readonly literal?: unknown
}

/** The fields of a document that its schema does not have, except where it is strict. */
const unknownIn = (
  { type, entries = {}, wrapped, item, value: inner }: Shape,
  value: unknown,
): readonly UnknownName[] => {
  if (typeof value !== 'object' || value === null) return []
  if (wrapped !== undefined) return unknownIn(wrapped, value)
  const each = type === 'record' ? inner : item
  if (each !== undefined) return Object.values(value).flatMap((one) => unknownIn(each, one))
  if (type !== 'object' && type !== 'loose_object') return []
  return Object.entries(value).flatMap(([name, field]) => {
    const schema = Object.hasOwn(entries, name) ? entries[name] : undefined
    return schema === undefined ? [{ name, known: Object.keys(entries) }] : unknownIn(schema, field)
  })
}

/** The fields that an object may have. The path leads to one of its fields. */
const fieldsAt = (
  { type, entries, wrapped, item, value, options, key = '' }: Shape,
  path: Path,
): readonly string[] => {
  const [step, ...rest] = path
  if (step === undefined) return []
  if (wrapped !== undefined) return fieldsAt(wrapped, path)
  if (type === 'union' || type === 'variant') {
    const found = (step.input as Readonly<Record<string, unknown>>)[key]
    const applying = (options ?? []).filter(
      (option) => type === 'union' || option.entries?.[key]?.literal === found,
    )
    return applying.flatMap((option) => fieldsAt(option, path))
  }
  if (rest.length === 0) return Object.keys(entries ?? {})
  const inner = entries?.[String(step.key)] ?? item ?? value
  return inner === undefined ? [] : fieldsAt(inner, rest)
}

/** A short description of an unknown value. */
export const describeValue = (value: unknown): string => {
  if (typeof value === 'function') return 'a function'
  if (Array.isArray(value))
    return value.length === 0 ? 'an empty list' : `a list of ${value.length}`
  if (typeof value === 'object' && value !== null) {
    return shorten(`an object with the fields ${Object.keys(value).join(', ') || '(none)'}`)
  }
  return shorten(typeof value === 'string' ? JSON.stringify(value) : String(value))
}

const shorten = (text: string): string => (text.length > 60 ? `${text.slice(0, 57)}…` : text)
