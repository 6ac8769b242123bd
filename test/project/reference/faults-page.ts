/** Generates the page about the faults, from their registry and that of the services. */

import { faults, services } from '#sim'
import { cell, code, page, sentence, table } from '../../../docs/generate/markdown.ts'
import { allFaultClasses } from '../../../runs/plans/random/classes/index.ts'
import { FAULT_KINDS } from '../../../runs/plans/random/kinds.ts'
import type { FaultKindName } from '../../../runs/plans/random/kinds.ts'
import { commentsIn } from '../../support/helpers/comments.ts'
import type { Declaration } from '../../support/helpers/declarations.ts'
import { FAULT_EXAMPLES } from './fault-examples.ts'
import {
  about,
  block,
  contents,
  declared,
  fieldList,
  fieldNamed,
  fieldsOf,
  hasComment,
  sourceAt,
  sourceLink,
} from './fields.ts'

/** The part of a valibot schema that a page needs. */
interface Shape {
  readonly type: string
  readonly message?: unknown
  readonly entries?: Readonly<Record<string, Shape>>
  readonly wrapped?: Shape
  readonly literal?: unknown
  readonly pipe?: readonly Shape[]
}

/** The expected value, from the message of the schema. */
const expectedText = (shape: Shape): string => {
  if (shape.type === 'optional' && shape.wrapped !== undefined) return expectedText(shape.wrapped)
  if (shape.type === 'literal') return JSON.stringify(shape.literal)
  const messages = [shape, ...(shape.pipe ?? [])]
    .map(({ message }) => message)
    .filter((message) => typeof message === 'string')
  const bounds = messages.filter((message) => /^at (least|most) /.test(message))
  return bounds.length > 0 ? bounds.join(', ') : (messages.at(-1) ?? shape.type)
}

const COMMON: Readonly<Record<string, string>> = {
  kind: 'the kind of the fault',
  at: '[When it begins](../guides/plans.md#moments)',
  node: 'the affected node',
}

/** The description of a field of a fault. */
export const aboutFaultField = (kind: string, name: string, isOptional: boolean): string => {
  const file = `sim/faults/${kind}.ts`
  const lasts = isOptional ? 'how long it lasts; forever if left out' : 'how long it lasts'
  const said =
    commentsIn(sourceAt(file).text).get(name) ?? (name === 'forMs' ? lasts : COMMON[name])
  if (said === undefined) throw new Error(`${file} says nothing about ${name}`)
  return sentence(said)
}

const oneLine = (value: unknown): string =>
  JSON.stringify(value, null, 1)
    .replaceAll(/\n */g, ' ')
    .replaceAll(/(?<=\[) | (?=\])/g, '')

/** The mark makes the test of the pages check that each fault takes effect. */
const exampleOf = (kind: FaultKindName): readonly string[] => {
  const { story, plan, faults: examples } = FAULT_EXAMPLES[kind]
  const json = `[\n${examples.map((fault) => `  ${oneLine(fault)}`).join(',\n')}\n]`
  return [
    `In the following example, ${story} The rest of the plan is ${code(oneLine(plan))}.`,
    `<!-- faults: ${oneLine(plan)} -->\n${block('json', json)}`,
  ]
}

const onRequest = (kind: FaultKindName): readonly string[] => {
  if (faults[kind].byNameOnly !== true) return []
  const classes = allFaultClasses.filter(({ kinds }) => kinds.includes(kind))
  const ways = [`fuzz --faults ${kind}`, ...classes.map(({ name }) => `run --under ${name}`)]
  const field = fieldNamed(declared(sourceAt(`sim/faults/${kind}.ts`), kind), 'byNameOnly')
  const exception = field !== undefined && hasComment(field) ? ` ${about(field)}` : ''
  return [
    `Random plans include this fault if you ask for it with ${ways.map(code).join(' or ')}.${exception}`,
  ]
}

/** This field of each service that has it, under the name of the service. */
const ofServices = (field: string): readonly Declaration[] =>
  Object.keys(services).flatMap((name) => {
    const found = fieldNamed(declared(sourceAt('sim/services/index.ts'), name), field)
    return found === undefined ? [] : { ...found, name }
  })

const errorsOf = (refusals: Declaration): readonly string[] => {
  const errors = refusals.file.find('INJECTED_ERRORS')
  return errors === undefined
    ? [about(refusals)]
    : [
        `${about(refusals)} The value of \`error\` decides which requests are affected:`,
        fieldList(fieldsOf(errors)),
      ]
}

/** The faults whose effect each service defines. */
const BY_SERVICE: Partial<Record<FaultKindName, () => readonly string[]>> = {
  disk: () => [
    'The service determines what has to wait for the disk:',
    fieldList(ofServices('disk')),
  ],
  refuse: () => ofServices('refusals').flatMap(errorsOf),
}

const faultSection = (kind: FaultKindName): string => {
  const { summary, schema } = faults[kind]
  const shape = schema as unknown as Shape
  const file = `sim/faults/${kind}.ts`
  const isOptional = (field: Shape): boolean => field.type === 'optional'
  const rows = Object.entries(shape.entries ?? {}).map(([name, field]) => {
    const expected = name === 'at' ? 'a moment' : expectedText(field)
    const said = aboutFaultField(kind, name, isOptional(field))
    return [code(name), cell(expected), isOptional(field) ? 'no' : 'yes', cell(said)]
  })
  const rules = (shape.pipe ?? []).flatMap(({ message }) =>
    typeof message === 'string' ? [message] : [],
  )
  return [
    `## ${kind}`,
    sentence(summary),
    ...exampleOf(kind),
    table(['field', 'expected', 'required', 'meaning'], rows),
    ...rules.map((rule) => `This fault takes ${rule}.`),
    ...(BY_SERVICE[kind]?.() ?? []),
    ...onRequest(kind),
    `Source: ${sourceLink(file)}.`,
  ].join('\n\n')
}

export const faultsPage = (): string =>
  page(
    'Faults',
    `${contents(FAULT_KINDS.map((name) => ({ name })))}

A [plan](../guides/plans.md), the JSON document that determines a run, lists its faults under \`faults\`. This page describes each kind of fault.
The random plans that locksim generates may include any of them, unless the fault’s section says otherwise.

A fault refers to nodes by these names:

- The clients are \`client-1\`, \`client-2\` and so on.
- The lock’s servers are \`redis-1\`, \`redis-2\` and so on. If there is only one server, its name has no number.
- The data that the lock protects is on the node \`store\`.
- A lock’s background processes have their own names, such as \`sweeper\` in \`db-insert-sweeper\`.`,
    FAULT_KINDS.map(faultSection),
  )
