/** Generates the page about the output of `--json` and the saved files, from the JSON schemas in docs/schemas. */

import { FACT_KINDS } from '#sim'
import { cell, code, page, sentence, table } from '../../../docs/generate/markdown.ts'
import { otherOutputSections } from './other-output.ts'
import { isPlain, objectIn, schemaOf, typeOf } from './schema-types.ts'
import type { Schema } from './schema-types.ts'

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
    `The commands \`replay\` and \`show\` print the same fields. See also the ${linkTo('run')}.`,
    fieldsOf(run),
    'If the lock was not run, the output has these fields instead:',
    fieldsOf(notRun),
    'If you run several locks, the output has the fields below. Its list `runs` contains one of the two values above for each lock.',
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
      'The first line of a trace file has these fields:',
      fieldsOf(header),
      'The last line has these fields:',
      fieldsOf(end),
      `Every other line is an event with the fields \`atMs\`, \`node\` and \`kind\`. \`atMs\` is the true time, which no node can see. If the node’s wall
clock shows a different time, the event also has \`wallMs\`. Infinite numbers are written as null.`,
    ].join('\n\n'),
    `## Facts

Facts are the events that the checkers see. A plan can also use a fact as the [moment](../guides/plans.md#moments) at which a fault begins.
Depending on the fact, \`node\` is the client, the server whose data changed, the store, or the node that a fault affects.

${eventsOf(true)}`,
    `## Traffic

All other events of a trace, such as messages and clock readings, are called traffic.

${eventsOf(false)}`,
  ]
}

/** The page. */
export const outputPage = (): string =>
  page(
    'Fields of the JSON output',
    `This page lists the fields that each command prints with \`--json\`, and the fields of the files that locksim saves. For an overview, see
[exit codes and JSON](json.md).

Every JSON document begins with the field \`format\`. In the name of a field, \`[]\` stands for any item of a list, and \`*\` for any key of an object.`,
    [
      runSection(),
      ...['fuzz', 'limit', 'matrix', 'check', 'diff'].map(commandSection),
      ...otherOutputSections(),
      [
        '## Counterexample files',
        linkTo('counterexample'),
        fieldsOf(schemaOf('counterexample')),
      ].join('\n\n'),
      ...traceSections(),
    ],
  )
