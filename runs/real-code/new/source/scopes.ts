/** Finds what surrounds a node of a file, and where a local name is declared. */

import type { Node } from '@babel/types'
import { childrenOf, nameIn, nodesIn, parseFile } from '../../../files/syntax-tree.ts'
import { propertiesIn } from './declarations.ts'
import type { Located } from './declarations.ts'
import { isFunctionNode } from './signatures.ts'

const parents = new WeakMap<Node, Node>()
/** The trees whose nodes are in `parents`. */
const linked = new WeakSet<Node>()

/** The nodes around a node, the innermost first. */
export const ancestorsOf = ({ node, file }: Located): readonly Node[] => {
  const tree = parents.has(node) || file === undefined ? undefined : parseFile(file)
  if (tree !== undefined && !linked.has(tree)) {
    linked.add(tree)
    for (const one of nodesIn(tree)) for (const child of childrenOf(one)) parents.set(child, one)
  }
  const found: Node[] = []
  for (let one = parents.get(node); one !== undefined; one = parents.get(one)) found.push(one)
  return found
}

/** The place of a name in a pattern: `['a', 'b']` in `{ a: { b } }`. */
interface InPattern {
  readonly path: readonly string[]
  /** Its default. */
  readonly fallback?: Node
}

const placeIn = (pattern: Node, name: string): InPattern | undefined => {
  if (pattern.type === 'Identifier') return pattern.name === name ? { path: [] } : undefined
  if (pattern.type === 'TSParameterProperty') return placeIn(pattern.parameter, name)
  if (pattern.type === 'AssignmentPattern') {
    const inner = placeIn(pattern.left, name)
    return inner?.path.length === 0 ? { ...inner, fallback: pattern.right } : inner
  }
  for (const [key, value] of propertiesIn(pattern)) {
    const inner = placeIn(value, name)
    if (inner !== undefined) return { ...inner, path: [key, ...inner.path] }
  }
  // What a list or a rest gives it is not followed.
  const isRest = (node: Node): boolean =>
    node.type === 'RestElement' || node.type === 'ArrayPattern'
  const rests = [pattern, ...childrenOf(pattern)].filter(isRest)
  return rests.flatMap(nodesIn).some((one) => nameIn(one) === name) ? { path: ['?'] } : undefined
}

/** A parameter, a variable, or the declaration of a function, a class or an enum. */
export interface Binding extends InPattern {
  readonly node: Node
  /** The function or block in which it is visible. */
  readonly scope: Node
}

const declaredIn = (scope: Node): readonly Node[] =>
  childrenOf(scope)
    .map((one) => ('declaration' in one && one.declaration) || one)
    .flatMap((one): readonly Node[] =>
      one.type === 'VariableDeclaration' ? one.declarations : [one],
    )
    .filter(({ type }) => type !== 'TSTypeAliasDeclaration' && type !== 'TSInterfaceDeclaration')
    .filter(({ type }) => type !== 'TSDeclareFunction')

/** The binding of a name in one function or block. */
export const bindingIn = (scope: Node, name: string): Binding | undefined => {
  for (const node of isFunctionNode(scope) ? scope.params : declaredIn(scope)) {
    const pattern = isFunctionNode(scope) ? node : 'id' in node ? node.id : undefined
    const place = pattern ? placeIn(pattern, name) : undefined
    if (place !== undefined) return { ...place, node, scope }
  }
  return undefined
}

/** The binding of a name at this place; undefined for an import or a global. */
export const bindingAt = (at: Located, name: string): Binding | undefined => {
  for (const scope of ancestorsOf(at)) {
    const found = bindingIn(scope, name)
    if (found !== undefined) return found
  }
  return undefined
}

/** `c` of `a.b().c`, or a plain name. */
export const lastNameOf = (node: Node): string | undefined =>
  'property' in node && 'computed' in node && !node.computed
    ? nameIn(node.property)
    : node.type === 'Identifier'
      ? node.name
      : undefined

/** The expressions that a function returns. */
export const resultsOf = (at: Located): readonly Node[] => {
  const { node, file } = at
  if (!isFunctionNode(node)) return []
  if (node.body.type !== 'BlockStatement') return [node.body]
  return nodesIn(node.body).flatMap((one) =>
    one.type === 'ReturnStatement' && ancestorsOf({ node: one, file }).find(isFunctionNode) === node
      ? (one.argument ?? [])
      : [],
  )
}
