/** Compares rows of values: for ORDER BY, and to find those that are equal. */

import type { SortBy } from '../syntax/tree.ts'
import { hashKeyOf, orderOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'

type Values = readonly Datum[]

/** A column of such rows. */
export interface KeyColumn {
  readonly at: number
  readonly type: Type
  /** Ascending if it is missing. */
  readonly order?: SortBy
}

export const keyColumnsOf = (columns: readonly { readonly type: Type }[]): readonly KeyColumn[] =>
  columns.map(({ type }, at) => ({ at, type }))

const byColumn = ({ at, type, order }: KeyColumn) => {
  const compare = orderOf(type)
  const sign = order?.sortby_dir === 'SORTBY_DESC' ? -1 : 1
  const ofNull = { SORTBY_NULLS_DEFAULT: sign, SORTBY_NULLS_FIRST: -1, SORTBY_NULLS_LAST: 1 }[
    order?.sortby_nulls ?? 'SORTBY_NULLS_DEFAULT'
  ]
  return (one: Values, other: Values): number => {
    const [left, right] = [one[at] ?? null, other[at] ?? null]
    return left === null || right === null
      ? (Number(left === null) - Number(right === null)) * ofNull
      : compare(left, right) * sign
  }
}

export const rowOrder = (keys: readonly KeyColumn[]): ((left: Values, right: Values) => number) => {
  const comparisons = keys.map(byColumn)
  return (left, right) => comparisons.reduce((order, compare) => order || compare(left, right), 0)
}

/** A function whose result is the same for rows that are equal in these columns. NULL equals NULL here. */
export const rowIdentity = (keys: readonly KeyColumn[]): ((values: Values) => string) => {
  // Refuses the types that have no equality.
  for (const { type } of keys) orderOf(type)
  return (values) =>
    JSON.stringify(
      keys.map(({ at, type }) => {
        const value = values[at] ?? null
        return value === null ? null : String(hashKeyOf(type, value))
      }),
    )
}

/** The first of each kind. */
export const distinctBy = <Item>(
  items: readonly Item[],
  identity: (item: Item) => string,
): Item[] => {
  const seen = new Set<string>()
  return items.filter((item) => seen.size < seen.add(identity(item)).size)
}
