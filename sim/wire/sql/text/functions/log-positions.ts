/** Positions in the write-ahead log, by which a client waits for a replica (manual, datatype-pg-lsn, functions-admin). */

import type { SqlState } from '../../../../services/sql/memory.ts'
import type { Value } from '../../../../services/sql/values.ts'
import { flushedOf } from '../../../../services/sql/wal.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { timeAt } from '../server-clock.ts'
import { storedWhole } from '../values/built-in-types.ts'
import { roundDecimal } from '../values/decimals.ts'
import { pure } from '../values/overloads.ts'
import type { Functions, Overload } from '../values/overloads.ts'

/**
 * The position of a new server, and the size of every record. The second record passes 0/10000000, so that code fails which compares
 * positions as texts, as it does on a real server from time to time.
 */
const [FIRST_BYTE, RECORD_BYTES] = [0xfff_fe80, 0x100]

const position = (count: (state: SqlState) => number | undefined): readonly Overload[] => [
  {
    takes: [],
    gives: 'pg_lsn',
    ask({ state }: Running) {
      const records = count(state)
      return records === undefined ? null : FIRST_BYTE + records * RECORD_BYTES
    },
  },
]

const onPrimary = (count: (state: SqlState) => number): readonly Overload[] =>
  position((state) =>
    state.role === 'primary' ? count(state) : raise('55000', 'recovery is in progress'),
  )

const replayedOf = ({ role, log, wal }: SqlState): number | undefined =>
  role === 'replica' ? log.length : wal.recovered

const moved = (lsn: Value, bytes: string, sign: bigint): Value => {
  const sum = BigInt(lsn) + sign * BigInt(roundDecimal(bytes, 0))
  return BigInt.asUintN(64, sum) === sum ? storedWhole(sum) : raise('22023', 'pg_lsn out of range')
}

const DIFFERENCE = pure(['pg_lsn', 'pg_lsn'], 'numeric', (one: Value, other: Value) =>
  String(BigInt(one) - BigInt(other)),
)

export const LOG_POSITION_FUNCTIONS: Functions = {
  pg_current_wal_lsn: onPrimary(flushedOf),
  pg_current_wal_flush_lsn: onPrimary(flushedOf),
  pg_current_wal_insert_lsn: onPrimary((state) => flushedOf(state) + state.wal.unflushed.length),
  pg_last_wal_replay_lsn: position(replayedOf),
  pg_last_wal_receive_lsn: position(({ role, log, wal }) =>
    role === 'replica' ? Math.max(log.length, wal.received ?? 0) : wal.received,
  ),
  pg_last_xact_replay_timestamp: [
    {
      takes: [],
      gives: 'timestamptz',
      ask({ state }: Running) {
        const count = replayedOf(state)
        return count === undefined ? null : timeAt(state, state.log[count - 1]?.committedAtMs ?? 0)
      },
    },
  ],
  pg_wal_lsn_diff: [DIFFERENCE],
  '-': [
    DIFFERENCE,
    pure(['pg_lsn', 'numeric'], 'pg_lsn', (lsn: Value, bytes: string) => moved(lsn, bytes, -1n)),
  ],
  '+': [
    pure(['pg_lsn', 'numeric'], 'pg_lsn', (lsn: Value, bytes: string) => moved(lsn, bytes, 1n)),
    pure(['numeric', 'pg_lsn'], 'pg_lsn', (bytes: string, lsn: Value) => moved(lsn, bytes, 1n)),
  ],
}
