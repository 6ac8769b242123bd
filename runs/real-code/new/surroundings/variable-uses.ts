/** Finds the environment variables that a source file reads or validates, and what it expects of each. */

import type { Node, Program } from '@babel/types'
import { childrenOf, nameIn, nodesIn, withoutTypes } from '../../../files/syntax-tree.ts'
import { treeOf } from '../../../user-code/modules/imports-in.ts'
import { dottedName } from '../source/declarations.ts'

/** One place that names a variable. */
export interface VariableUse {
  readonly name: string
  readonly file: string
  /** Whether it is a field in the schema of a validator. */
  readonly isRule?: boolean
  readonly hasDefault: boolean
  /** Whether the code throws or computes nonsense without it. */
  readonly isRequired?: boolean
  /** The texts with which it is compared, or the texts and numbers in its rule. */
  readonly literals: readonly (string | number)[]
  /** The constant or property that gets its value. */
  readonly alias?: string | undefined
}

type Parents = ReadonlyMap<Node, Node>

const VARIABLE = /^[A-Z][A-Z\d_]+$/

const isMember = (node: Node) =>
  node.type === 'MemberExpression' || node.type === 'OptionalMemberExpression'

/** `env` for `process.env`, and `getEnv` for `getEnv()`. */
const lastName = (typed: Node): string => {
  const node = withoutTypes(typed)
  if (node.type === 'CallExpression') return lastName(node.callee)
  return nameIn(isMember(node) ? node.property : node) ?? ''
}

const isEnvironment = (node: Node): boolean => /env|config/i.test(lastName(node))

/** The name in `env.NAME`, `getEnv('NAME')` or `config.get('NAME')`. */
const nameReadBy = (node: Node): string | undefined => {
  if (isMember(node)) {
    const isLiteral = !node.computed || node.property.type === 'StringLiteral'
    return isLiteral && isEnvironment(node.object) ? nameIn(node.property) : undefined
  }
  if (node.type !== 'CallExpression' || node.arguments[0]?.type !== 'StringLiteral')
    return undefined
  const { callee } = node
  const reads =
    /env|config|required|optional/i.test(lastName(callee)) ||
    (isMember(callee) && isEnvironment(callee.object))
  return reads ? node.arguments[0].value : undefined
}

/** Whether a fallback is a value, and not `''` or another variable. */
const isValue = (node: Node | undefined): boolean =>
  node !== undefined &&
  node.type !== 'NullLiteral' &&
  !['', 'undefined'].includes(nameIn(node) ?? '?') &&
  nameReadBy(withoutTypes(node)) === undefined

const literalsIn = (node: Node): VariableUse['literals'] =>
  nodesIn(node).flatMap((each) =>
    each.type === 'StringLiteral' || each.type === 'NumericLiteral' ? each.value : [],
  )

const throwsWithout = (statement: Node, name: string): boolean =>
  statement.type === 'IfStatement' &&
  nodesIn(statement.test).some(
    (each) =>
      each.type === 'UnaryExpression' && each.operator === '!' && lastName(each.argument) === name,
  ) &&
  nodesIn(statement.consequent).some(({ type }) => type === 'ThrowStatement')

/** The expression around a node, from the inside, up to the node that takes its value. */
const around = (node: Node, parents: Parents): readonly Node[] => {
  const parent = parents.get(node)
  if (parent === undefined) return []
  const goesOn = /^(?!Object|Arrow|Assignment).*Expression$|^TemplateLiteral$/.test(parent.type)
  return [parent, ...(goesOn ? around(parent, parents) : [])]
}

const aliasIn = (node: Node | undefined): string | undefined => {
  if (node?.type === 'VariableDeclarator') return nameIn(node.id)
  return node?.type === 'ObjectProperty' ? nameIn(node.key) : undefined
}

const isNumeric = (node: Node): boolean =>
  (node.type === 'UnaryExpression' && node.operator === '+') ||
  (node.type === 'CallExpression' && /^(?:Number|parseInt|parseFloat)$/.test(lastName(node)))

type Found = Omit<VariableUse, 'file'>

const readAt = (node: Node, name: string, parents: Parents): Found => {
  const outer = around(node, parents)
  const isFallback = (each: Node): boolean =>
    each.type === 'LogicalExpression' &&
    each.operator !== '&&' &&
    !outer.includes(each.right) &&
    // In a condition, `||` joins two tests.
    !/^(?:Unary|Binary)/.test(withoutTypes(each.left).type) &&
    isValue(each.right)
  const isTested = outer.some(({ type }) => /^(?:Conditional|Logical|If)/.test(type))
  const needs = (each: Node): boolean => each.type === 'TSNonNullExpression' || isNumeric(each)
  const isCall = node.type === 'CallExpression'
  return {
    name,
    hasDefault: outer.some(isFallback) || (isCall && isValue(node.arguments[1])),
    isRequired:
      (!isTested && outer.some(needs)) || (isCall && /throw|require|must/i.test(lastName(node))),
    literals: outer
      .filter((each) => each.type === 'BinaryExpression' && each.operator.includes('='))
      .flatMap(literalsIn)
      .filter((literal) => literal !== name),
    alias: aliasIn(outer.at(-1)),
  }
}

const useAt = (node: Node, parents: Parents): Found | undefined => {
  const read = nameReadBy(node)
  if (read !== undefined) return VARIABLE.test(read) ? readAt(node, read, parents) : undefined
  if (node.type !== 'ObjectProperty') return undefined
  const { key, value } = node
  const name = nameIn(key) ?? ''
  if (!VARIABLE.test(name)) return undefined
  const owner = parents.get(parents.get(node) as Node)
  if (owner?.type === 'VariableDeclarator' && owner.init && isEnvironment(owner.init)) {
    const hasDefault = value.type === 'AssignmentPattern' && isValue(value.right)
    return { name, hasDefault, literals: [] }
  }
  if (value.type !== 'CallExpression') return undefined
  const hasDefault = nodesIn(value).some(
    (each) =>
      (each.type === 'CallExpression' &&
        lastName(each) === 'default' &&
        isValue(each.arguments[0])) ||
      (each.type === 'ObjectProperty' && nameIn(each.key) === 'default' && isValue(each.value)),
  )
  return { name, isRule: true, hasDefault, literals: literalsIn(value) }
}

/** `Redis.fromEnv()` of Upstash reads them inside its package. */
const impliedBy = (node: Node): readonly Found[] =>
  node.type === 'CallExpression' && dottedName(node.callee) === 'Redis.fromEnv'
    ? ['URL', 'TOKEN'].map((end) => ({
        name: `UPSTASH_REDIS_REST_${end}`,
        hasDefault: false,
        literals: [],
      }))
    : []

const findUses = (tree: Program, file: string): readonly VariableUse[] => {
  const nodes = nodesIn(tree)
  const parents = new Map(
    nodes.flatMap((node) => childrenOf(node).map((one) => [one, node] as const)),
  )
  const checks = nodes.filter(({ type }) => type === 'IfStatement')
  const complete = (use: Found): VariableUse => {
    const isChecked = checks.some((check) => throwsWithout(check, use.alias ?? use.name))
    return { ...use, file, isRequired: use.isRequired === true || isChecked }
  }
  return nodes.flatMap((node) => useAt(node, parents) ?? impliedBy(node)).map(complete)
}

const known = new WeakMap<Program, readonly VariableUse[]>()

/** All uses in a file, also those in functions that run later. */
export const usesIn = (file: string): readonly VariableUse[] => {
  const tree = treeOf(file)
  if (tree === undefined) return []
  const uses = known.get(tree) ?? findUses(tree, file)
  known.set(tree, uses)
  return uses
}
