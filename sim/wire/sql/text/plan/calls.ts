/** Plans calls of operators and functions. */

import { raise, unknownToModel, unmodelled } from '../errors.ts'
import { formsOf } from '../functions/index.ts'
import { INTERVAL_PARTS } from '../functions/times.ts'
import type { FunctionCall, Term } from '../syntax/tree.ts'
import { contextOf } from '../value-context.ts'
import { bestOverloads } from '../values/overloads.ts'
import type { Overload } from '../values/overloads.ts'
import { TYPE_NAMES } from '../values/types.ts'
import type { Type } from '../values/types.ts'
import { aggregateCall } from './aggregates.ts'
import { constant, converted, labelOf } from './coerce.ts'
import { valuesOf } from './scope.ts'
import type { Planned, Scope } from './scope.ts'
import { windowCall } from './windows.ts'

/** A call of an overload, to whose types the arguments convert. */
export const applied = (overload: Overload, given: readonly Planned[]): Planned => {
  const expressions = given.map(
    (each, at) => converted(each, overload.takes[at] as Type, 'implicit') as Planned,
  )
  return {
    type: overload.gives,
    *get(evaluation) {
      const values = (yield* valuesOf(evaluation, expressions)).map(
        (value) => value ?? overload.forNull ?? null,
      )
      if (overload.forNull === undefined && values.includes(null)) return null
      const known = values as never[]
      if ('compute' in overload) return overload.compute(...known)
      if ('computeIn' in overload)
        return overload.computeIn(contextOf(evaluation.running), ...known)
      if ('ask' in overload) return overload.ask(evaluation.running, ...known)
      return yield* overload.execute(evaluation.running, ...known)
    },
  }
}

/** The real server has more operators for these. */
const PARTLY_MODELLED: readonly Type[] = ['bytea', 'bit', 'inet']

export const operatorFor = (name: string, given: readonly Planned[]): Overload => {
  const forms = formsOf(name)
  if (forms.length === 0) return unmodelled(`the operator ${name}`)
  const types = given.map(({ type }) => type)
  const [best, another] = bestOverloads(forms, types, true)
  // Multiranges and shapes have these operators, too.
  const untyped = /^(?:@>|<@|&[&<>]|\?\||-\|-)$/.test(name)
    ? types.filter((type) => type === 'unknown').length
    : 0
  if (best !== undefined && another === undefined && untyped < 2) return best
  const text = given.map(labelOf).toSpliced(-1, 0, name).join(' ')
  if (untyped > 0 || types.some((type) => PARTLY_MODELLED.includes(type)))
    return unmodelled(`the operator ${text}`)
  return best === undefined
    ? raise('42883', `operator does not exist: ${text}`)
    : raise('42725', `operator is not unique: ${text}`)
}

/** An operator with one operand or two. */
export const operation = (name: string, given: readonly Planned[]): Planned =>
  applied(operatorFor(name, given), given)

const noFunction = (name: string, given: readonly Planned[]): never =>
  raise('42883', `function ${name}(${given.map(labelOf).join(', ')}) does not exist`)

/** With one argument, it counts until the start of today. */
const age = (birth: Planned): Planned =>
  functionCall('age', [functionCall('date', [functionCall('now', [])]), birth])

/** A function that is no aggregate. */
export const functionCall = (name: string, given: readonly Planned[]): Planned => {
  const cast =
    given.length === 1 &&
    TYPE_NAMES.includes(name as Type) &&
    converted(given[0] as Planned, name as Type, 'explicit')
  if (cast) return cast
  if (name === 'age' && given.length === 1 && given[0]?.type !== 'xid')
    return age(given[0] as Planned)
  const overloads = formsOf(name)
  if (overloads.length === 0)
    return unknownToModel(`the function ${name}()`, { kind: 'function', name })
  const [best, another] = bestOverloads(
    overloads,
    given.map(({ type }) => type),
    false,
  )
  if (best !== undefined && another === undefined) return applied(best, given)
  // Only of these all forms are modelled.
  if (/advisory|^hashtext/.test(name)) return noFunction(name, given)
  return unmodelled(`the function ${name}(${given.map(labelOf).join(', ')})`)
}

/** Plans an argument. */
type PlanTerm = (term: Term) => Planned

/** That of the system, or any for the functions of extensions. */
const OWN_SCHEMA = /^pg_catalog\.|^\w+\.(?=(?:uuid_generate_v4|gen_random_uuid|digest)$)/

/** A call as it is written. */
export const writtenCall = (scope: Scope, tree: FunctionCall, plan: PlanTerm): Planned => {
  if (tree.over !== undefined) return windowCall(scope, tree, tree.over, plan)
  const aggregate = aggregateCall(scope, tree, plan)
  if (aggregate !== undefined) return aggregate
  const { funcname, args = [] } = tree
  const name = funcname
    .map((word) => word.String.sval)
    .join('.')
    .replace(OWN_SCHEMA, '')
  const terms: Term[] = []
  for (const [position, each] of args.entries()) {
    if (!('NamedArgExpr' in each)) terms[position] = each
    else {
      const at = name === 'make_interval' ? INTERVAL_PARTS.indexOf(each.NamedArgExpr.name) : -1
      if (at < 0 || at in terms)
        unmodelled(`the named argument ${each.NamedArgExpr.name} of ${name}()`)
      terms[at] = each.NamedArgExpr.arg
    }
  }
  const length =
    name === 'make_interval' ? Math.max(INTERVAL_PARTS.length, terms.length) : terms.length
  return functionCall(
    name,
    Array.from({ length }, (_, at) =>
      terms[at] === undefined ? constant('int4', 0) : plan(terms[at]),
    ),
  )
}
