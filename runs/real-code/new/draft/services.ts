/** Builds what a lock takes besides data: services of its application, and its configuration. */

import { basename } from 'node:path'
import { nameIn } from '../../../files/syntax-tree.ts'
import { bindingsOf } from '../source/declarations.ts'
import type { Declaration, ExportRef, Located } from '../source/declarations.ts'
import { declaredMembers } from '../source/member-reader.ts'
import { nearbyExports } from '../source/nearby-exports.ts'
import {
  constructorParameters,
  injectedFields,
  isFunctionNode,
  lineageOf,
  parametersOf,
  valueIn,
  wordsIn,
} from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { shapeOf } from '../source/type-shape.ts'
import { objectLiteral } from '../text.ts'
import { methodsOf, takesClient } from './client-argument.ts'
import { recipesFor } from './client-recipes.ts'
import { configService, NEST_CONFIG } from './config-service.ts'
import type { ModuleBuilder } from './module-builder.ts'
import { reachedBy, startsAmong, writeStarts } from './object-start.ts'
import { passedService } from './passed-services.ts'
import type { ArgumentPlace, WriteArguments } from './slots.ts'
import { mayCarryData, namesOf, placeholderFor, stubFor } from './stubs.ts'
import { clientArgument } from './write-client.ts'

const STORE_LIKE =
  /redis|valkey|cache|database|db|postgres|prisma|drizzle|store|repo|lock|lease|connection|pool|config|env|setting/i
export const TELEMETRY = /metric|telemetry|trac(?:er|ing)|logg|sentry|prometheus|monitor|audit/i
const SERVICES_DEEP = 4

/** Whether a service may lead to the servers or to their settings. */
export const isStoreLike = (parameter: Parameter): boolean =>
  STORE_LIKE.test(namesOf(parameter)) && !TELEMETRY.test(namesOf(parameter))

/** `new Class(…)`, with the fields that a framework would inject. */
export const constructionOf = (
  to: ModuleBuilder,
  made: string,
  at: Located | undefined,
  place: ArgumentPlace,
  write: WriteArguments,
): string => {
  const fields = (at === undefined ? [] : lineageOf(at)).flatMap(injectedFields)
  if (fields.length === 0) return made
  const values = write(to, fields, { ...place, callers: undefined })
  return `Object.assign(${made}, ${objectLiteral(fields.map(({ name }, index) => [name, `${values[index]}`]))}« as object»)`
}

/** Imports an export of the project. A default export gets the name of its declaration or its file. */
export const importOwn = (to: ModuleBuilder, exported: ExportRef, { node }: Located): string => {
  const own = ('id' in node && nameIn(node.id)) || basename(exported.from).replace(/\W.*/, '')
  return to.import(exported, exported.name === 'default' ? own : exported.name)
}

const ownService = (
  to: ModuleBuilder,
  at: Located,
  exported: ExportRef,
  outer: ArgumentPlace,
  write: WriteArguments,
): string =>
  to.once(at.node, () => {
    const name = importOwn(to, exported, at)
    const variable = name.charAt(0).toLowerCase() + name.slice(1)
    const place = { id: name, within: [...outer.within, at.node], reached: outer.reached }
    const [lineage, node] = [lineageOf(at), valueIn(at.node)]
    if (isFunctionNode(node))
      return to.declare(
        'service',
        `await ${name}(${write(to, parametersOf({ ...at, node }), place).join(', ')})`,
      )
    if (lineage.length === 0) return name
    const made = `new ${name}(${write(to, constructorParameters(lineage), place).join(', ')})`
    const object = to.declare(variable, constructionOf(to, made, at, place, write))
    writeStarts(to, object, startsAmong(lineage.flatMap((one) => declaredMembers(one))))
    return object
  })

/** The classes near the lock that implement an interface, extend an abstract class, or have all methods that it calls. */
const implementationsOf = (to: ModuleBuilder, parameter: Parameter): readonly Declaration[] => {
  const [typeName] = wordsIn(parameter.type?.node)
  const called = methodsOf(parameter)
  const shape = shapeOf(parameter.type)
  if (shape.kind === 'package' || (takesClient(parameter) && shape.kind !== 'object')) return []
  return nearbyExports(to.target.file).filter(({ at, exported }) => {
    const [own] = lineageOf(at)
    if (own === undefined || /fake|mock|noop|memory/i.test(exported.name)) return false
    if (to.draft.candidate.owners.some((one) => one.at?.node === own.node)) return false
    const parents = [own.node.superClass ?? [], own.node.implements ?? []].flat().flatMap(wordsIn)
    const names = declaredMembers(own).map(({ name }) => name)
    return (
      parents.some((name) => name === typeName) ||
      (called.length > 0 && called.every((name) => names.includes(name)))
    )
  })
}

const importsClient = ({ file }: Located): boolean =>
  file !== undefined &&
  [...bindingsOf(file).imports.values()].some((one) => recipesFor(one).length > 0)

/** Whether a class of the project has a client of its own, or takes nothing. */
export const isSelfContained = (at: Located): boolean =>
  importsClient(at) || constructorParameters(lineageOf(at)).length === 0

/** Writes a client or an object with methods. What is not on the way to the servers gets a stub. */
export const serviceArgument = (
  to: ModuleBuilder,
  parameter: Parameter,
  place: ArgumentPlace,
  write: WriteArguments,
): string => {
  const shape = shapeOf(parameter.type)
  if (
    shape.kind === 'package' &&
    shape.from === NEST_CONFIG.from &&
    shape.name === NEST_CONFIG.name
  )
    return configService(to, parameter)
  const isClient = takesClient(parameter)
  const isConcrete =
    'at' in shape && !isClient && !('abstract' in shape.at.node && shape.at.node.abstract)
  const found: readonly Declaration[] = isConcrete ? [shape] : implementationsOf(to, parameter)
  const own = found.flatMap(({ at, exported }) => {
    if (!at || !exported || place.within.includes(at.node) || place.within.length >= SERVICES_DEEP)
      return []
    return () => {
      to.guesses.add(`\`${parameter.name}\` is your ${importOwn(to, exported, at)}.`)
      return ownService(
        to,
        at,
        exported,
        { ...place, reached: reachedBy(at, parameter.use.members('read')) },
        write,
      )
    }
  })
  const hasData = mayCarryData(to, parameter)
  const stub = (): string => (hasData ? placeholderFor : stubFor)(to, parameter)
  const client = (): string => clientArgument(to, parameter, place, write)
  const matters =
    hasData ||
    isStoreLike(parameter) ||
    (!TELEMETRY.test(namesOf(parameter)) && found.some(({ at }) => at && isSelfContained(at)))
  // The Redis modules of NestJS hand out their client by such a method.
  const getter = methodsOf(parameter).find((name) =>
    /^get(?:Client|OrThrow|OrNil|Redis\w*|Connection)$/.test(name),
  )
  const holder =
    getter === undefined || !/redis/i.test(namesOf(parameter))
      ? []
      : [
          () =>
            `{ ${getter}: () => ${clientArgument(to, { ...parameter, name: 'redis', type: undefined }, { id: place.id, within: [parameter] }, write)} }« as never»`,
        ]
  const readings = isClient
    ? [client, ...own]
    : matters
      ? [passedService(to, parameter.name, place) ?? [], ...own, ...holder, stub].flat()
      : [stub, ...own]
  const isUnused =
    place.reached?.has(parameter.name) === false && !(isClient && /redis/i.test(namesOf(parameter)))
  if (isUnused)
    return to.choose(`service ${place.id}`, [
      stub,
      ...readings.slice(0, Number(readings[0] !== stub)),
    ])()
  if (matters && !isClient && readings.length === 1) to.unbuilt.add(parameter.name)
  return to.choose(`service ${place.id}`, readings)()
}
