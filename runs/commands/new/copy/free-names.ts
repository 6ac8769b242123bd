/** Finds the places at which a declaration has a name from the top level of its file, its own included. */

import type { Identifier, Node } from '@babel/types'
import { childrenOf } from '../../../files/syntax-tree.ts'

export interface FreeName {
  readonly node: Identifier
  /** Whether it is also a key, as in `{ paces }`. */
  readonly isShorthand: boolean
}

/** The variables that a parameter or a statement introduces. */
const boundBy = (node: Node): readonly string[] => {
  if (node.type === 'Identifier') return [node.name]
  if (node.type === 'VariableDeclarator') return boundBy(node.id)
  if (node.type === 'AssignmentPattern') return boundBy(node.left)
  if (node.type === 'ObjectProperty') return boundBy(node.value)
  const isList = /^(VariableDeclaration|ObjectPattern|ArrayPattern|RestElement)$/.test(node.type)
  return isList ? childrenOf(node).flatMap(boundBy) : []
}

/** The variables that exist only within a function, a block or a loop. */
const localsOf = (node: Node): readonly string[] =>
  [
    ...('params' in node ? node.params : []),
    ...('parameters' in node ? node.parameters : []),
    ...childrenOf(node).filter(({ type }) => type === 'VariableDeclaration'),
  ].flatMap(boundBy)

/** The child that names a field, not a variable. */
const fieldOf = (node: Node): Node | undefined => {
  if ('computed' in node && node.computed === true) return undefined
  if (node.type === 'TSQualifiedName') return node.right
  return 'key' in node ? node.key : 'property' in node ? node.property : undefined
}

export const freeNamesIn = (node: Node, isShorthand = false): readonly FreeName[] => {
  const locals = localsOf(node)
  const below = childrenOf(node)
    .filter((child) => child !== fieldOf(node))
    .flatMap((child) => freeNamesIn(child, node.type === 'ObjectProperty' && node.shorthand))
    .filter((one) => !locals.includes(one.node.name))
  return node.type === 'Identifier' ? [{ node, isShorthand }, ...below] : below
}
