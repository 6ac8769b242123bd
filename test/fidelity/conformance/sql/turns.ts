/** Which client is next if the holder releases a lock and requests it again at once while others wait? */

import type { Flavour, Statement } from '../../../../sim/services/sql/statements.ts'
import { CLIENTS, TABLE } from './steps.ts'
import type { Sequence, Step } from './steps.ts'

/** A lock: how to acquire it, and how its holder releases it and requests it again in the same message. */
export interface Turns {
  readonly take: readonly Statement[]
  readonly again: readonly Statement[]
}

const begin: Statement = { kind: 'begin' }
const commit: Statement = { kind: 'commit' }
const rowTurns = (statement: Statement): Turns => ({
  take: [begin, statement],
  again: [commit, begin, statement],
})
const nameTurns = (take: Statement, release: Statement): Turns => ({
  take: [take],
  again: [release, take],
})
const row = { table: TABLE, key: 'b' } as const
const update: Statement = { kind: 'update', ...row, set: { owner: 'p' } }
const rowLock: Statement = { kind: 'select for update', ...row, ifLocked: 'wait' }
const insert: Statement = { kind: 'insert', table: TABLE, key: 'c', columns: { owner: '-' } }
const advisory = { kind: 'advisory lock', key: 'b', scope: 'session', ifLocked: 'wait' } as const

/** Locks whose order is compared, by name. */
export const turns = {
  postgres: {
    row: rowTurns(rowLock),
    update: rowTurns(update),
    'INSERT after a rollback': {
      take: [begin, insert],
      again: [{ kind: 'rollback' }, begin, insert],
    },
    'advisory lock': nameTurns(advisory, { kind: 'advisory unlock', key: 'b' }),
  },
  innodb: {
    row: rowTurns(rowLock),
    update: rowTurns(update),
    GET_LOCK: nameTurns(
      { kind: 'get lock', key: 'b', timeoutMs: -1 },
      { kind: 'release lock', key: 'b' },
    ),
  },
} satisfies Record<Flavour, Readonly<Record<string, Turns>>>

/** Enough to see which clients overtake others. */
export const RECORDED_TURNS = 30

/** Two clients wait while a third releases the lock and requests it again at once, repeatedly. */
export const takeTurns = (flavour: Flavour, { take, again }: Turns, count: number): Sequence => ({
  isolation: 'read committed',
  lockWaitMs: flavour === 'postgres' ? 0 : 50_000,
  indexed: true,
  rows: ['b'],
  steps: [
    ...CLIENTS.map((each): Step => ({ requests: [{ client: each, statements: take }] })),
    ...Array.from({ length: count }, (): Step => ({ holder: again })),
  ],
})
