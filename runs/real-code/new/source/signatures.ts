/** Reads the parameters of functions, and the members of classes. */

import type { Class, Function as FunctionNode, Node } from '@babel/types'
import { nameIn, nodesIn, withoutTypes } from '../../../files/syntax-tree.ts'
import { declarationOf, dottedName } from './declarations.ts'
import type { Located } from './declarations.ts'
import { ValueUse } from './value-use.ts'

/** A parameter, or a field of one. */
export interface Parameter {
  readonly name: string
  readonly type: Located | undefined
  readonly isOptional: boolean
  readonly hasDefault: boolean
  readonly use: ValueUse
}

export const isClassNode = (node: Node | undefined): node is Class =>
  node?.type === 'ClassDeclaration' || node?.type === 'ClassExpression'

export const isFunctionNode = (node: Node | undefined): node is FunctionNode =>
  node !== undefined && 'params' in node && 'body' in node

/** The value of a variable or a property; any other node is its own value. */
export const valueIn = (node: Node): Node => {
  if (node.type === 'VariableDeclarator') return withoutTypes(node.init ?? node)
  const isProperty = node.type === 'ClassProperty' || node.type === 'ObjectProperty'
  return withoutTypes(isProperty ? (node.value ?? node) : node)
}

/** The declared type of a parameter or a property. */
export const annotationOf = (node: Node, file: string | undefined): Located | undefined =>
  'typeAnnotation' in node && node.typeAnnotation?.type === 'TSTypeAnnotation'
    ? { node: node.typeAnnotation.typeAnnotation, file }
    : undefined

/** @param scope where the parameters are used: for a constructor, its class */
export const parametersOf = ({ node, file }: Located, scope = node): readonly Parameter[] => {
  if (!isFunctionNode(node)) return []
  const patterns = node.params
    .map((one) => (one.type === 'TSParameterProperty' ? one.parameter : one))
    .filter((one) => nameIn(one) !== 'this')
  const uses = ValueUse.of(patterns, scope)
  return patterns.map((pattern, place) => {
    const hasDefault = pattern.type === 'AssignmentPattern'
    const target = hasDefault ? pattern.left : pattern
    const isRest = target.type === 'RestElement'
    const [type, use] = [annotationOf(target, file), uses[place] as ValueUse]
    const isMarked = 'optional' in target && target.optional === true
    return {
      // TypeScript writes `key_1` for `key` if it compiles an async function for an old target.
      name: nameIn(isRest ? target.argument : target)?.replace(/_\d$/, '') ?? 'options',
      type: isRest ? undefined : type,
      isOptional: hasDefault || isRest || isMarked,
      hasDefault,
      use,
    }
  })
}

const PARENTS_MAX = 5

/** A class, and the classes of the project from which it inherits. */
export const lineageOf = (at: Located, left = PARENTS_MAX): readonly Located<Class>[] => {
  const node = valueIn(at.node)
  if (!isClassNode(node)) return []
  const name = node.superClass && dottedName(node.superClass)
  const parent = name && left > 0 ? declarationOf(at.file, name)?.at : undefined
  return [{ ...at, node }, ...(parent === undefined ? [] : lineageOf(parent, left - 1))]
}

/** A method, a getter or a field. */
export interface ClassMember extends Located {
  readonly name: string
  readonly isPublic: boolean
  readonly isStatic: boolean
}

/** The members of a class, without the signatures of overloads. */
export const membersOfClass = ({ node, file }: Located<Class>): readonly ClassMember[] =>
  node.body.body.flatMap((member) => {
    if (!('key' in member) || member.type === 'TSDeclareMethod') return []
    const name = nameIn(member.key) ?? '#computed'
    const access = ('accessibility' in member && member.accessibility) || 'public'
    const isPublic = access === 'public' && !/^[#_]/.test(name)
    return { name, node: member, file, isPublic, isStatic: member.static }
  })

/** The parameters of the first constructor among a class and its parents. */
export const constructorParameters = (lineage: readonly Located[]): readonly Parameter[] => {
  for (const { node, file } of lineage) {
    if (!isClassNode(node)) return parametersOf({ node, file })
    const own = membersOfClass({ node, file }).find(({ name }) => name === 'constructor')
    if (own !== undefined) return parametersOf(own, node)
  }
  return []
}

/** The fields that a framework fills: `@Inject() redis: Redis`. */
export const injectedFields = ({ node: scope, file }: Located): readonly Parameter[] =>
  (isClassNode(scope) ? scope.body.body : []).flatMap((node) => {
    if (node.type !== 'ClassProperty') return []
    const decorators = (node.decorators ?? []).flatMap(nodesIn)
    if (!decorators.some((one) => /^inject/i.test(nameIn(one) ?? ''))) return []
    const use = ValueUse.of([node.key], scope)[0] as ValueUse
    const [name = '', type] = [nameIn(node.key), annotationOf(node, file)]
    return { name, type, isOptional: false, hasDefault: false, use }
  })

/** The names and strings in some code. */
export const wordsIn = (root: Node | undefined): readonly string[] =>
  nodesIn(root).flatMap((node) =>
    node.type === 'TemplateElement' ? node.value.raw : (nameIn(node) ?? []),
  )

/** The names in the code of a class that runs when it is created and these methods are called. */
export const namesReachedIn = (
  lineage: readonly Located<Class>[],
  methods: readonly string[],
): ReadonlySet<string> => {
  const members = lineage
    .flatMap(membersOfClass)
    .map(({ name, node }) => ({ name, value: valueIn(node), node }))
  const initial = members.filter(({ value, node }) => value !== node && !isFunctionNode(value))
  const names = new Set([
    'constructor',
    ...methods,
    ...initial.flatMap(({ value }) => wordsIn(value)),
  ])
  for (const reached of names) {
    for (const { name, value } of members)
      if (name === reached && isFunctionNode(value))
        for (const word of wordsIn(value.body)) names.add(word)
  }
  return names
}
