/** Plans `ARRAY[…]` and subscripts. */

import { raise, unmodelled } from '../errors.ts'
import { packed, unpacked } from '../values/arrays.ts'
import { pure, takingNull } from '../values/overloads.ts'
import { arrayOf, elementOf } from '../values/types.ts'
import type { Type } from '../values/types.ts'
import { applied } from './calls.ts'
import { converted, labelOf, unified } from './coerce.ts'
import type { Planned } from './scope.ts'

/** `ifEmpty`: the type of the elements that a cast asks for. */
export const arrayFrom = (given: readonly Planned[], ifEmpty?: Type): Planned => {
  const [common, elements] = unified('ARRAY', given)
  const type =
    given.length > 0 ? common : (ifEmpty ?? raise('42P18', 'cannot determine type of empty array'))
  const takes = elements.map(() => type)
  return applied(takingNull(pure(takes, arrayOf(type), (...values) => packed(values))), elements)
}

export const subscripted = (array: Planned, subscript: Planned): Planned => {
  const element = elementOf(array.type) ?? unmodelled(`a subscript of the type ${labelOf(array)}`)
  const index =
    converted(subscript, 'int4', 'assignment') ??
    raise('42804', 'array subscript must have type integer')
  const pick = (value: string, position: number) => unpacked(value)[position - 1] ?? null
  return applied(pure([array.type, 'int4'], element, pick), [array, index])
}
