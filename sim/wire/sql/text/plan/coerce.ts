/** Constants, parameters, and the conversion of planned expressions to the types that their places need. */

import type { Value } from '../../../../services/sql/values.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { typeNamed } from '../storage/named-types.ts'
import type { Literal, TypeName } from '../syntax/tree.ts'
import { contextOf } from '../value-context.ts'
import { commonType, conversion } from '../values/casts.ts'
import type { Occasion, SizedType } from '../values/casts.ts'
import { wholeIn } from '../values/numbers.ts'
import { sizing } from '../values/sizes.ts'
import { aboutType, needsContext, valueIn } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import type { Evaluation, Planned, Planner } from './scope.ts'

/** An expression that never waits. */
export const immediate = (type: Type, read: (evaluation: Evaluation) => Datum): Planned => ({
  type,
  *get(evaluation) {
    return read(evaluation)
  },
})

export const constant = (type: Type, value: Datum): Planned => immediate(type, () => value)

/** Looks something up in the session. The plan is only used where that gives the same. */
export const assumed = <Found>(planner: Planner, find: (running: Running) => Found): Found => {
  const found = find(planner.running as Running)
  planner.assumptions.push((running) => find(running) === found)
  return found
}

/** The type that a name in a statement stands for. */
export const writtenType = (planner: Planner, name: TypeName): SizedType => ({
  ...typeNamed(planner.running as Running, name),
  type: assumed(planner, (running) => typeNamed(running, name).type),
})

/** A text in quotes, or NULL. */
const untyped = (planner: Planner, text: string | null): Planned => ({
  ...constant('unknown', text),
  as(type) {
    if (text === null) return constant(type, null)
    if (!needsContext(type)) return constant(type, valueIn(type, text))
    return constant(
      type,
      assumed(planner, (running) => valueIn(type, text, contextOf(running))),
    )
  },
})

export const literal = (planner: Planner, { ival, fval, sval, boolval }: Literal): Planned => {
  if (ival !== undefined) return constant('int4', ival.ival ?? 0)
  if (boolval !== undefined) return constant('bool', Number(boolval.boolval === true))
  if (fval === undefined) return untyped(planner, sval === undefined ? null : (sval.sval ?? ''))
  const text = fval.fval
  const whole = wholeIn(text)
  const fitsIn = (bits: number): boolean =>
    whole !== undefined && BigInt.asIntN(bits, whole) === whole
  const type = fitsIn(32) ? 'int4' : fitsIn(64) ? 'int8' : 'numeric'
  return constant(type, valueIn(type, text))
}

/** The most that a Bind message can have. */
const PARAMETERS_MAX = 65_535

export const parameter = ({ parameters, takesParameters }: Planner, number: number): Planned => {
  if (!takesParameters || number < 1 || number > PARAMETERS_MAX)
    raise('42P02', `there is no parameter $${number}`)
  const typed = (type: Type): Planned =>
    immediate(type, (evaluation) => evaluation.parameters[number - 1] ?? null)
  const known = (parameters[number - 1] ??= undefined)
  if (known !== undefined) return typed(known)
  return {
    ...typed('unknown'),
    as(type) {
      if ((parameters[number - 1] ??= type) === type) return typed(type)
      return raise('42P08', `inconsistent types deduced for parameter $${number}`)
    },
  }
}

/** Applies a function to the value, unless it is NULL. */
export const mapped = (
  inner: Planned,
  type: Type,
  map: (value: Value, evaluation: Evaluation) => Datum,
): Planned => ({
  type,
  *get(evaluation) {
    const value = yield* inner.get(evaluation)
    return value === null ? null : map(value, evaluation)
  },
})

/** The expression with another type; undefined if it cannot be converted on this occasion. */
export const converted = (inner: Planned, type: Type, occasion: Occasion): Planned | undefined => {
  if (inner.type === type) return inner
  if (inner.as !== undefined) return inner.as(type)
  const convert = conversion(inner.type, type, occasion)
  return convert && mapped(inner, type, (value, { running }) => convert(value, contextOf(running)))
}

/** The same for a type with a size. */
export const fitted = (
  inner: Planned,
  sized: SizedType,
  occasion: Occasion,
): Planned | undefined => {
  const typed = converted(inner, sized.type, occasion)
  const fit = sizing(sized, occasion)
  return typed && fit ? mapped(typed, sized.type, fit) : typed
}

export const labelOf = ({ type }: { readonly type: Type }): string => aboutType(type).label

/** The argument of a clause or construct that needs one type. */
export const argumentOf = (place: string, inner: Planned, type: Type): Planned =>
  converted(inner, type, 'assignment') ??
  raise(
    '42804',
    `argument of ${place} must be type ${aboutType(type).label}, not type ${labelOf(inner)}`,
  )

/** The value for a column. */
export const assigned = (
  inner: Planned,
  column: SizedType & { readonly name: string },
  what = 'expression',
): Planned =>
  fitted(inner, column, 'assignment') ??
  raise(
    '42804',
    `column "${column.name}" is of type ${labelOf(column)} but ${what} is of type ${labelOf(inner)}`,
  )

/** Converts the alternatives of a construct to one type. */
export const unified = (
  construct: string,
  alternatives: readonly Planned[],
): readonly [Type, readonly Planned[]] => {
  const type = commonType(alternatives.map((each) => each.type))
  if (typeof type !== 'string') {
    return raise(
      '42804',
      `${construct} types ${type.map((each) => aboutType(each).label).join(' and ')} cannot be matched`,
    )
  }
  const convert = (each: Planned): Planned =>
    converted(each, type, 'implicit') ??
    raise('42846', `${construct} could not convert type ${labelOf(each)} to ${labelOf({ type })}`)
  return [type, alternatives.map(convert)]
}

/** What is still of unknown type in the end is text. */
export const typed = (inner: Planned, type: Type = 'text'): Planned => inner.as?.(type) ?? inner
