/** Says which dependencies of a NestJS service its code needs. The others get stubs, so that their modules need not start. */

import type { Node } from '@babel/types'
import { takesClient } from '../draft/client-argument.ts'
import type { Target } from '../draft/draft.ts'
import { reachedBy } from '../draft/object-start.ts'
import { kindOf } from '../draft/parameter-kind.ts'
import { isSelfContained, isStoreLike, TELEMETRY } from '../draft/services.ts'
import { mayCarryData, namesOf } from '../draft/stubs.ts'
import type { Located } from '../source/declarations.ts'
import {
  constructorParameters,
  injectedFields,
  isFunctionNode,
  lineageOf,
  membersOfClass,
  wordsIn,
} from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { shapeOf } from '../source/type-shape.ts'
import { decoratorsOf } from './module-entries.ts'

/** A parameter of the constructor, or an injected field. */
interface Dependency {
  readonly parameter: Parameter
  readonly at: Located
  /** The expression for its token, if the source has one. */
  readonly token: Located | undefined
  readonly isNeeded: boolean
}

const injectorsOf = (node: Node) =>
  [node, ...('parameter' in node ? [node.parameter] : [])]
    .flatMap(decoratorsOf)
    .filter(({ name }) => name !== 'Optional')

/**
 * The dependency at a place of a class.
 *
 * @param members those of the class that are used; all if there is none
 */
export const dependencyAt = (
  target: Target,
  ofClass: Located,
  members: readonly string[],
  place: number | string,
): Dependency | undefined => {
  const lineage = lineageOf(ofClass)
  const isField = typeof place === 'string'
  const member = lineage
    .flatMap(membersOfClass)
    .find(({ name }) => name === (isField ? place : 'constructor'))
  const node = isField
    ? member?.node
    : isFunctionNode(member?.node)
      ? member.node.params[place]
      : undefined
  const parameter = isField
    ? lineage.flatMap(injectedFields).find(({ name }) => name === place)
    : constructorParameters(lineage)[place]
  if (member === undefined || node === undefined || parameter === undefined) return undefined
  const [injector] = injectorsOf(node)
  const type = parameter.type?.node
  const named = injector?.name === 'Inject' ? injector.given[0] : undefined
  const isByType = injector === undefined || (injector.name === 'Inject' && named === undefined)
  const token = isByType && type?.type === 'TSTypeReference' ? type.typeName : named
  const shape = shapeOf(parameter.type)
  const names = [namesOf(parameter), ...wordsIn(injector?.node)].join()
  const matters =
    mayCarryData({ target }, parameter) ||
    (!TELEMETRY.test(names) &&
      kindOf(parameter) !== 'logger' &&
      (!isByType ||
        isStoreLike(parameter) ||
        takesClient(parameter) ||
        (shape.kind === 'class' && isSelfContained(shape.at))))
  return {
    parameter,
    at: { node, file: member.file },
    token: token && { node: token, file: member.file },
    isNeeded: matters && reachedBy(ofClass, members)?.has(parameter.name) !== false,
  }
}
