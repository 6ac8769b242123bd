/** The options that the callers of a lock pass as constants. */

import type { Parameter } from '../source/signatures.ts'
import { shapeOf } from '../source/type-shape.ts'
import { stringLiteral } from '../text.ts'
import type { ModuleBuilder } from './module-builder.ts'
import { OWNER } from './slots.ts'
import type { ArgumentPlace } from './slots.ts'

/** A switch such as `force` of one caller may turn the lock off, so only a number needs no agreement. */
const constantAt = ({ callers }: ArgumentPlace) =>
  typeof callers?.constant?.value === 'number' || callers?.isUnanimous === true
    ? callers.constant
    : undefined

/** Whether callers replace its default: by a constant, or by an owner that several jobs share. */
export const isPassed = ({ name }: Parameter, place: ArgumentPlace): boolean =>
  constantAt(place) !== undefined || (OWNER.test(name) && place.callers?.shared !== undefined)

/** The constant of the callers; undefined for what may be the key, the lease or the owner, whose role is measured first. */
export const passedOption = (
  to: ModuleBuilder,
  { name, type, isOptional }: Parameter,
  place: ArgumentPlace,
): string | undefined => {
  const { value, where } = constantAt(place) ?? {}
  const isChoice = shapeOf(type).kind === 'literal'
  if (value === undefined || OWNER.test(name)) return undefined
  if (!isChoice && !isOptional && typeof value !== 'boolean') return undefined
  const text = typeof value === 'string' ? stringLiteral(value) : `${value}`
  to.guesses.add(`\`${name}\` is ${text}, as in ${where}.`)
  // It may be the member of an enum.
  return isChoice && typeof value !== 'boolean' ? `${text}« as never»` : text
}
