/** Writes the arguments of a call. */

import { DATABASE_URL } from '../../adapter/backends/postgres/postgres-templates.ts'
import type { Parameter } from '../source/signatures.ts'
import { shapeOf } from '../source/type-shape.ts'
import { objectLiteral } from '../text.ts'
import { storeOf, takesClient } from './client-argument.ts'
import { dataFieldsOf, elementOf, exampleFor, isData } from './example-values.ts'
import type { ModuleBuilder } from './module-builder.ts'
import { fieldsOf, isOptional, kindOf } from './parameter-kind.ts'
import { isPassed, passedOption } from './passed-values.ts'
import { isStoreLike, serviceArgument } from './services.ts'
import { quantityFor, slotArgument } from './slots.ts'
import type { ArgumentPlace } from './slots.ts'
import { loggerArgument, mayCarryData, placeholderFor } from './stubs.ts'
import { clientArgument } from './write-client.ts'

/** Arguments that the form of the module prescribes, by the name of their parameter. */
export type Prescribed = ReadonlyMap<string, string>

const NESTING_MAX = 8

const addressArgument = (
  to: ModuleBuilder,
  { name, type }: Parameter,
  { id }: ArgumentPlace,
): string => {
  const isSql = !/redis/i.test(name) && storeOf(to.target) === 'sql'
  const url = isSql ? DATABASE_URL : `'redis://redis'`
  if (/host$/i.test(name)) return isSql ? `'postgres'` : `'redis'`
  if (/port$/i.test(name)) return isSql ? '5432' : '6379'
  if (/(?:servers|nodes|urls|redises|clients|instances)$/i.test(name))
    return `['redis://redis-1', 'redis://redis-2', 'redis://redis-3']`
  const settings = isSql ? `{ connectionString: ${url} }` : `{ host: 'redis', port: 6379 }`
  const isText =
    type === undefined ? !/config|opt|settings/i.test(name) : shapeOf(type).kind === 'string'
  return to.choose(`address of ${id}`, isText ? [url, settings] : [settings, url])
}

const functionArgument = (
  to: ModuleBuilder,
  parameter: Parameter,
  place: ArgumentPlace,
): string => {
  const { name } = parameter
  const shape = shapeOf(parameter.type)
  const result = {
    ...parameter,
    name: name.replace(/^(?:get|create|make)|Factory$|Provider$/, ''),
    type: shape.kind === 'function' ? shape.of : undefined,
  }
  if (takesClient(result))
    return `() => ${clientArgument(to, result, { id: place.id, within: [parameter] }, argumentsFor)}`
  if (/^(?:now|clock)/.test(name))
    return shapeOf(result.type).kind === 'literal' ? '() => new Date()' : 'Date.now'
  if (/^(?:sleep|delay|wait)/.test(name))
    return '(ms«: number») => new Promise«<void>»((wake) => setTimeout(wake, ms))'
  if (shapeOf(result.type).kind === 'string')
    return `() => ${slotArgument(to, name, 'string', { ...place, job: undefined, callers: undefined })}`
  if (mayCarryData(to, parameter)) {
    to.unbuilt.add(name)
    return placeholderFor(to, parameter)
  }
  to.stubbed.add(name)
  return '«(»async () => {}«) as never»'
}

const plainArgument = (to: ModuleBuilder, parameter: Parameter, place: ArgumentPlace): string => {
  const { name } = parameter
  const shape = shapeOf(parameter.type)
  const option = passedOption(to, parameter, place)
  if (option !== undefined) return option
  const type = typeof place.callers?.constant?.value
  if (shape.kind === 'unknown' && (type === 'string' || type === 'number'))
    return slotArgument(to, name, type, place)
  if (shape.kind === 'literal') {
    to.guesses.add(`\`${name}\` is ${shape.text.replace(/«.*»/, '')}.`)
    return shape.text
  }
  if (shape.kind === 'array')
    return `[${plainArgument(to, { ...parameter, name: name.replace(/s$/, ''), type: shape.of }, place)}]`
  if (/^now(?:Ms)?$/.test(name)) return 'Date.now()'
  if (shape.kind === 'string' || shape.kind === 'number' || shape.kind === 'bigint')
    return slotArgument(to, name, shape.kind, place)
  if (quantityFor(name) !== undefined) return slotArgument(to, name, 'number', place)
  if (/signal$/i.test(name)) return 'new AbortController().signal'
  const readings = ['string', 'number', 'list'] as const
  const isList = /(?:names|keys|resources|ids)$/i.test(name)
  const reading = to.choose(`type of ${place.id}`, isList ? readings.toReversed() : readings)
  const text = slotArgument(to, name, reading === 'number' ? reading : 'string', place)
  return `${reading === 'list' ? `[${text}]` : text}${parameter.type === undefined ? '' : '« as never»'}`
}

/** Writes the arguments of one function. */
class ArgumentWriter {
  private readonly to: ModuleBuilder
  private readonly prescribed: Prescribed
  /** Several optional ways to connect are alternatives, so only the first is used. */
  private isConnected = false

  constructor(to: ModuleBuilder, prescribed: Prescribed) {
    this.to = to
    this.prescribed = prescribed
  }

  /** An argument for each parameter; undefined for one that is left out. */
  writeAll(
    parameters: readonly Parameter[],
    place: ArgumentPlace,
  ): readonly (string | undefined)[] {
    this.isConnected ||= parameters.some((one) => !isOptional(one) && kindOf(one) === 'client')
    return parameters.map((parameter, index) => {
      const callers = place.callers?.of(index, parameter.name)
      const inner = { ...place, id: `${place.id}.${parameter.name}`, callers }
      const isOwn = place.within.length === 0
      if (!this.isNeeded(parameter, inner)) {
        if (isOwn) this.to.omitted.add(parameter.name)
        return undefined
      }
      const text = this.prescribed.get(parameter.name) ?? this.write(parameter, inner)
      if (isOwn) this.to.passed.set(parameter.name, text)
      return text
    })
  }

  /** Defaults are left alone. An optional client is passed, because the lock may do nothing without it. */
  private isNeeded(parameter: Parameter, place: ArgumentPlace): boolean {
    if (this.prescribed.has(parameter.name) || !isOptional(parameter)) return true
    const kind = kindOf(parameter)
    if (kind === 'record')
      return fieldsOf(parameter).some(
        (field, index) =>
          kindOf(field) !== 'record' &&
          this.isNeeded(
            { ...field, isOptional: true },
            { ...place, callers: place.callers?.of(index, field.name) },
          ),
      )
    if (kind === 'plain' && isPassed(parameter, place)) return true
    if (parameter.hasDefault) return false
    if (this.isOfJob(parameter, place)) return !parameter.isOptional
    // JavaScript also tests a key to refuse the call, or to wrap it in a list.
    if (kind === 'plain')
      return (
        !parameter.isOptional &&
        this.to.choose(
          `pass ${place.id}`,
          place.id.split('.').length === 2 && quantityFor(parameter.name) === undefined
            ? [true, false]
            : [false, true],
        )
      )
    const connects =
      kind === 'client' || kind === 'address' || (kind === 'service' && isStoreLike(parameter))
    if (!connects || (this.isConnected && !this.to.target.isJob)) return false
    const isRare = place.isOfCall === true && parameter.isOptional
    return this.to.choose(`pass ${parameter.name}`, isRare ? [false, true] : [true, false])
  }

  /** Whether it is part of the data with which a job is called. */
  private isOfJob(parameter: Parameter, { isOfCall }: ArgumentPlace): boolean {
    return this.to.target.isJob && isOfCall === true && isData(parameter)
  }

  private record(all: readonly Parameter[], place: ArgumentPlace): string {
    const fields = place.id.split('.').length > NESTING_MAX ? [] : all
    const values = this.writeAll(fields, { ...place, reached: undefined })
    return objectLiteral(
      fields.flatMap(({ name }, index) =>
        values[index] === undefined ? [] : [[name, values[index]] as const],
      ),
    )
  }

  private example(parameter: Parameter, place: ArgumentPlace): string {
    const element = elementOf(parameter)
    if (element !== undefined) return `[${this.write(element, place)}]`
    const fields = dataFieldsOf(parameter)
    const { kind } = shapeOf(parameter.type)
    const text = fields.length > 0 ? this.record(fields, place) : exampleFor(this.to, parameter)
    const isUnread = parameter.type !== undefined && ['package', 'unknown', 'typeof'].includes(kind)
    return isUnread ? `${text}« as never»` : text
  }

  private write(parameter: Parameter, place: ArgumentPlace): string {
    if (this.isOfJob(parameter, place)) return this.example(parameter, place)
    const { to } = this
    const kind = kindOf(parameter)
    this.isConnected ||= kind === 'client' || kind === 'address'
    switch (kind) {
      case 'address':
        return addressArgument(to, parameter, place)
      case 'client':
      case 'service':
        return serviceArgument(to, parameter, place, argumentsFor)
      case 'logger':
        return loggerArgument(to, parameter)
      case 'function':
        return functionArgument(to, parameter, place)
      case 'plain':
        return plainArgument(to, parameter, place)
      case 'record':
        return this.record(fieldsOf(parameter), place)
    }
  }
}

/** The arguments of a call, without the optional ones at its end. */
export const argumentsFor = (
  to: ModuleBuilder,
  parameters: readonly Parameter[],
  place: ArgumentPlace,
  prescribed: Prescribed = new Map(),
): readonly string[] => {
  const values = new ArgumentWriter(to, prescribed).writeAll(parameters, place)
  return values
    .slice(0, values.findLastIndex((value) => value !== undefined) + 1)
    .map((value, index) => {
      const skipped = parameters[index] as Parameter
      return value ?? (kindOf(skipped) === 'record' && !skipped.isOptional ? '{}' : 'undefined')
    })
}
