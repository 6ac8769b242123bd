/** The operators that compare two values, and the functions that count NULLs (manual, functions-comparison). */

import type { Value } from '../../../../services/sql/values.ts'
import { orText, predicate, pure, takingNull } from '../values/overloads.ts'
import type { Form, Functions, Generic, Overload } from '../values/overloads.ts'
import { aboutType, orderOf, TYPE_NAMES } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'

/** One operator serves all types of such a category. */
const isGeneric = (type: Type): boolean =>
  ['array', 'enum', 'range'].includes(aboutType(type).category)

/** The others are compared as `text` or `oid`. */
const ORDERED = TYPE_NAMES.filter(
  (type) =>
    aboutType(type).compare !== undefined &&
    !isGeneric(type) &&
    !['varchar', 'regclass', 'unknown'].includes(type),
)

/** Whether each operator holds for the result of a comparison. */
export const ORDERS = {
  '=': (order: number) => order === 0,
  '<>': (order: number) => order !== 0,
  '<': (order: number) => order < 0,
  '<=': (order: number) => order <= 0,
  '>': (order: number) => order > 0,
  '>=': (order: number) => order >= 0,
}

const comparison = (holds: (order: number) => boolean): readonly Form[] => {
  const between = (one: Type, other = one): Overload => {
    const compare = orderOf(one)
    return pure([one, other], 'bool', (left: Value, right: Value) =>
      Number(holds(compare(left, right))),
    )
  }
  const generic: Generic = (...given) => {
    const [type = 'unknown', another] = new Set(given.filter((each) => each !== 'unknown'))
    return another !== undefined || !isGeneric(type) ? undefined : between(type)
  }
  return [
    ...ORDERED.map((type) => between(type)),
    between('float4', 'float8'),
    between('float8', 'float4'),
    between('name', 'text'),
    between('text', 'name'),
    generic,
  ]
}

/** The ids of transactions wrap around, so they have no order. */
const ofXids = (isEqual: boolean): readonly Overload[] =>
  (['xid', 'int4'] as const).map((type) =>
    predicate(['xid', type], (left: number, right: number) => (left === right >>> 0) === isEqual),
  )

const counting =
  (isNull: boolean): Generic =>
  (first = 'text', ...others) =>
    takingNull(
      pure(
        [first, ...others].map(orText),
        'int4',
        (...values: Datum[]) => values.filter((value) => (value === null) === isNull).length,
      ),
    )

export const COMPARISONS: Functions = {
  '=': [...comparison(ORDERS['=']), ...ofXids(true)],
  '<>': [...comparison(ORDERS['<>']), ...ofXids(false)],
  '<': comparison(ORDERS['<']),
  '<=': comparison(ORDERS['<=']),
  '>': comparison(ORDERS['>']),
  '>=': comparison(ORDERS['>=']),
  num_nulls: [counting(true)],
  num_nonnulls: [counting(false)],
}
