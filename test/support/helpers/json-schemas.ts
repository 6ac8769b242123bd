/** Generates the JSON schemas of docs/schemas from the schemas with which locksim reads and writes its documents. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { toJsonSchema } from '@valibot/to-json-schema'
import type { JsonSchema } from '@valibot/to-json-schema'
import * as v from 'valibot'
import { FACT_KINDS, faults, services } from '#sim'
import { planSchema } from '../../../runs/engine/plan/plan.ts'
import { checkJsonSchema } from '../../../runs/output/json/check-json.ts'
import { diffJsonSchema } from '../../../runs/output/json/diff-json.ts'
import { errorJsonSchema } from '../../../runs/output/json/error-json.ts'
import { fuzzJsonSchema } from '../../../runs/output/json/fuzz-json.ts'
import { limitJsonSchema } from '../../../runs/output/json/limit-json.ts'
import { matrixJsonSchema } from '../../../runs/output/json/matrix-json.ts'
import { runJsonSchema, runOutputSchema } from '../../../runs/output/json/run-json.ts'
import { factEvent, traceEnd, traceEvent, traceHeader } from '../../../runs/engine/run/trace.ts'
import { counterexampleSchema } from '../../../runs/explain/shrink/counterexample.ts'
import { aboutOption } from '../../project/reference/reference.ts'
import { aboutFaultField } from '../../project/reference/faults-page.ts'
import { commentsIn } from './comments.ts'

const ROOT = join(import.meta.dirname, '../../..')

interface Document {
  readonly title: string
  readonly schema: v.GenericSchema
  /** The sources whose comments describe the fields. */
  readonly files: readonly string[]
}

/** These commands print defects, limits and repairs, with the fields of this file. */
const ANSWERING = ['run', 'fuzz', 'diff']
const ANSWER_FILE = 'runs/output/json/answer-json.ts'

/** These print the sweep of an operation. */
const SWEEPING = ['fuzz', 'check', 'diff']

const output = (command: string, file: string, schema: v.GenericSchema): Document => ({
  title: `What \`locksim ${command} --json\` prints`,
  schema: v.union([schema, errorJsonSchema]),
  files: [
    `runs/output/json/${file}`,
    ...(ANSWERING.includes(command) ? [ANSWER_FILE] : []),
    ...(SWEEPING.includes(command) ? ['runs/output/json/operation-json.ts'] : []),
  ],
})

const DOCUMENTS: Readonly<Record<string, Document>> = {
  plan: { title: 'A plan of locksim', schema: planSchema, files: ['runs/engine/plan/plan.ts'] },
  trace: {
    title: 'A line of a trace of locksim: the header, an event, or the end',
    schema: v.union([traceHeader, traceEvent, traceEnd]),
    files: ['runs/engine/run/trace.ts', 'runs/engine/run/setup.ts'],
  },
  counterexample: {
    title: 'A counterexample of locksim',
    schema: counterexampleSchema,
    files: ['runs/explain/shrink/counterexample.ts'],
  },
  run: output('run', 'run-json.ts', runOutputSchema),
  fuzz: output('fuzz', 'fuzz-json.ts', fuzzJsonSchema),
  limit: output('limit', 'limit-json.ts', limitJsonSchema),
  matrix: output('matrix', 'matrix-json.ts', matrixJsonSchema),
  check: output('check', 'check-json.ts', checkJsonSchema),
  diff: output('diff', 'diff-json.ts', diffJsonSchema),
}

/** Definitions that several documents share. */
const SHARED: Readonly<Record<string, Document>> = {
  plan: DOCUMENTS['plan'] as Document,
  counterexample: DOCUMENTS['counterexample'] as Document,
  fact: { title: 'A fact of a run', schema: factEvent, files: [] },
  run: {
    title: 'A run',
    schema: runJsonSchema,
    files: ['runs/output/json/run-json.ts', ANSWER_FILE],
  },
  moment: {
    title: 'When a fault begins',
    schema: (faults.pause.schema as unknown as { entries: { at: v.GenericSchema } }).entries.at,
    files: ['sim/world/moment.ts'],
  },
}

type Describe = (owner: string, field: string) => string | undefined

/** Descriptions from the comments in these files and in the shared ones. */
const fromComments = (files: readonly string[]): Describe => {
  const maps = [...files, 'runs/engine/plan/issues.ts', 'sim/kernel/trace.ts'].map((file) =>
    commentsIn(readFileSync(join(ROOT, file), 'utf8')),
  )
  return (owner, field) =>
    maps.map((map) => map.get(`${owner}.${field}`) ?? map.get(field)).find(Boolean)
}

const isFault = (kind: string): kind is keyof typeof faults => Object.hasOwn(faults, kind)

/** The kind of an event or a fault, if the schema describes one. */
const kindOf = ({ properties }: JsonSchema): string | undefined => {
  const { kind } = properties ?? {}
  return typeof kind === 'object' && typeof kind.const === 'string' ? kind.const : undefined
}

/** Adds descriptions from the comments where there are none. */
const described = (schema: JsonSchema, owner: string, describe: Describe): JsonSchema => {
  const kind = kindOf(schema)
  const isOfFault = kind !== undefined && isFault(kind) && owner === 'faults'
  const inner = (value: unknown, name = kind ?? owner): unknown =>
    Array.isArray(value)
      ? value.map((one: unknown) => inner(one, name))
      : typeof value === 'object' && value !== null
        ? described(value, name, describe)
        : value
  const about = (field: string): string | undefined =>
    isOfFault
      ? aboutFaultField(kind, field, schema.required?.includes(field) !== true)
      : describe(kind ?? owner, field)
  const description =
    kind === undefined ? undefined : isOfFault ? faults[kind].summary : describe('', kind)
  const fields = Object.entries(schema.properties ?? {}).map(([name, field]) => {
    const text = about(name)?.replace(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    return [name, { ...(text && { description: text }), ...(inner(field, name) as object) }]
  })
  return {
    ...(description && { description }),
    ...schema,
    ...(schema.properties && { properties: Object.fromEntries(fields) }),
    ...(schema.anyOf && { anyOf: inner(schema.anyOf) }),
    ...(schema.oneOf && { oneOf: inner(schema.oneOf) }),
    ...(schema.items && { items: inner(schema.items) }),
    ...(schema.additionalProperties && {
      additionalProperties: inner(schema.additionalProperties),
    }),
  } as JsonSchema
}

/** Services and their options, from the registry. A lock may bring others. */
const optionsSchema = (): JsonSchema => ({
  type: 'object',
  additionalProperties: {
    description: 'Options of a service of your own.',
    type: 'object',
    additionalProperties: { type: ['number', 'string', 'boolean'] },
  },
  properties: Object.fromEntries(
    Object.values(services)
      .filter(({ name }) => name !== 'store')
      .map(({ name, summary, options, optionWords }) => [
        name,
        {
          description: summary,
          type: 'object',
          additionalProperties: false,
          properties: Object.fromEntries(
            Object.entries(options).map(([option, byDefault]) => [
              option,
              {
                description: aboutOption(name, option),
                type: typeof byDefault,
                ...(optionWords?.[option] && { enum: [...optionWords[option]] }),
              } as JsonSchema,
            ]),
          ),
        },
      ]),
  ),
})

/** Adds the names from the registries that a plan may contain. */
const withNames = (schema: JsonSchema): JsonSchema =>
  JSON.parse(JSON.stringify(schema), (field, value: JsonSchema) => {
    if (field === 'services' && value.type === 'object') {
      const { description, default: byDefault } = value
      return { description, default: byDefault, ...optionsSchema() }
    }
    return field === 'event' && value.type === 'string' ? { ...value, enum: FACT_KINDS } : value
  }) as JsonSchema

/** The definitions that a schema needs, directly or indirectly. */
const needed = (schema: unknown, all: Readonly<Record<string, unknown>>): readonly string[] => {
  const names = new Set<string>()
  const visit = (value: unknown): void => {
    for (const [, name = ''] of JSON.stringify(value).matchAll(/"#\/\$defs\/(\w+)"/g)) {
      if (names.has(name)) continue
      names.add(name)
      visit(all[name])
    }
  }
  visit(schema)
  return [...names].sort()
}

const jsonSchemaOf = ({ title, schema, files }: Document): JsonSchema => {
  const shared = Object.entries(SHARED).filter(([, one]) => one.schema !== schema)
  const {
    $schema,
    $defs = {},
    ...root
  } = toJsonSchema(schema, {
    typeMode: 'input',
    ignoreActions: ['check', 'finite'],
    definitions: Object.fromEntries(shared.map(([name, one]) => [name, one.schema])),
  })
  const definitions = needed(root, $defs).map((name) => {
    const describe = fromComments(SHARED[name]?.files ?? [])
    return [name, described($defs[name] as JsonSchema, '', describe)]
  })
  return withNames({
    ...($schema && { $schema }),
    title,
    ...described(root, '', fromComments(files)),
    ...(definitions.length > 0 && { $defs: Object.fromEntries(definitions) }),
  })
}

/** The JSON schemas, by file name. */
export const jsonSchemas = (): ReadonlyMap<string, JsonSchema> =>
  new Map(
    Object.entries(DOCUMENTS).map(([name, document]) => [
      `${name}.schema.json`,
      jsonSchemaOf(document),
    ]),
  )
