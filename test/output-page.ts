/** Generates the page about the output of `--json` and the saved files, from the JSON schemas in docs/schemas. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { VERDICTS } from '#checkers'
import { FACT_KINDS } from '#sim'
import { cell, code, page, sentence, table } from '../bench/markdown.ts'
import { EXIT } from '../runs/run/outcome.ts'

const FOLDER = join(import.meta.dirname, '../docs/schemas')

/** The parts of a JSON schema that locksim uses. */
interface Schema {
  readonly description?: string
  readonly type?: string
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

const schemaOf = (name: string): Schema =>
  JSON.parse(readFileSync(join(FOLDER, `${name}.schema.json`), 'utf8')) as Schema

/** Where the definitions that several documents share are explained. */
const DEFINITIONS: Readonly<Record<string, string>> = {
  plan: '[plan](../plans.md#fields)',
  run: '[run](#run)',
  counterexample: '[counterexample](#counterexample-files)',
  fact: '[fact](#facts)',
}

const TYPES: Readonly<Record<string, string>> = { string: 'text', boolean: 'true or false' }

const SEVERAL: Readonly<Record<string, string>> = {
  text: 'texts',
  number: 'numbers',
  object: 'objects',
}

const isSame = (values: readonly unknown[], others: readonly unknown[]): boolean =>
  values.join() === others.join()

const enumOf = (values: readonly unknown[]): string => {
  if (isSame(values, VERDICTS)) return '[verdict](checkers.md)'
  if (isSame(values, Object.values(EXIT))) return '[exit code](../json.md#exit-codes)'
  return values.map(code).join(', ')
}

/** The schema of an object inside a list, a null or an object with any names; undefined if there is none. */
const objectIn = (schema: Schema, path: string): readonly [Schema, string] | undefined => {
  const { properties, items, anyOf = [], additionalProperties } = schema
  if (properties !== undefined) return [schema, path]
  if (items !== undefined) return objectIn(items, `${path}[]`)
  if (typeof additionalProperties === 'object') return objectIn(additionalProperties, `${path}.*`)
  return anyOf.map((each) => objectIn(each, path)).find((found) => found !== undefined)
}

/** Whether the names of the fields say everything. */
const isPlain = ({ properties = {} }: Schema): boolean =>
  Object.values(properties).every(
    (field) => field.description === undefined && objectIn(field, '') === undefined,
  )

const typeOf = (schema: Schema): string => {
  const { $ref, anyOf, items, additionalProperties, properties, type = '' } = schema
  if ($ref !== undefined) return DEFINITIONS[$ref.replace('#/$defs/', '')] ?? $ref
  if (anyOf !== undefined) return [...new Set(anyOf.map(typeOf))].join(' or ')
  if (schema.const !== undefined) return code(schema.const)
  if (schema.enum !== undefined) return enumOf(schema.enum)
  if (items !== undefined) return `list of ${SEVERAL[typeOf(items)] ?? typeOf(items)}`
  if (typeof additionalProperties === 'object' && additionalProperties.properties !== undefined) {
    return `${typeOf(additionalProperties)} by name`
  }
  if (properties === undefined) return TYPES[type] ?? type
  return isPlain(schema) ? code(`{ ${Object.keys(properties).join(', ')} }`) : 'object'
}

/**
 * A table row for each field, and for the fields in it: `verdicts[].guarantee`.
 *
 * @param shown the path of each object that the table has already, by its fields
 */
const rowsOf = (
  schema: Schema,
  path = '',
  shown = new Map<string, string>(),
): readonly (readonly string[])[] =>
  Object.entries(schema.properties ?? {}).flatMap(([name, field]) => {
    const here = `${path}${name}`
    const about = field.description === undefined ? [] : [sentence(field.description)]
    const [object, inside] = objectIn(field, here) ?? []
    const row = (more: readonly string[]) =>
      [code(here), typeOf(field), [...about, ...more].join(' ')].map(cell)
    if (object === undefined || inside === undefined || isPlain(object)) return [row([])]
    const fields = JSON.stringify(object.properties)
    const same = shown.get(fields)
    if (same !== undefined) return [row([`The same fields as ${code(same)}.`])]
    shown.set(fields, here)
    return [row([]), ...rowsOf(object, `${inside}.`, shown)]
  })

const fieldsOf = (schema: Schema): string => table(['field', 'type', 'meaning'], rowsOf(schema))

/** The values that a command prints. Errors are the same for all commands. */
const valuesOf = (name: string): readonly Schema[] => {
  const { $defs = {}, ...root } = schemaOf(name)
  const alternatives = ({ $ref, anyOf, ...schema }: Schema): readonly Schema[] =>
    anyOf?.flatMap(alternatives) ?? [$defs[$ref?.replace('#/$defs/', '') ?? ''] ?? schema]
  return alternatives(root).filter(
    ({ properties }) => properties?.['format']?.const !== 'locksim-error/1',
  )
}

const linkTo = (name: string): string => `[JSON schema](../schemas/${name}.schema.json)`

const commandSection = (name: string): string =>
  [`## ${name}`, linkTo(name), ...valuesOf(name).map(fieldsOf)].join('\n\n')

const runSection = (): string => {
  const [run = {}, notRun = {}, runs = {}] = valuesOf('run')
  return [
    '## run',
    `Also of \`replay\` and \`show\`. ${linkTo('run')}`,
    fieldsOf(run),
    'For a lock that was not run:',
    fieldsOf(notRun),
    'For several locks; `runs` has one of the values above for each:',
    table(
      ['field', 'type', 'meaning'],
      rowsOf(runs).filter(([field = '']) => !field.includes('[]')),
    ),
  ].join('\n\n')
}

/** The fields that every event has. */
const STAMP = ['atMs', 'node', 'kind', 'wallMs']

const eventRow = ({ description = '', properties = {} }: Schema): readonly string[] => {
  const own = Object.entries(properties).filter(([name]) => !STAMP.includes(name))
  return [
    code(properties['kind']?.const),
    cell(description === '' ? '' : sentence(description)),
    own.map(([name]) => code(name)).join(', '),
  ]
}

const traceSections = (): readonly string[] => {
  const [header = {}, events = {}, end = {}] = schemaOf('trace').anyOf ?? []
  const eventsOf = (isFact: boolean): string =>
    table(
      ['kind', 'meaning', 'fields'],
      (events.oneOf ?? [])
        .filter(
          ({ properties }) =>
            FACT_KINDS.some((kind) => kind === properties?.['kind']?.const) === isFact,
        )
        .map(eventRow),
    )
  return [
    [
      '## Trace files',
      linkTo('trace'),
      'The first line:',
      fieldsOf(header),
      'The last line:',
      fieldsOf(end),
      `Each line between them is an event. It has \`atMs\` (true time, which no node can see), \`node\` and \`kind\`, and \`wallMs\` if the wall
clock of the node differs. Infinite numbers are written as null.`,
    ].join('\n\n'),
    `## Facts

The events that checkers see, and that the [moment](../plans.md#moments) of a fault can name. \`node\` is the client, the server whose data
changed, the store, or the node that a fault affects.

${eventsOf(true)}`,
    `## Traffic

The other events of a trace.

${eventsOf(false)}`,
  ]
}

/** The page. */
export const outputPage = (): string =>
  page(
    'Fields of the JSON output',
    `[JSON output](../json.md) explains which command writes what. \`[]\` stands for each item of a list, and \`*\` for each name in an
object.`,
    [
      runSection(),
      ...['fuzz', 'limit', 'matrix', 'check', 'diff'].map(commandSection),
      [
        '## Counterexample files',
        linkTo('counterexample'),
        fieldsOf(schemaOf('counterexample')),
      ].join('\n\n'),
      ...traceSections(),
    ],
  )
