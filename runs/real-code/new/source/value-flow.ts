/** Follows an expression back to where its value is made: through variables, imports, fields, results and the callers of functions. */

import type { Node } from '@babel/types'
import { nameIn, nodesIn, withoutTypes } from '../../../files/syntax-tree.ts'
import {
  bindingsOf,
  declarationOf,
  dottedName,
  exportedBy,
  ownFileOf,
  propertiesIn,
} from './declarations.ts'
import type { ExportRef, Located } from './declarations.ts'
import { findCalls } from './find-calls.ts'
import type { Call } from './find-calls.ts'
import type { ProjectFiles } from './project-files.ts'
import { ancestorsOf, bindingAt, bindingIn, lastNameOf, resultsOf } from './scopes.ts'
import type { Binding } from './scopes.ts'
import {
  annotationOf,
  isClassNode,
  isFunctionNode,
  lineageOf,
  membersOfClass,
  valueIn,
} from './signatures.ts'
import { shapeOf } from './type-shape.ts'

/** A node, and the properties that lead from its value to the wanted one. */
export interface FlowStep extends Located {
  readonly path: readonly string[]
}

/** The last step that could be followed. */
export interface Origin {
  readonly at: FlowStep
  /** All steps, from the use of the value to `at`. */
  readonly trail: readonly FlowStep[]
  /** The calls that pass it on, the innermost first. */
  readonly calls: readonly Located[]
  /** Whether nothing is passed. */
  readonly isMissing?: boolean
  /** For a parameter that no caller of the project fills: the call of a package that gets its function. */
  readonly givenTo?: Located
  /** For an import of a package. */
  readonly exported?: ExportRef | undefined
}

const TRAIL_MAX = 40
const NESTING_MAX = 8
const STEPS_MAX = 5_000
const SEARCHES_MAX = 50

const stepTo = (from: Origin, node: Node, path = from.at.path, file = from.at.file): Origin => {
  const at = { node: withoutTypes(node), file, path }
  return { at, trail: [...from.trail, at], calls: from.calls }
}

const assignedIn = (scope: Node, name: string): readonly Node[] =>
  nodesIn(scope).flatMap((one) =>
    one.type === 'AssignmentExpression' && dottedName(one.left) === name ? one.right : [],
  )

const mayBeMissing = ({ at, isMissing, givenTo }: Origin): boolean =>
  isMissing === true || at.path.length > 0 || (at.node.type === 'Identifier' && !givenTo)

export class ValueFlow {
  readonly files: ProjectFiles
  private readonly searchesMax: number
  private readonly calls = new Map<Node, readonly Call[]>()
  /** The expressions that are being followed. In `query = query.where(…)`, one leads to itself. */
  private readonly open = new Set<Node>()
  private steps = 0

  /** @param searchesMax for how many functions the project is searched for calls */
  constructor(files: ProjectFiles, searchesMax = SEARCHES_MAX) {
    this.files = files
    this.searchesMax = searchesMax
  }

  /** Begins a question with all its steps. Where they end, values stay unknown. */
  begin(): this {
    this.steps = 0
    return this
  }

  /** The calls of a function, or the constructions of a class. */
  callsOf(at: Located, searchesMax = this.searchesMax): readonly Call[] {
    if (at.file !== undefined && !this.calls.has(at.node) && this.calls.size < searchesMax) {
      this.calls.set(at.node, [])
      this.calls.set(
        at.node,
        findCalls(at, this.files, (one) => this.originsOf(one)),
      )
    }
    return this.calls.get(at.node) ?? []
  }

  /** Where the value of an expression, or of its property, may come from. */
  originsOf({ node, file }: Located, path: readonly string[] = []): readonly Origin[] {
    const start = stepTo({ at: { node, file, path }, trail: [], calls: [] }, node)
    if (this.open.has(node) || this.open.size >= NESTING_MAX) return [start]
    this.open.add(node)
    const found = this.follow(start)
    this.open.delete(node)
    return found
  }

  private follow(here: Origin): readonly Origin[] {
    const { at, trail } = here
    const isAgain = (one: FlowStep): boolean =>
      one.node === at.node && one.path.join() === at.path.join()
    if (trail.slice(0, -1).some(isAgain)) return []
    const found = trail.length > TRAIL_MAX || ++this.steps > STEPS_MAX ? undefined : this.next(here)
    return found === undefined || found.length === 0 ? [here] : found
  }

  private next(here: Origin): readonly Origin[] | undefined {
    const { node, file, path } = here.at
    const [first, ...rest] = path
    const to = (inner: Node, further = path) => this.follow(stepTo(here, inner, further))
    if (isClassNode(node))
      return first === undefined ? undefined : this.member(here, { node, file })
    switch (node.type) {
      case 'AwaitExpression':
        return to(node.argument)
      case 'AssignmentExpression':
        return to(node.right)
      case 'ConditionalExpression':
        return [...to(node.consequent), ...to(node.alternate)]
      case 'LogicalExpression':
        return node.operator === '&&'
          ? to(node.right)
          : this.orElse(to(node.left), here, node.right)
      case 'MemberExpression':
      case 'OptionalMemberExpression':
        return to(node.object, [lastNameOf(node) ?? '?', ...path])
      case 'ObjectExpression': {
        if (first === undefined) return undefined
        const [, value] = propertiesIn(node).findLast(([name]) => name === first) ?? []
        const spread = node.properties.flatMap((one) => ('argument' in one ? one.argument : []))
        if (value === undefined && spread.length === 0) return [{ ...here, isMissing: true }]
        return value === undefined ? spread.flatMap((one) => to(one)) : to(value, rest)
      }
      case 'TSEnumDeclaration':
        return node.members.flatMap(({ id, initializer }) =>
          initializer && nameIn(id) === first ? to(initializer, rest) : [],
        )
      case 'ThisExpression': {
        const owner = ancestorsOf(here.at).find((one) => isClassNode(one))
        return owner && first !== undefined ? this.member(here, { node: owner, file }) : undefined
      }
      case 'NewExpression': {
        const made = first === undefined ? [] : this.originsOf({ node: node.callee, file })
        return made.flatMap(({ at }) => (isClassNode(at.node) ? this.member(here, at) : []))
      }
      case 'CallExpression':
        return this.originsOf({ node: node.callee, file }).flatMap(({ at }) =>
          this.results(stepTo(here, at.node, path, at.file)),
        )
      case 'Identifier':
        return node.name === 'undefined'
          ? [{ ...here, isMissing: true }]
          : this.named(here, node.name)
      case 'VariableDeclarator':
        return this.named(here, nameIn(node.id) ?? '')
      default:
        return undefined
    }
  }

  private results(here: Origin): readonly Origin[] {
    return resultsOf(here.at).flatMap((one) => this.follow(stepTo(here, one)))
  }

  private orElse(found: readonly Origin[], here: Origin, fallback?: Node): readonly Origin[] {
    const lacking = found.find(mayBeMissing)
    if (fallback === undefined || lacking === undefined) return found
    const others = this.follow(stepTo({ ...here, calls: lacking.calls }, fallback))
    return [...found.filter(({ isMissing }) => isMissing !== true), ...others]
  }

  private named(here: Origin, name: string): readonly Origin[] {
    const { file = '', path } = here.at
    const binding = bindingAt(here.at, name)
    const imported = bindingsOf(file).imports.get(name)
    if (imported === undefined || (binding !== undefined && binding.scope.type !== 'Program'))
      return binding === undefined ? [] : this.bound(here, binding)
    const own = ownFileOf(imported.from, file)
    if (own === undefined) return [{ ...here, exported: imported }]
    const whole = imported.name === '*' ? undefined : declarationOf(file, name)?.at
    const at = whole ?? exportedBy(own, path[0] ?? '')?.at
    return at ? this.follow(stepTo(here, at.node, whole ? path : path.slice(1), at.file)) : []
  }

  private bound(outer: Origin, binding: Binding): readonly Origin[] {
    const { node, scope, fallback } = binding
    const path = [...binding.path, ...outer.at.path]
    if (isFunctionNode(scope))
      return this.orElse(this.parameter(outer, binding, path), outer, fallback)
    if (node.type !== 'VariableDeclarator') return this.follow(stepTo(outer, node))
    const here = stepTo(outer, node, path)
    const values = [node.init ?? [], assignedIn(scope, nameIn(node.id) ?? '')].flat()
    const found = values
      .filter(({ type }) => type !== 'NullLiteral')
      .flatMap((one) => this.follow(stepTo(here, one)))
    return this.orElse(found, outer, fallback)
  }

  private parameter(
    outer: Origin,
    { node, scope }: Binding,
    path: readonly string[],
  ): readonly Origin[] {
    const { file } = outer.at
    const plain = node.type === 'TSParameterProperty' ? node.parameter : node
    const here = stepTo(outer, plain.type === 'AssignmentPattern' ? plain.left : plain, path)
    const shape = path.length === 0 ? undefined : shapeOf(annotationOf(here.at.node, file))
    const ofType = shape?.kind === 'class' ? this.member(here, shape.at) : []
    if (ofType.length > 0 || !isFunctionNode(scope)) return ofType
    const place = (scope.params as readonly Node[])
      .filter((one) => nameIn(one) !== 'this')
      .indexOf(node)
    const isConstructor = 'kind' in scope && scope.kind === 'constructor'
    const called = (isConstructor && ancestorsOf({ node: scope, file }).find(isClassNode)) || scope
    const found = this.callsOf({ node: called, file }).flatMap((call): readonly Origin[] => {
      if (call.given === undefined) return [{ ...here, givenTo: call }]
      const passing = { ...here, calls: [...here.calls, call] }
      const given = call.given[place] ?? call.given.find(({ type }) => type === 'SpreadElement')
      return given === undefined
        ? [{ ...passing, isMissing: true }]
        : this.follow(stepTo(passing, given, path, call.file))
    })
    return found.length > 0 ? found : [here]
  }

  /** The member of a class, or of its instances, that the path begins with. */
  private member(outer: Origin, ofClass: Located): readonly Origin[] {
    const [name = '', ...rest] = outer.at.path
    for (const at of lineageOf(ofClass)) {
      const members = membersOfClass(at)
      const own = members.find((one) => one.name === name)?.node
      const maker = members.find((one) => one.name === 'constructor')?.node
      const here = stepTo(outer, own ?? at.node, rest, at.file)
      if (isFunctionNode(own))
        return 'kind' in own && own.kind === 'get' ? this.results(here) : [here]
      const binding = maker && bindingIn(maker, name)
      if (binding?.node.type === 'TSParameterProperty') return this.bound(here, binding)
      const found = [
        ...(own === undefined || valueIn(own) === own ? [] : [valueIn(own)]),
        ...['this', nameIn(at.node.id)].flatMap((object) =>
          assignedIn(at.node, `${object}.${name}`),
        ),
      ]
        .filter(({ type }) => type !== 'NullLiteral')
        .flatMap((one) => this.follow(stepTo(here, one)))
      const shape = own && rest.length > 0 ? shapeOf(annotationOf(own, at.file)) : undefined
      if (found.length > 0) return found
      if (own !== undefined) return shape?.kind === 'class' ? this.member(here, shape.at) : [here]
    }
    return []
  }
}
