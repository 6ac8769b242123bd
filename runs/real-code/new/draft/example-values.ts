/** Example values for the data that a job takes, from their names and types. All jobs get the same ids, so that they compete. */

import { annotationOf, lineageOf, membersOfClass } from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { shapeOf } from '../source/type-shape.ts'
import { stringLiteral } from '../text.ts'
import { methodsOf } from './client-argument.ts'
import type { ModuleBuilder } from './module-builder.ts'
import { fieldsOf, isOfPrimitive, kindOf } from './parameter-kind.ts'
import { markFor, quantityFor } from './slots.ts'

/** These patterns match a name as words: `to account id`. */
const OF_ONE_JOB = /\b(?:idempotency|nonce|(?:request|correlation|operation) (?:id|key))\b/
const SECOND_PARTY = /^(?:to|target|dest|destination|receiver|recipient|payee|other)\b/
const ID = /\b(?:id|uuid|account)$/
const MONEY = /\b(?:amount|cents|price|total|sum|cost|credits?|points|delta)$/
const COUNT = /\b(?:quantity|qty|count|seats|units|n|number|position|index)$/
const TEXTS: readonly (readonly [name: RegExp, text: string])[] = [
  [/mail(?: address)?$/, 'ada@example.com'],
  [/\b(?:ur[il]|endpoint)$/, 'https://example.invalid'],
  [/currency$/, 'USD'],
  [/\b(?:date|day)$/, '2030-01-01'],
  [/ at$/, '2030-01-01T00:00:00Z'],
  [/\b(?:name|title|description|reason|note|message|text|password)$/, 'example'],
]
/** Names of what leads to other code. */
const COLLABORATOR =
  /(?:service|repo(?:sitory)?|gateway|queue|api|sdk|provider|mailer|bus)$|^_?(?:res|response|reply)$/i

/** Begins the question whether two jobs share the key of their request. */
export const KEY_QUESTION = 'sharing of '

const asWords = (name: string): string =>
  name
    .replace(/(?<=[a-z])(?=[A-Z])|_/g, ' ')
    .trim()
    .toLowerCase()

const classMembersOf = ({ type }: Parameter) => {
  const shape = shapeOf(type)
  return shape.kind === 'class' ? lineageOf(shape.at).flatMap(membersOfClass) : []
}

/** Whether a parameter takes a value, a list, or an object of a class or a package without behaviour. */
export const isData = (parameter: Parameter): boolean => {
  const kind = kindOf(parameter)
  if (kind === 'address') return !parameter.use.is('connects')
  if (kind !== 'service') return kind === 'plain'
  return (
    !COLLABORATOR.test(parameter.name) &&
    methodsOf(parameter).every(isOfPrimitive) &&
    classMembersOf(parameter).every(({ node }) => node.type === 'ClassProperty')
  )
}

/** The fields of such an object: those of its class, or else those that the code reads. */
export const dataFieldsOf = (parameter: Parameter): readonly Parameter[] => {
  const declared = classMembersOf(parameter).map(({ name, node, file }) => ({
    name,
    type: annotationOf(node, file),
    isOptional: 'optional' in node && node.optional === true,
    hasDefault: false,
    use: parameter.use.member(name),
  }))
  return declared.length === 0 && kindOf(parameter) === 'service' ? fieldsOf(parameter) : declared
}

/** One element, if the parameter takes a list. */
export const elementOf = (parameter: Parameter): Parameter | undefined => {
  const { name, type, use } = parameter
  const shape = shapeOf(type)
  const element = { ...parameter, name: name.replace(/s$/, ''), use: use.element }
  if (shape.kind === 'array') return { ...element, type: shape.of }
  const isList = element.use.is('read') || /\b(?:ids|items|keys)$/.test(asWords(name))
  return type === undefined && isList ? element : undefined
}

/** Writes a single value. */
export const exampleFor = (to: ModuleBuilder, { name, type }: Parameter): string => {
  to.examples.add(name)
  const shape = shapeOf(type)
  if (shape.kind === 'literal') return shape.text
  const words = asWords(name)
  const id = SECOND_PARTY.test(words) ? 2 : 1
  const quantity = MONEY.test(words)
    ? 10
    : COUNT.test(words)
      ? 1
      : ID.test(words)
        ? undefined
        : quantityFor(name)
  if (shape.kind === 'bigint') return `${quantity ?? id}n`
  if (OF_ONE_JOB.test(words))
    return to.choose(
      KEY_QUESTION + name,
      shape.kind === 'number' ? ['requestOf(n)', 'n'] : ['keyOf(n)', 'crypto.randomUUID()'],
    )
  if (shape.kind === 'number') return `${quantity ?? id}`
  if (quantity !== undefined) return shape.kind === 'string' ? `'${quantity}'` : `${quantity}`
  const [, text] = TEXTS.find(([pattern]) => pattern.test(words)) ?? []
  if (text !== undefined) return stringLiteral(text)
  if (shape.kind !== 'string' && /^(?:is|has|should|force|dry)\b/.test(words)) return 'false'
  const texts = [`'${id}'`, `'${markFor('string', id - 1)}'`]
  return to.choose(`value of ${name}`, shape.kind === 'string' ? texts : [...texts, `${id}`])
}
