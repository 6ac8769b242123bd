/** Completes the parameters of a function with what its body does with them: the options that it reads, and those that it needs. */

import { OPTIONS } from './arguments.ts'
import { functionParameters, listAt, parametersFrom } from './function-signature.ts'
import type { Parameter, AnyFunction } from './function-signature.ts'

/** The clear names of a client. An optional field such as `minConnections` or `closeClient` is something else. */
const CLIENT_FIELD = /^(?:(?:io)?redis|(?:redis_?)?(?:clients?|conn|connection|instances?))$/i

/** The call that creates a client, also as compilers write it, up to its first argument. */
const CREATES = String.raw`(?:\bcreateClient\)?|\bnew\s+[\w$.]*redis[\w$.]*)\(\s*`

/** A pattern for a variable or a path such as `options.key`, which may be a field of `this`. */
const patternOf = (path: string): string =>
  String.raw`(?:\bthis\.|(?<![\w$.]))${path.replaceAll(/[$.]/g, String.raw`\$&`)}(?![\w$])`

/** Whether the code works without this value: it tests it, or has a default. A test that throws shows the opposite. */
const isTested = (path: string, source: string): boolean => {
  const value = patternOf(path)
  const tests = [
    String.raw`${value}\s*(?:\?|\|\||&&|[!=]==?\s*(?:null|undefined|void 0))`,
    String.raw`(?:\bif\s*\(|typeof\s+)${value}\s*[)=!]`,
  ]
  const refusal = String.raw`(?:!|typeof\s+)${value}[^{};]*\)\s*\{?\s*throw\b|\bassert\(${value}`
  return new RegExp(tests.join('|')).test(source) && !new RegExp(refusal).test(source)
}

/** Whether the code creates a client from this value, or from each of its elements. */
const isAddress = (path: string, source: string): boolean => {
  const value = patternOf(path)
  return new RegExp(
    String.raw`${CREATES}${value}\s*[,)]|${value}\.map\([^;]{1,20}=>\s*${CREATES}`,
    'i',
  ).test(source)
}

/** The fields that the code reads of an object: `options.key`, `this.options.ttl ?? 10`, `const { key } = options`. */
const fieldsRead = (
  name: string,
  source: string,
  passedOn: readonly string[],
): readonly Parameter[] => {
  const object = patternOf(name)
  const used = (path: string, field: Parameter): Parameter => ({
    ...field,
    isOptional: field.isOptional || passedOn.includes(path) || isTested(path, source),
    isAddress: isAddress(path, source),
  })
  const read = source.matchAll(new RegExp(String.raw`${object}\??\.([\w$]+)`, 'g'))
  const takenApart = source.matchAll(new RegExp(String.raw`\{[^{}]*\}\s*=\s*${object}(?!\.)`, 'g'))
  const fields = [
    ...[...read].map(([, field = '']) =>
      used(`${name}.${field}`, { name: field, isOptional: false, fields: [] }),
    ),
    ...[...takenApart]
      .flatMap(({ index }) => parametersFrom(source, index))
      .map((field) => used(field.name, field)),
  ]
  return fields.filter((field) => field === fields.find((first) => first.name === field.name))
}

/** @param passedOn the arguments that the code passes to optional parameters of another function */
const withUse = (
  parameter: Parameter,
  source: string,
  passedOn: readonly string[] = [],
): Parameter => {
  const { name } = parameter
  if (parameter.fields.length > 0) return parameter
  if (!OPTIONS.test(name)) return { ...parameter, isAddress: isAddress(name, source) }
  const isOptional = parameter.isOptional || passedOn.includes(name) || isTested(name, source)
  const read = fieldsRead(name, source, passedOn)
  const isClient = (field: Parameter): boolean => CLIENT_FIELD.test(field.name)
  const needed = read.filter((field) => !field.isOptional && (!isOptional || isClient(field)))
  // Several optional clients are alternatives.
  const client = needed.some(isClient) ? undefined : read.find(isClient)
  return {
    ...parameter,
    isOptional,
    fields: read.filter((field) => needed.includes(field) || field === client),
  }
}

/** The parameters of a function or method, given as a value or as source text. */
export const usedParametersOf = (method: AnyFunction | string): readonly Parameter[] =>
  functionParameters(method).map((parameter) => withUse(parameter, String(method)))

/** The parameters of the constructor of a class, which may be inherited. */
export const constructorParametersOf = (constructed: AnyFunction): readonly Parameter[] => {
  const source = String(constructed)
  if (!source.startsWith('class')) return usedParametersOf(constructed)
  const parent = Object.getPrototypeOf(constructed) as AnyFunction
  const inherited = String(parent).startsWith('class') ? constructorParametersOf(parent) : []
  const listOf = (call: RegExp): number | undefined => {
    const found = call.exec(source)
    return found === null ? undefined : found.index + found[0].length - 1
  }
  const [own, ofParent] = [listOf(/\bconstructor\s*\(/), listOf(/\bsuper\s*\(/)]
  if (own === undefined) return inherited
  const passed = ofParent === undefined ? [] : listAt(source, ofParent)
  const passedOn = passed.filter((_, index) => inherited[index]?.isOptional === true)
  return parametersFrom(source, own).map((parameter) => withUse(parameter, source, passedOn))
}
