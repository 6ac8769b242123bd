/** Optimistic locking with a version column: a write fails if another client wrote since the read. */

import { defineAlgorithm } from '../algorithm.ts'
import { ARTICLE } from './db-rows.ts'

/**
 * `UPDATE … SET …, version = v + 1 WHERE id = … AND version = v`. This is not a lock: acquire always succeeds, the
 * client reads the row with its version, and the resource itself compares the version at the write (`fencing:
 * compare`). A client whose write is refused has worked for nothing and starts again. The article calls it a lock
 * that "stems from MySQL's MVCC"; the column is the application's own.
 *
 * It protects only this one row: other effects of the work before the write are not undone, and a rule that spans
 * two rows can be violated although each row is compared (write skew).
 */
export const dbVersion = defineAlgorithm({
  name: 'db-version',
  summary:
    'a version column, not a lock: a write succeeds only if nobody else wrote since the read',
  sources: [
    `${ARTICLE}: optimistic lock with a version column`,
    'Kung and Robinson, On Optimistic Methods for Concurrency Control (1981)',
  ],
  steps: [
    'Acquire: return at once, then read the row and its version.',
    'Hold: work with the data that was read; other clients can read it too.',
    'Write: UPDATE the row WHERE the version is still the same. If no row was updated, start again.',
  ],
  useWhen:
    'When only one row needs protection, conflicts are rare and the work can be repeated. Not for effects outside the row.',
  claims: [{ guarantee: 'lost-update', from: ARTICLE }],
  needs: {},
  parameters: {},
  gives: () => ({ token: false, validity: false }),
  // There is no lease, but scenarios need a time to scale by.
  leaseMs: () => 10_000,
  fencing: () => 'compare',

  *acquire() {
    return {}
  },

  *release() {
    return 'ok' as const
  },

  holders: () => [],
})
