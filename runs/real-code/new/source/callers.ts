/** What the callers of a function pass for a parameter, or for a field of one. */

import { relativeReference } from '../../../files/module-path.ts'
import { nameIn, childrenOf } from '../../../files/syntax-tree.ts'
import type { Located } from './declarations.ts'
import { ProjectFiles } from './project-files.ts'
import { ancestorsOf } from './scopes.ts'
import { isClassNode, isFunctionNode } from './signatures.ts'
import { ValueFlow } from './value-flow.ts'
import type { Origin, FlowStep } from './value-flow.ts'

/** What one chain of calls passes. */
export interface Passed {
  /** `./report.ts, line 7` */
  readonly where: string
  readonly origins: readonly Origin[]
}

type Constant = string | number | boolean

const ARITHMETIC: Readonly<Record<string, (one: number, other: number) => number>> = {
  '+': (one, other) => one + other,
  '-': (one, other) => one - other,
  '*': (one, other) => one * other,
  '/': (one, other) => one / other,
}
const TO_NUMBER = new Set(['Number', 'parseInt', 'parseFloat'])
const DEPTH_MAX = 6

/** The first value that the source shows. Of `process.env.TTL ?? 30`, that is the default. */
const constantIn = (
  flow: ValueFlow,
  origins: readonly Origin[],
  depth = 0,
): Constant | undefined => {
  for (const { at } of depth > DEPTH_MAX ? [] : origins.filter((one) => one.at.path.length === 0)) {
    const { node, file } = at
    const of = (inner: Located['node'] | undefined) =>
      inner && constantIn(flow, flow.originsOf({ node: inner, file }), depth + 1)
    if (node.type === 'NumericLiteral' || node.type === 'BooleanLiteral') return node.value
    if (node.type === 'StringLiteral' || node.type === 'TemplateLiteral') return nameIn(node)
    const [one, other] =
      node.type === 'BinaryExpression'
        ? [of(node.left), of(node.right)]
        : node.type === 'UnaryExpression'
          ? [0, Number(of(node.argument))]
          : node.type === 'CallExpression' && TO_NUMBER.has(nameIn(node.callee) ?? '')
            ? [0, Number(of(node.arguments[0]))]
            : []
    const calculate = ARITHMETIC['operator' in node ? node.operator : '+']
    const result = typeof one === 'number' && typeof other === 'number' && calculate?.(one, other)
    if (typeof result === 'number' && Number.isFinite(result)) return result
  }
  return undefined
}

/** How often a value is made anew. */
const LIFETIMES = ['constant', 'process', 'call'] as const

/** A variable of a file, or a field of a class that is static or that a framework creates once. */
const isOfProcess = (step: FlowStep): boolean => {
  const { node } = step
  const around = ancestorsOf(step)
  if (node.type === 'VariableDeclarator') return !around.some(isFunctionNode)
  if (node.type !== 'ClassProperty') return false
  const isFixed = node.readonly === true || (node.value ?? undefined) !== undefined
  return isFixed && (node.static || (around.find(isClassNode)?.decorators ?? []).length > 0)
}

/** The index of the shortest lifetime among the parts of a value. */
const rankOf = (flow: ValueFlow, origins: readonly Origin[], depth = 0): number =>
  Math.max(
    ...origins.map((origin) => {
      const { at, trail, exported } = origin
      const { node, file, path } = at
      if (constantIn(flow, [origin]) !== undefined) return 0
      const isOfMachine = nameIn(node) === 'process' || exported?.from.replace('node:', '') === 'os'
      if (isOfMachine) return path[0] === 'hrtime' || path[0] === 'uptime' ? 2 : 1
      const isComposed = ['TemplateLiteral', 'BinaryExpression', 'CallExpression'].includes(
        node.type,
      )
      const parts = (isComposed && depth < DEPTH_MAX ? childrenOf(node) : [])
        .filter((one) => one.type !== 'TemplateElement' && nameIn(one) !== 'String')
        // A function of the project or of a package may return another value each time.
        .map((one) => flow.originsOf({ node: one, file }))
      const isCall = node.type === 'CallExpression' && nameIn(node.callee) !== 'String'
      const isPure =
        !isCall || parts[0]?.every((one) => rankOf(flow, [{ ...one, trail: [] }], DEPTH_MAX) === 1)
      const own = parts.length > 0 && isPure ? rankOf(flow, parts.flat(), depth + 1) : 2
      return trail.some(isOfProcess) ? Math.min(own, 1) : own
    }),
  )

export class Callers {
  readonly flow: ValueFlow
  private readonly called: Located
  /** The number of the parameter, and the names of fields. */
  private readonly path: readonly string[]
  private readonly parts = new Map<string, Callers>()
  private found: readonly Passed[] | undefined
  private constants: readonly (Constant | undefined)[] | undefined
  private ranks: readonly number[] | undefined

  constructor(flow: ValueFlow, called: Located, path: readonly string[] = []) {
    this.flow = flow
    this.called = called
    this.path = path
  }

  /** The same for a parameter of the function, or for a field of the value. */
  of(place: number, name: string): Callers {
    const key = this.path.length === 0 ? `${place}` : name
    const part = this.parts.get(key) ?? new Callers(this.flow, this.called, [...this.path, key])
    this.parts.set(key, part)
    return part
  }

  /** One for each chain of calls, the nearest first. */
  get passed(): readonly Passed[] {
    return (this.found ??= this.read())
  }

  /** What the first caller passes, if that is a constant. All values come from one caller, so that they fit together. */
  get constant(): { readonly value: Constant; readonly where: string } | undefined {
    const [first] = this.passed
    const [value] = this.values
    return first && value !== undefined ? { value, where: first.where } : undefined
  }

  /** Whether all callers pass that constant. */
  get isUnanimous(): boolean {
    return new Set(this.values).size === 1
  }

  /** The caller whose value is shared most widely, unless each one makes a new value for each call. */
  get shared() {
    const ranks = (this.ranks ??= this.passed.map(({ origins }) =>
      origins.length === 0 || origins.some(({ isMissing }) => isMissing)
        ? LIFETIMES.indexOf('call')
        : rankOf(this.flow.begin(), origins),
    ))
    const [widest] = this.passed
      .map((one, index) => ({ ...one, rank: ranks[index], value: this.values[index] }))
      .toSorted((one, other) => Number(one.rank) - Number(other.rank))
    const lifetime = LIFETIMES[widest?.rank ?? 2]
    if (widest === undefined || lifetime === 'call') return undefined
    const value = lifetime === 'constant' ? widest.value : undefined
    return { where: widest.where, value }
  }

  private get values(): readonly (Constant | undefined)[] {
    return (this.constants ??= this.passed.map(({ origins }) =>
      constantIn(this.flow.begin(), origins),
    ))
  }

  private read(): readonly Passed[] {
    const [place, ...path] = this.path
    return this.flow
      .begin()
      .callsOf(this.called, Infinity)
      .flatMap((call) => {
        if (call.given === undefined) return []
        const node =
          call.given[Number(place)] ?? call.given.find(({ type }) => type === 'SpreadElement')
        const chains = new Map<string, Origin[]>()
        const origins = node === undefined ? [] : this.flow.originsOf({ ...call, node }, path)
        for (const origin of origins) {
          const key = origin.calls.map(lineOf).join()
          chains.set(key, [...(chains.get(key) ?? []), origin])
        }
        return (origins.length === 0 ? [[]] : [...chains.values()]).map((some) => {
          // A call in the lock's own file only passes on what it gets.
          const calls = [call, ...(some[0]?.calls ?? [])]
          const outside = calls.find(({ file }) => file !== this.called.file)
          return { where: lineOf(outside ?? call), origins: some }
        })
      })
  }
}

const flows = new WeakMap<object, ValueFlow>()
const known = new WeakMap<ValueFlow, Map<Located['node'], Callers>>()

/** The project is read once for each target. */
export const flowOf = (target: { readonly file: string }): ValueFlow => {
  const flow = flows.get(target) ?? new ValueFlow(new ProjectFiles(target.file))
  flows.set(target, flow)
  return flow
}

/** The callers of a function or a class. */
export const callersIn = (target: { readonly file: string }, at: Located): Callers => {
  const flow = flowOf(target)
  const all = known.get(flow) ?? new Map<Located['node'], Callers>()
  const callers = all.get(at.node) ?? new Callers(flow, at)
  known.set(flow, all.set(at.node, callers))
  return callers
}

export const lineOf = ({ node, file = '' }: Located): string =>
  `${relativeReference(file)}, line ${node.loc?.start.line}`
