/** What code does with a value: the fields that it reads, the methods that it calls, and whether it works without it. */

import type { Node } from '@babel/types'
import { nodesIn } from '../../../files/syntax-tree.ts'
import { dottedName, propertiesIn } from './declarations.ts'

/** `connects`: a client is created from it. `demanded`: the code throws without it. */
type Usage = 'read' | 'called' | 'tested' | 'demanded' | 'connects'

/** The paths such as `options.ttl` in a function or a class. */
interface PathIndex extends Readonly<Record<Usage, Set<string>>> {
  readonly copies: (readonly [copy: string, original: string])[]
}

const CREATES_CLIENT = /^(?:createClient|(?:io)?redis|Pool|Client|postgres)$|^_*(?:io)?redis/i

/** A field of `this` counts as the variable of its name, as a parameter property makes it. */
const pathOf = (node: Node | null | undefined): string =>
  (node && dottedName(node)?.replace(/^this\./, '')) ?? ''

/** The values that an expression passes on: `a` for `a ?? 1`, `{ ...a }` and `Object.assign({}, a)`. */
const originalsIn = (node: Node | undefined): readonly string[] => {
  if (node?.type === 'LogicalExpression') return [node.left, node.right].flatMap(originalsIn)
  if (node?.type === 'SpreadElement') return originalsIn(node.argument)
  if (node?.type === 'ObjectExpression') return node.properties.flatMap(originalsIn)
  if (node?.type === 'CallExpression' && pathOf(node.callee) === 'Object.assign')
    return node.arguments.flatMap(originalsIn)
  return pathOf(node) === '' ? [] : [pathOf(node)]
}

const noteCopy = (index: PathIndex, target: Node, original: string): void => {
  index.read.add(original)
  if (target.type === 'AssignmentPattern') {
    index.tested.add(original)
    noteCopy(index, target.left, original)
  } else if (pathOf(target) !== '') index.copies.push([pathOf(target), original])
  for (const [name, inner] of propertiesIn(target)) noteCopy(index, inner, `${original}.${name}`)
}

/** The values whose presence a condition tests. */
const testedIn = (node: Node): readonly string[] => {
  if (node.type === 'UnaryExpression') return testedIn(node.argument)
  // Compilers write `(_a = value) != null` for `??`.
  if (node.type === 'AssignmentExpression') return testedIn(node.right)
  const isComparison = node.type === 'BinaryExpression' && /^[!=]==?$/.test(node.operator)
  return node.type === 'LogicalExpression' || isComparison
    ? [node.left, node.right].flatMap(testedIn)
    : [pathOf(node)]
}

const createsClient = (node: Node): boolean =>
  'callee' in node &&
  nodesIn(node.callee).some(
    (one) =>
      one.type === 'Identifier' &&
      (node.type === 'NewExpression' ? CREATES_CLIENT : /^createClient$/).test(one.name),
  )

/** The variable and the list of `for (const item of items)` or `items.map((item) => …)`. */
const loopIn = (node: Node): readonly (readonly [element: Node, list: Node])[] => {
  if (node.type === 'ForOfStatement' && node.left.type === 'VariableDeclaration')
    return node.left.declarations.map(({ id }) => [id, node.right])
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return []
  const [visit] = node.arguments
  const element = visit?.type === 'ArrowFunctionExpression' ? visit.params[0] : undefined
  return element && /\.(?:map|flatMap|forEach|filter)$/.test(pathOf(node.callee))
    ? [[element, node.callee.object]]
    : []
}

const noteNode = (index: PathIndex, node: Node): void => {
  const add = (usage: Usage, paths: readonly string[]): void => {
    for (const path of paths) index[usage].add(path)
  }
  add('read', [pathOf(node)])
  for (const [element, list] of loopIn(node)) noteCopy(index, element, `${pathOf(list)}[]`)
  if ('callee' in node && 'arguments' in node) {
    const [callee, [first]] = [pathOf(node.callee), node.arguments]
    add('called', [callee.replace(/\.(?:call|apply|bind)$/, '')])
    if (createsClient(node)) add('connects', originalsIn(first))
    if (callee.endsWith('.map') && nodesIn(first).some(createsClient))
      add('connects', [callee.slice(0, -'.map'.length)])
    if (callee === 'assert' && first !== undefined) add('demanded', testedIn(first))
  } else if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') {
    const [first] =
      node.consequent.type === 'BlockStatement' ? node.consequent.body : [node.consequent]
    add(first?.type === 'ThrowStatement' ? 'demanded' : 'tested', testedIn(node.test))
  } else if (node.type === 'LogicalExpression') add('tested', testedIn(node.left))
  else if (node.type === 'OptionalMemberExpression') add('tested', [pathOf(node.object)])
  else if (node.type === 'VariableDeclarator' || node.type === 'AssignmentExpression') {
    const [target, value] = 'id' in node ? [node.id, node.init] : [node.left, node.right]
    const isMerged = value?.type === 'ObjectExpression' || value?.type === 'CallExpression'
    for (const original of originalsIn(value ?? undefined)) {
      noteCopy(index, target, original)
      if (isMerged) index.tested.add(original)
    }
  }
}

/** The use of one value, under all its names. */
export class ValueUse {
  private readonly index: PathIndex
  private readonly paths: readonly string[]

  private constructor(index: PathIndex, paths: readonly string[]) {
    const all = new Set(paths)
    for (const path of all)
      for (const [copy, original] of index.copies) if (original === path) all.add(copy)
    this.index = index
    this.paths = [...all]
  }

  /** The uses of these parameters within `scope`. */
  static of(parameters: readonly Node[], scope: Node): readonly ValueUse[] {
    const index: PathIndex = {
      read: new Set(),
      called: new Set(),
      tested: new Set(),
      demanded: new Set(),
      connects: new Set(),
      copies: [],
    }
    for (const node of nodesIn(scope)) noteNode(index, node)
    for (const [place, pattern] of parameters.entries()) noteCopy(index, pattern, `${place}`)
    return parameters.map((_, place) => new ValueUse(index, [`${place}`]))
  }

  is(usage: Usage): boolean {
    return this.paths.some((path) => this.index[usage].has(path))
  }

  /** Whether the code tests for it or has a default, and does not throw then. */
  get isDispensable(): boolean {
    return this.is('tested') && !this.is('demanded')
  }

  /** The names of its members that are used in this way. */
  members(usage: Usage): readonly string[] {
    const names = [...this.index[usage]].flatMap((used) => {
      const dot = used.lastIndexOf('.')
      return dot > 0 && this.paths.includes(used.slice(0, dot)) ? used.slice(dot + 1) : []
    })
    return [...new Set(names)].filter((name) => !name.endsWith('[]'))
  }

  /** The use of its elements, if it is a list. */
  get element(): ValueUse {
    return new ValueUse(
      this.index,
      this.paths.map((path) => `${path}[]`),
    )
  }

  member(name: string): ValueUse {
    return new ValueUse(
      this.index,
      this.paths.map((path) => `${path}.${name}`),
    )
  }
}
