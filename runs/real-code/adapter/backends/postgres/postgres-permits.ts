/** The ways in which PostgreSQL may show the permits of a semaphore. */

import { counterSources } from '../../permits/permit-source.ts'
import type { PermitSource } from '../../permits/permit-source.ts'
import type { PlaceCandidate } from '../backend.ts'
import type { SeenRow } from './postgres-holds.ts'
import { matcherOf, nameOf, rowText } from './postgres-rows.ts'
import { choiceOf } from './row-reading.ts'

/** What would be the lock of one holder, with any number or in any row. */
const anyLike = (candidate: PlaceCandidate): PermitSource => {
  const { place: one, leaseMs } = candidate.choose()
  const { widened: _widened, ...place } = one.widened?.() ?? one
  return {
    ...place,
    leaseMs,
    isPooled: false,
    expired: (views) => place.expired?.(views) ?? [],
    inUse: (views) => place.holders(views).map((writer) => ({ id: writer.hold, writer })),
  }
}

const countersIn = (row: SeenRow): readonly PermitSource[] => {
  const choice = choiceOf([row])
  const isChosen = matcherOf(choice)
  const isCounter = ({ columns }: Pick<SeenRow, 'columns'>): boolean => isChosen(columns)
  return Object.entries(row.columns).flatMap(([column, value]) =>
    counterSources(
      { service: 'sql', name: nameOf(choice), text: `the counter ${column} in ${rowText(choice)}` },
      value,
      ({ sql }) =>
        sql
          .filter(({ up, data }) => up && data.role === 'primary')
          .flatMap(({ data }) => [...data.rows(choice.table, isCounter).values()])

          .map(({ columns }) => columns[column]),
    ),
  )
}

/** @param rows those that the first holder has written */
export const postgresPermitSources = (
  candidates: readonly PlaceCandidate[],
  rows: readonly SeenRow[],
): readonly PermitSource[] => [...candidates.map(anyLike), ...rows.flatMap(countersIn)]
