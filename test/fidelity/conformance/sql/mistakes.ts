/** Mistakes that the comparisons must detect. All are about the order of waiting sessions. */

import type { Mistake } from '../comparison.ts'

const folder = 'sim/services/sql'

export const mistakes: Readonly<Record<'postgres' | 'innodb', readonly Mistake[]>> = {
  postgres: [
    {
      fault: 'a session runs as soon as it is granted a lock, so that no other overtakes it',
      file: `${folder}/waits.ts`,
      find: 'draw(state.chances.wake, WAKE_MS)',
      replace: '0',
    },
    {
      fault: 'a transaction that waits for an advisory lock takes its snapshot afterwards',
      file: `${folder}/session.ts`,
      find: 'takeSnapshot(state, session)',
      replace: 'undefined',
    },
    {
      fault: 'at REPEATABLE READ a row can be locked that changed while it was waited for',
      file: `${folder}/postgres.ts`,
      find: "session.isolation === 'repeatable read'",
      replace: 'false',
    },
  ],
  innodb: [
    {
      fault: 'an INSERT that waits for a gap stops others',
      file: `${folder}/record-locks.ts`,
      find: "other.span === 'insert'",
      replace: 'false',
    },
    {
      fault: 'a new row opens the gap that another transaction has locked',
      file: `${folder}/innodb.ts`,
      find: 'divideGap(table, key)',
      replace: 'undefined',
    },
    {
      fault: 'a waiting session does not hold up later ones',
      file: `${folder}/record-locks.ts`,
      find: 'conflictOf(queue, wanted) !== undefined',
      replace: 'conflictOf(queue, wanted, true) !== undefined',
    },
  ],
}
