/** Functions and operators with their types, and how PostgreSQL chooses among those of one name (manual, typeconv-oper). */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { isImplicit, PREFERRED } from './casts.ts'
import type { Context } from './context.ts'
import { aboutType } from './types.ts'
import type { Datum, Type } from './types.ts'

/** A function or operator for certain types. If an argument is NULL, so is the result, unless `forNull` is passed in its place. */
export type Overload = {
  readonly takes: readonly Type[]
  readonly gives: Type
  readonly forNull?: string | null
} & (
  | { compute(...values: never[]): Datum }
  /** For one whose result can depend on the session, as on its time zone. */
  | { computeIn(context: Context, ...values: never[]): Datum }
  /** For one that uses the server, and may wait. */
  | { execute(running: Running, ...values: never[]): Execution<Datum> }
  /** For one that uses the server, and never waits. */
  | { ask(running: Running, ...values: never[]): Datum }
)

/** For any type, or any number of arguments: makes the overload for the given types, if there is one. */
export type Generic = (...given: Type[]) => Overload | undefined

export type Form = Overload | Generic

/** Functions by their names, and operators by their symbols. */
export type Functions = Readonly<Record<string, readonly Form[]>>

export const pure = (
  takes: readonly Type[],
  gives: Type,
  compute: (...values: never[]) => Datum,
): Overload => ({ takes, gives, compute })

export const stable = (
  takes: readonly Type[],
  gives: Type,
  computeIn: (context: Context, ...values: never[]) => Datum,
): Overload => ({ takes, gives, computeIn })

export const predicate = (
  takes: readonly Type[],
  holds: (...values: never[]) => boolean,
): Overload => pure(takes, 'bool', (...values) => Number(holds(...values)))

/** It gets arguments that are NULL. */
export const takingNull = (overload: Overload): Overload => ({ ...overload, forNull: null })

/** With and without its last argument. */
export const lastOptional = (overload: Overload): readonly Overload[] => [
  overload,
  { ...overload, takes: overload.takes.slice(0, -1) },
]

export const orText = (type: Type): Type => (type === 'unknown' ? 'text' : type)

const withMost = (
  overloads: readonly Overload[],
  counts: (type: Type, position: number) => boolean,
): readonly Overload[] => {
  const scoreOf = ({ takes }: Overload): number => takes.filter(counts).length
  const most = Math.max(...overloads.map(scoreOf))
  return overloads.filter((overload) => scoreOf(overload) === most)
}

const categoryOf = (type: Type | undefined): string => aboutType(type as Type).category

/** An argument of unknown type is taken as text if possible, or else as the only category that is possible. */
const forUnknown = (overloads: readonly Overload[], position: number): readonly Overload[] => {
  const categories = new Set(overloads.map(({ takes }) => categoryOf(takes[position])))
  if (categories.size > 1 && !categories.has('text')) return []
  const fitting = overloads.filter(
    ({ takes }) => categories.size === 1 || categoryOf(takes[position]) === 'text',
  )
  return withMost(fitting, (type, at) => at === position && PREFERRED.includes(type))
}

const accepting = (overloads: readonly Overload[], given: readonly Type[]): readonly Overload[] =>
  overloads.filter(
    ({ takes }) =>
      takes.length === given.length &&
      given.every((type, at) => type === 'unknown' || isImplicit(type, takes[at] as Type)),
  )

/** The overloads that fit best: none, one, or several if the call is ambiguous. */
export const bestOverloads = (
  forms: readonly Form[],
  given: readonly Type[],
  isOperator: boolean,
): readonly Overload[] => {
  const overloads = forms.flatMap((form) =>
    typeof form === 'function' ? (form(...given) ?? []) : form,
  )
  const possible = accepting(overloads, given)
  const [known, another] = new Set(given.filter((type) => type !== 'unknown'))
  const alike = known === undefined || another !== undefined ? given : given.map(() => known)
  const exact = possible.find(({ takes }) =>
    takes.every((type, at) => type === (isOperator ? alike : given)[at]),
  )
  if (exact !== undefined) return [exact]
  let best = withMost(possible, (type, at) => type === given[at])
  best = withMost(
    best,
    (type, at) =>
      type === given[at] ||
      (PREFERRED.includes(type) && categoryOf(type) === categoryOf(given[at])),
  )
  const choices = given.map((type, at) => (type === 'unknown' ? forUnknown(best, at) : best))
  const chosen = best.filter((overload) => choices.every((each) => each.includes(overload)))
  if (chosen.length > 0) best = chosen
  const last = accepting(best, alike)
  return last.length === 1 ? last : best
}
