/** Notices where another plan of PostgreSQL's optimizer, or another collation, would lock or change other rows than the only plan of the model. */

import type { Version } from '../../../../services/sql/memory.ts'
import { noteDifference } from '../request-notes.ts'
import { isText } from '../values/types.ts'
import type { Datum } from '../values/types.ts'
import type { Join } from './joins.ts'
import { rowOrder } from './ordering.ts'
import type { KeyColumn } from './ordering.ts'
import type { Evaluation } from './scope.ts'

/** Called after an UPDATE or a DELETE of so many rows. */
export const noteJoinedLocks = (
  { running, results }: Evaluation,
  { partners, sources }: Join,
  changed: number,
): void => {
  // On the inner side of a nested loop it runs again, and then skips the rows that the statement has changed.
  if (partners.some(({ query }) => query.locking?.limitsLocks))
    noteDifference(running, 'repeated-limit')
  // A join may stop reading at the first match.
  for (const { query } of changed > 0 ? [...partners, ...sources] : [])
    if (query?.locking?.limitsLocks === false && (results.get(query)?.rows.length ?? 0) > changed)
      noteDifference(running, 'unused-locks')
}

/** Called before a row that has changed since the snapshot is checked again. What is searched anew for it depends on the plan. */
export const noteChangedRow = (
  { running }: Evaluation,
  { partners }: Join,
  slot: number,
  [before, after]: readonly [Version, Version],
): void => {
  const isSearchedBy = partners.some(({ uses }) =>
    uses.some(
      ({ range, name }) => range.slot === slot && before.columns[name] !== after.columns[name],
    ),
  )
  if (isSearchedBy) noteDifference(running, 'stale-partner')
}

/** Roughly what en_US compares first: no case, no accents, and punctuation before digits. */
const dictionaryKey = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .replace(/[\p{P}\p{S}]/gu, ' ')
    .toLowerCase()

/** Called with sorted rows, before they are locked in this order. */
export const noteLockOrder = (
  { running }: Evaluation,
  keys: readonly KeyColumn[],
  sorted: readonly (readonly Datum[])[],
): void => {
  const texts = keys.filter(({ type }) => isText(type)).map(({ at }) => at)
  if (texts.length === 0) return
  const order = rowOrder(keys)
  const rows = sorted.map((row) =>
    row.map((one, at) =>
      typeof one === 'string' && texts.includes(at) ? dictionaryKey(one) : one,
    ),
  )
  if (rows.some((row, at) => order(rows[at - 1] ?? row, row) > 0))
    noteDifference(running, 'collation')
}
