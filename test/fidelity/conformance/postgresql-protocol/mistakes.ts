/** Mistakes planted in the execution of SQL text. */

import type { Mistake } from '../comparison.ts'

const TEXT = 'sim/wire/sql/text'

export const mistakes: readonly Mistake[] = [
  {
    fault: 'FOR SHARE locks exclusively',
    file: `${TEXT}/plan/row-locks.ts`,
    find: 'STRENGTH.share',
    replace: 'STRENGTH.update',
  },
  {
    fault: 'a rollback to a savepoint keeps the changes',
    file: `${TEXT}/blocks.ts`,
    find: 'undoTo(state, session, savepoint.writes)',
    replace: 'void undoTo',
  },
  {
    fault: 'SERIALIZABLE is REPEATABLE READ',
    file: `${TEXT}/blocks.ts`,
    find: "level === 'serializable'",
    replace: 'false',
  },
  {
    fault: 'a partial index has all rows',
    file: `${TEXT}/plan/row-functions.ts`,
    find: 'condition(running, row) === 1',
    replace: 'true',
  },
  {
    fault: 'shared advisory locks exclude each other',
    file: `${TEXT}/server-functions.ts`,
    find: "'_shared', MODE.share",
    replace: "'_shared', MODE.exclusive",
  },
]
