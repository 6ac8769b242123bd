/** Says what kind of value a parameter takes: by its type, or else by its use and its name. */

import { nameIn, nodesIn } from '../../../files/syntax-tree.ts'
import type { Member } from '../source/member-reader.ts'
import type { Parameter } from '../source/signatures.ts'
import { shapeOf } from '../source/type-shape.ts'
import { methodsOf, takesClient } from './client-argument.ts'

const OPTIONS =
  /^(?:options?|opts?|config|settings|params|deps)$|[a-z](?:Options|Opts|Config|Settings)$/
const CALLBACK =
  /^(?:fn|f|cb|func|callback|done|work|handler|routine|on[A-Z]\w+)$|[a-z](?:Fn|Callback)$/
const NO_WORK =
  /^(?:on|should|is|get|create|make|generate)[A-Z]|^(?:log|logger|now|clock|sleep|fallback|random)/
const LOGGER = /^_?log$|logger/i
const ADDRESS =
  /(?:ur[il]|dsn|conn(?:ection)?_?str(?:ing)?|^host|[a-z]_?host|^port|redis_?port|db_?port)$/i

export const isOfPrimitive = (name: string): boolean =>
  ['', [], 0].some((value) => name in Object(value))

export type ParameterKind =
  | 'address'
  | 'client'
  | 'logger'
  | 'function'
  /** An object with methods. */
  | 'service'
  /** An object with data. */
  | 'record'
  | 'plain'

export const kindOf = (parameter: Parameter): ParameterKind => {
  const { name, use, type } = parameter
  const { kind } = shapeOf(type)
  if (use.is('connects') && (type === undefined || !takesClient(parameter))) return 'address'
  if (ADDRESS.test(name) && ['string', 'number', 'unknown'].includes(kind)) return 'address'
  if (kind === 'function') return 'function'
  if (LOGGER.test(name)) return use.is('called') ? 'function' : 'logger'
  if (takesClient(parameter)) return 'client'
  if (kind === 'class' || kind === 'typeof') return 'service'
  if (kind !== 'object' && kind !== 'unknown' && kind !== 'package') return 'plain'
  if (use.is('called') || (kind !== 'object' && CALLBACK.test(name))) return 'function'
  const methods = methodsOf(parameter).filter((one) => !isOfPrimitive(one))
  const hasData = fieldsOf(parameter).some((field) => !methods.includes(field.name))
  const isOptions = OPTIONS.test(name) && !methods.some((one) => /^get(?:OrThrow)?$/.test(one))
  if (isOptions || (hasData && (kind === 'object' || methods.length === 0))) return 'record'
  if (methods.length > 0 && methods.every((one) => /^on[A-Z]/.test(one))) return 'record'
  const isKey = /(?:id|key|name|type|scope)$/i.test(name)
  return methods.length > 0 || (kind !== 'unknown' && !isKey) ? 'service' : 'plain'
}

/** The fields of a record: those of its type, or else those that the code reads. */
export const fieldsOf = (parameter: Parameter): readonly Parameter[] => {
  const shape = shapeOf(parameter.type)
  const read = parameter.use.members('read').filter((name) => !isOfPrimitive(name))
  const members =
    shape.kind === 'object'
      ? shape.members
      : read.map((name) => ({ name, type: undefined, isOptional: isOptional(parameter) }))
  return members.map((member) => ({
    ...member,
    hasDefault: false,
    use: parameter.use.member(member.name),
  }))
}

/** Without a type, a parameter is optional if the code works without it. */
export const isOptional = (parameter: Parameter): boolean =>
  parameter.isOptional || (parameter.type === undefined && parameter.use.isDispensable)

/** The parameters, each followed by its fields. */
export const withFields = (parameters: readonly Parameter[]): readonly Parameter[] =>
  parameters.flatMap((one) => [one, ...(kindOf(one) === 'record' ? fieldsOf(one) : [])])

/** The name of the callback that a function may run while it holds the lock. */
export const workOf = ({ parameters, kind }: Member): string | undefined => {
  if (kind !== 'function') return undefined
  const callbacks = withFields(parameters).filter((one) => {
    const shape = shapeOf(one.type)
    const isProvider =
      shape.kind === 'function' &&
      nodesIn(shape.of?.node).some((node) => /redis|client|pool/i.test(nameIn(node) ?? ''))
    return (
      kindOf(one) === 'function' &&
      !isProvider &&
      (!NO_WORK.test(one.name) || /^on(?:Lock(?:ed)?|(?:Lock)?Acquired?)$/.test(one.name))
    )
  })
  const required = callbacks.filter((one) => !one.isOptional)
  return (
    required.find(({ name }) => CALLBACK.test(name)) ??
    required[0] ??
    callbacks.find((one) => parameters.includes(one))
  )?.name
}
