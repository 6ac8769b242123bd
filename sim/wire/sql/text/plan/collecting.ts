/** The aggregates that collect rows in an array or in JSON. They keep NULLs. */

import { isContainer, jsonOf } from '../functions/json-building.ts'
import { contextOf } from '../value-context.ts'
import { packed } from '../values/arrays.ts'
import type { Context } from '../values/context.ts'
import { asJsonb } from '../values/json.ts'
import { arrayOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import type { Aggregation } from './aggregates.ts'

type Collect = (values: readonly Datum[], type: Type, context: Context) => string

const collecting =
  (gives: (type: Type) => Type, collect: Collect): Aggregation =>
  ([type, second]) => {
    if (type === undefined || second !== undefined) return undefined
    return [
      gives(type),
      (rows, { running }) =>
        rows.length === 0 ? null : collect(rows.flat(), type, contextOf(running)),
    ]
  }

const inJson: Collect = (values, type, context) => {
  const parts = values.map((value, at) => {
    const beginsLine = at > 0 && value !== null && isContainer(type)
    return (beginsLine ? '\n ' : '') + jsonOf(type, value, context)
  })
  return `[${parts.join(', ')}]`
}

export const COLLECTING: Readonly<Record<string, Aggregation>> = {
  array_agg: collecting(arrayOf, packed),
  json_agg: collecting(() => 'json', inJson),
  jsonb_agg: collecting(
    () => 'jsonb',
    (...given) => asJsonb(inJson(...given)),
  ),
}
