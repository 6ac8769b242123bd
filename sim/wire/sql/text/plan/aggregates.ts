/** Plans calls of aggregate functions (manual, functions-aggregate). */

import type { Value } from '../../../../services/sql/values.ts'
import { raise, unmodelled } from '../errors.ts'
import type { FunctionCall, Term } from '../syntax/tree.ts'
import { DECIMAL } from '../values/decimals.ts'
import { isRange, isText, orderOf, valueIn } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { argumentOf, immediate, labelOf, typed } from './coerce.ts'
import { COLLECTING } from './collecting.ts'
import { distinctBy, keyColumnsOf, rowIdentity, rowOrder } from './ordering.ts'
import { valueAt } from './scope.ts'
import type { Aggregate, Planned, Scope } from './scope.ts'
import { calledName } from './terms.ts'

/** For the types of its arguments: its own type, and how it is computed. Undefined if that is not modelled. */
export type Aggregation = (
  types: readonly Type[],
) => readonly [gives: Type, over: Aggregate['over']] | undefined

type Fold = readonly [gives: Type, fold: (values: readonly Value[]) => Datum]

/** An aggregate of one argument that leaves out NULLs, and is NULL if no value remains. */
const ofValues =
  (foldFor: (type: Type) => Fold | undefined): Aggregation =>
  ([type, second]) => {
    const found = type === undefined || second !== undefined ? undefined : foldFor(type)
    if (found === undefined) return undefined
    const [gives, fold] = found
    const over: Aggregate['over'] = (rows) => {
      const values = rows.flatMap(([value]) => value ?? [])
      return values.length === 0 ? null : fold(values)
    }
    return [gives, over]
  }

const extreme = (name: string, sign: number): Aggregation =>
  ofValues((type) => {
    if (['bool', 'uuid', 'json', 'jsonb'].includes(type) || isRange(type))
      raise('42883', `function ${name}(${labelOf({ type })}) does not exist`)
    const compare = orderOf(type)
    return [
      type === 'varchar' || type === 'name' ? 'text' : type,
      (values) => values.reduce((best, value) => (compare(value, best) * sign >= 0 ? value : best)),
    ]
  })

const { '+': add, '/': divide } = DECIMAL as Record<
  '+' | '/',
  (left: string, right: string) => string
>

const isExact = (type: Type): boolean => /^(?:int\d|numeric)$/.test(type)
const exactSum = (values: readonly Value[]): string =>
  values.map(String).reduce((sum, value) => add(sum, value))
const floatSum = (values: readonly Value[]): number =>
  values.map(Number).reduce((sum, value) => sum + value)

const sum = ofValues((type) => {
  if (type === 'float8') return [type, floatSum]
  const gives = type === 'int2' || type === 'int4' ? 'int8' : 'numeric'
  return isExact(type) ? [gives, (values) => valueIn(gives, exactSum(values))] : undefined
})

const average = ofValues((type) => {
  if (type === 'float8') return [type, (values) => floatSum(values) / values.length]
  return isExact(type)
    ? ['numeric', (values) => divide(exactSum(values), String(values.length))]
    : undefined
})

const logical = (deciding: number): Aggregation =>
  ofValues((type) =>
    type === 'bool'
      ? [type, (values) => (values.includes(deciding) ? deciding : 1 - deciding)]
      : undefined,
  )

const joinTexts: Aggregate['over'] = (rows) =>
  rows.reduce<Datum>(
    (all, [text = null, separator]) =>
      all === null || text === null ? (all ?? text) : `${all}${separator ?? ''}${text}`,
    null,
  )

const count: Aggregate['over'] = (rows) => rows.filter(([value]) => value !== null).length

const AGGREGATIONS = new Map<string, Aggregation>([
  ['count', (types) => (types.length <= 1 ? ['int8', count] : undefined)],
  ['max', extreme('max', 1)],
  ['min', extreme('min', -1)],
  ['sum', sum],
  ...Object.entries(COLLECTING),
  ['avg', average],
  ['bool_and', logical(0)],
  ['every', logical(0)],
  ['bool_or', logical(1)],
  [
    'string_agg',
    (types) => (types.length === 2 && types.every(isText) ? ['text', joinTexts] : undefined),
  ],
])

export const isAggregateName = (name: string): boolean => AGGREGATIONS.has(name)

export const isAggregate = (call: FunctionCall): boolean =>
  call.over === undefined && isAggregateName(calledName(call))

export const planAggregate = (
  call: FunctionCall,
  plan: (term: Term) => Planned,
): readonly [Type, Aggregate] => {
  const name = calledName(call)
  const given = (call.args ?? []).map((each) =>
    'NamedArgExpr' in each ? unmodelled(`a named argument of ${name}()`) : typed(plan(each)),
  )
  const aggregation = given.length > 0 || call.agg_star ? AGGREGATIONS.get(name) : undefined
  const [gives, over] =
    aggregation?.(given.map(({ type }) => type)) ??
    unmodelled(`the function ${name}(${given.map(labelOf).join(', ')})`)
  const inputs = [...given]
  const sortKeys = (call.agg_order ?? []).map(({ SortBy: order }) => {
    const value = typed(plan(order.node))
    return { at: inputs.push(value) - 1, type: value.type, order }
  })
  const distinctKeys = call.agg_distinct ? keyColumnsOf(given) : []
  const [order, identity] = [rowOrder([...sortKeys, ...distinctKeys]), rowIdentity(distinctKeys)]
  const aggregate: Aggregate = {
    inputs,
    filter: call.agg_filter && argumentOf('FILTER', plan(call.agg_filter), 'bool'),
    over(rows, evaluation) {
      const sorted = (call.agg_distinct ? distinctBy(rows, identity) : rows).toSorted(order)
      return over(
        sorted.map((row) => row.slice(0, given.length)),
        evaluation,
      )
    },
  }
  return [gives, aggregate]
}

/** Adds a call to the aggregates of its SELECT; undefined if it calls another kind of function. */
export const aggregateCall = (
  scope: Scope,
  call: FunctionCall,
  plan: (term: Term) => Planned,
): Planned | undefined => {
  if (!isAggregate(call)) {
    const looksLikeOne = call.agg_star ?? call.agg_distinct ?? call.agg_order ?? call.agg_filter
    return looksLikeOne && unmodelled(`the aggregate function ${calledName(call)}()`)
  }
  const { aggregates, outerUses } = scope
  scope.aggregates = ''
  const [[gives, aggregate], ranges] = scope.withRangesUsed(() => planAggregate(call, plan))
  scope.aggregates = aggregates
  if (scope.outerUses > outerUses && ranges.length === 0)
    unmodelled('an aggregate over a column of an outer query')
  if (aggregates === '') raise('42803', 'aggregate function calls cannot be nested')
  if (typeof aggregates === 'string')
    return raise('42803', `aggregate functions are not allowed in ${aggregates}`)
  const name = String(aggregates.list.push(aggregate) - 1)
  return immediate(gives, ({ rows }) => valueAt(rows[aggregates.slot]?.columns ?? {}, name))
}
