/** A job without types may only pass a parameter on. The functions that get it then show whether it is an object or a list. */

import type { Node } from '@babel/types'
import { nodesIn } from '../../../files/syntax-tree.ts'
import type { Candidate } from '../draft/draft.ts'
import { kindOf } from '../draft/parameter-kind.ts'
import { declarationOf, dottedName } from '../source/declarations.ts'
import type { Located } from '../source/declarations.ts'
import { parametersOf, valueIn } from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'

/** A parameter, and those that receive its value. */
const receiversOf = (
  parameter: Parameter,
  { node, file }: Located,
  seen: Set<Node>,
): readonly Parameter[] => {
  if (seen.has(node)) return []
  seen.add(node)
  const further = nodesIn(node).flatMap((call) => {
    if (call.type !== 'CallExpression' || call.callee.type !== 'Identifier') return []
    const declared = declarationOf(file, call.callee.name)?.at
    const callee = declared && { ...declared, node: valueIn(declared.node) }
    const place = call.arguments.findIndex((one) => dottedName(one) === parameter.name)
    const receiver = callee && parametersOf(callee)[place]
    return callee && receiver ? receiversOf(receiver, callee, seen) : []
  })
  return [parameter, ...further]
}

const hasParts = (one: Parameter): boolean => kindOf(one) !== 'plain' || one.use.element.is('read')

export const withPassedUses = (candidate: Candidate): Candidate => {
  const { called } = candidate
  const parameters = called.parameters.map((one) => {
    const receivers =
      called.at && one.type === undefined ? receiversOf(one, called.at, new Set()) : []
    return { ...one, use: (receivers.find(hasParts) ?? one).use }
  })
  return { ...candidate, called: { ...called, parameters } }
}
