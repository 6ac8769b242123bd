/** Generates the page about the fields of a plan, from its JSON schema. */

import { code, page } from '../../../docs/generate/markdown.ts'
import { list, withLinks } from './fields.ts'
import { objectIn, schemaOf, typeOf } from './schema-types.ts'
import type { Schema } from './schema-types.ts'

/** Their contents have pages of their own. */
const ELSEWHERE = ['services', 'faults']

const itemsOf = ({ properties = {}, required = [] }: Schema, prefix = ''): readonly string[] =>
  Object.entries(properties).flatMap(([name, field]) => {
    const facts = [
      typeOf(field),
      ...(required.includes(name) ? ['required'] : []),
      ...(field.default === undefined ? [] : [`default ${code(JSON.stringify(field.default))}`]),
    ]
    const path = prefix + name
    return [
      `${code(path)} (${facts.join('; ')}): ${withLinks(field.description ?? '')}`,
      ...innerItems(path, field),
    ]
  })

const innerItems = (path: string, field: Schema): readonly string[] => {
  const [object, inside] = objectIn(field, path) ?? []
  return object === undefined || ELSEWHERE.includes(path) ? [] : itemsOf(object, `${inside}.`)
}

const isGroup = ([name, field]: readonly [string, Schema]): boolean =>
  innerItems(name, field).length > 0

export const planPage = (): string => {
  const plan = schemaOf('plan')
  const fields = Object.entries(plan.properties ?? {})
  const properties = Object.fromEntries(fields.filter((field) => !isGroup(field)))
  return page(
    'Fields of a plan',
    `A [plan](../guides/plans.md) is a JSON document that determines one run. This page lists its fields, and your editor can check them with the
[JSON schema](../schemas/plan.schema.json). All times are in milliseconds. In the name of a field, \`[]\` stands for any item of a list, and \`*\` for any key of an object.`,
    [
      list(itemsOf({ ...plan, properties })),
      ...fields
        .filter(isGroup)
        .flatMap(([name, field]) => [
          `## ${name}`,
          field.description ?? '',
          list(innerItems(name, field)),
        ]),
    ],
  )
}
