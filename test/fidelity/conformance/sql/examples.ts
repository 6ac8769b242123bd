/** Sequences that are always recorded: behaviour that matters to locks, or that is easy to model wrongly. */

import type { Flavour, IfLocked, Statement } from '../../../../sim/services/sql/statements.ts'
import type { Where } from '../../../../sim/services/sql/values.ts'
import { TABLE } from './steps.ts'
import type { Sequence, Setting, Step } from './steps.ts'
import { RECORDED_TURNS, takeTurns, turns } from './turns.ts'

const [A, B, C] = [0, 1, 2]
const table = TABLE

const say = (client: number, ...statements: readonly Statement[]): Step => ({
  requests: [{ client, statements }],
})
const passes: Step = { passes: true }
const begin: Statement = { kind: 'begin' }
const commit: Statement = { kind: 'commit' }
const rollback: Statement = { kind: 'rollback' }
const insert = (key: string): Statement => ({
  kind: 'insert',
  table,
  key,
  columns: { owner: '-' },
})
const update = (key: string, owner: string, where?: Where): Statement => ({
  kind: 'update',
  table,
  key,
  set: { owner },
  where,
})
const remove = (key: string): Statement => ({ kind: 'delete', table, key })
const select = (key: string): Statement => ({ kind: 'select', table, key })
const lock = (key: string, ifLocked: IfLocked = 'wait'): Statement => ({
  kind: 'select for update',
  table,
  key,
  ifLocked,
})
const lockNext: Statement = {
  kind: 'select for update',
  table,
  limit: 1,
  ifLocked: 'skip locked',
}
const advisory: Statement = {
  kind: 'advisory lock',
  key: 'b',
  scope: 'transaction',
  ifLocked: 'wait',
}

const committed = { isolation: 'read committed' } as const
const repeatable = { isolation: 'repeatable read' } as const

const sequence = (
  flavour: Flavour,
  setting: Partial<Setting>,
  ...steps: readonly Step[]
): Sequence => ({
  ...committed,
  lockWaitMs: flavour === 'postgres' ? 0 : 50_000,
  indexed: true,
  rows: ['b', 'c'],
  ...setting,
  steps,
})

/** The same for both families of servers. */
const shared = (flavour: Flavour): Readonly<Record<string, Sequence>> => ({
  'rows are locked until the transaction ends': sequence(
    flavour,
    {},
    ...[say(A, begin), say(A, lock('b')), say(B, lock('b')), say(A, update('b', 'p'))],
    ...[say(C, lock('b', 'nowait')), say(C, lock('b', 'skip locked')), say(A, commit)],
  ),
  'the first INSERT of a key makes the second wait, then fail': sequence(
    flavour,
    { rows: [] },
    ...[say(A, begin), say(A, insert('b')), say(B, insert('b')), say(C, select('b'))],
    say(A, commit),
  ),
  'an INSERT that waited succeeds after a rollback': sequence(
    flavour,
    { rows: [] },
    ...[say(A, begin), say(A, insert('b')), say(B, insert('b')), say(A, rollback)],
  ),
  'of three INSERTs of a key the first is rolled back': sequence(
    flavour,
    { rows: [] },
    ...[say(A, begin), say(A, insert('b')), say(B, insert('b')), say(C, insert('b'))],
    say(A, rollback),
  ),
  'locking a row that is not there, at READ COMMITTED': sequence(
    flavour,
    { rows: [] },
    ...[say(A, begin), say(A, lock('b')), say(B, insert('b'))],
  ),
  'locking a row without an index': sequence(
    flavour,
    { ...repeatable, indexed: false },
    ...[say(A, begin), say(A, lock('b')), say(B, lock('c')), say(C, insert('d'))],
  ),
  'locking a row without an index, at READ COMMITTED': sequence(
    flavour,
    { indexed: false },
    ...[say(A, begin), say(A, lock('b')), say(B, lock('c')), say(C, insert('d'))],
  ),
  'reading a row that changes, at REPEATABLE READ': sequence(
    flavour,
    repeatable,
    ...[say(A, begin), say(A, select('b')), say(B, update('b', 'q')), say(A, select('b'))],
    ...[say(A, lock('b')), say(A, select('b'))],
  ),
  'waiting for a row that changes, at REPEATABLE READ': sequence(
    flavour,
    repeatable,
    ...[say(A, begin), say(A, update('b', 'p')), say(B, begin), say(B, lock('b')), say(A, commit)],
  ),
  'a client that dies frees its rows': sequence(
    flavour,
    {},
    ...[say(A, begin), say(A, update('b', 'p')), say(B, lock('b')), { closes: A }],
  ),
  'a client that dies while it waits is still served': sequence(
    flavour,
    {},
    ...[say(A, begin), say(A, lock('b')), say(B, begin), say(B, lock('b')), say(C, lock('b'))],
    ...[{ closes: B }, say(A, commit)],
  ),
  'two rows locked in opposite order are a deadlock': sequence(
    flavour,
    {},
    ...[say(A, begin), say(B, begin), say(A, lock('b')), say(B, lock('c')), say(A, lock('c'))],
    ...[say(B, lock('b')), passes],
  ),
  'a compare-and-set that fails keeps the row until its transaction ends': sequence(
    flavour,
    {},
    ...[say(A, begin), say(A, update('b', 'p', { owner: '-' }))],
    ...[say(B, begin), say(B, update('b', 'q', { owner: '-' })), say(A, commit)],
    say(A, update('b', '-', { owner: 'p' })),
  ),
  'SKIP LOCKED gives each worker a row of its own': sequence(
    flavour,
    { ...repeatable, rows: ['a', 'b', 'c'] },
    ...[say(A, begin), say(A, lockNext), say(B, begin), say(B, lockNext)],
    ...[say(C, begin), say(C, lockNext)],
  ),
})

const turnsOf = (flavour: Flavour): Readonly<Record<string, Sequence>> =>
  Object.fromEntries(
    Object.entries(turns[flavour]).map(([name, each]) => [
      `turns: ${name}`,
      takeTurns(flavour, each, RECORDED_TURNS),
    ]),
  )

const postgres = {
  ...shared('postgres'),
  ...turnsOf('postgres'),
  'the snapshot is older than the wait for an advisory lock': sequence(
    'postgres',
    repeatable,
    ...[say(A, begin), say(A, advisory), say(B, begin), say(B, advisory)],
    ...[say(A, update('b', 'p')), say(A, commit), say(B, select('b'))],
  ),
  'a row that is deleted and inserted again is another row': sequence(
    'postgres',
    {},
    ...[say(A, begin), say(A, remove('b')), say(B, lock('b')), say(A, insert('b'))],
    say(A, commit),
  ),
  'lock_timeout begins again at the head of the queue': sequence(
    'postgres',
    { lockWaitMs: 500 },
    ...[say(A, begin), say(A, lock('b')), say(B, lock('b')), say(C, lock('b')), passes],
  ),
  'BEGIN in a failed transaction is refused': sequence(
    'postgres',
    {},
    ...[say(A, begin), say(A, insert('b')), say(A, begin), say(A, commit)],
  ),
  'a statement that waits has written what it found before': sequence(
    'postgres',
    {},
    ...[say(A, begin), say(A, lock('c')), say(B, { kind: 'update', table, set: { owner: 'q' } })],
    say(C, insert('b')),
  ),
}

const innodb = {
  ...shared('innodb'),
  ...turnsOf('innodb'),
  'an INSERT that waits for a gap is in nobody’s way': sequence(
    'innodb',
    { ...repeatable, rows: [] },
    ...[say(A, begin), say(A, lock('b')), say(B, insert('b')), say(A, insert('b'))],
  ),
  'an UPDATE without an index passes a row that is not committed yet': sequence(
    'innodb',
    { indexed: false, rows: [] },
    ...[say(A, begin), say(A, insert('b')), say(B, update('b', 'p'))],
  ),
  'SET autocommit = 1 commits nothing if it was 1': sequence(
    'innodb',
    {},
    ...[say(A, begin), say(A, lock('b')), say(A, { kind: 'autocommit', on: true })],
    say(B, lock('b')),
  ),
  'looking for an absent key stops the INSERTs of others': sequence(
    'innodb',
    { ...repeatable, rows: [] },
    ...[say(A, begin), say(A, lock('b')), say(B, begin), say(B, lock('b')), say(A, insert('b'))],
    say(B, insert('b')),
  ),
}

export const examples = { postgres, innodb } satisfies Record<
  Flavour,
  Readonly<Record<string, Sequence>>
>
