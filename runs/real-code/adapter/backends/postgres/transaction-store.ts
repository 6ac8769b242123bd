/** The protected counter as a row, which the work reads and writes through the handle that it gets. */

import type { TransactionStore } from '#algorithms'
import { SimulationError } from '#sim'
import type { Process, Reply } from '#sim'
import { describeValue } from '../../../../engine/plan/issues.ts'
import { callWork } from '../../call-work.ts'
import { messageOf } from '../../running-module.ts'
import type { ProgramClient, RealGrant } from '../../running-module.ts'
import type { Database } from './postgres-places.ts'
import { firstRowOf, sqlRunnerOf } from './transaction-handles.ts'
import { isClient } from '../../../../engine/plan/lock-setup.ts'

const TABLE = 'locksim_counter'
export const COUNTER_TABLE = `CREATE TABLE ${TABLE} (id int PRIMARY KEY, n int); INSERT INTO ${TABLE} VALUES (1, 0)`
const READ = `SELECT n FROM ${TABLE}`

/** The call of the first handle that can run SQL. */
const callFor = ({ called, value }: RealGrant, sql: string): (() => unknown) => {
  const [run] = (called?.given ?? [value]).flatMap((handle) => sqlRunnerOf(handle) ?? [])
  if (run !== undefined) return () => run(sql)
  const remedy = called === undefined ? 'return it from acquire' : 'call work(client)'
  throw new SimulationError(
    `it declares worksInTransaction, so the work needs the connection or transaction, but got ${describeValue(value)}; ${remedy}, or use { query: (sql) => … } in its place`,
  )
}

/** The value in the row that a statement returns. */
function* valueFrom(me: ProgramClient, held: RealGrant, sql: string): Process<Reply<number>> {
  const { ok, value } = yield* callWork(me, held, callFor(held, sql))
  const row = ok ? firstRowOf(value) : undefined
  if (row !== undefined) return { ok: true, value: Number(row['n']) }
  return { ok: false, why: 'refused', happened: 'no', code: ok ? 'no such row' : messageOf(value) }
}

export const transactionStore: TransactionStore<ProgramClient, RealGrant> = {
  service: 'sql',
  read: (me, held) => valueFrom(me, held, READ),

  *write(me, held, value, expected) {
    const condition = expected === undefined ? '' : ` WHERE n = ${expected}`
    const sql = `UPDATE ${TABLE} SET n = ${value}${condition} RETURNING n`
    const reply = yield* valueFrom(me, held, sql)
    return reply.ok ? { ok: true, value: true } : reply
  },

  watch() {
    /** A replica gets the same writes again. */
    const writers = new Set<string>()
    const values = new Map<string, number>()
    return (server, data, request) => {
      const [row] = (data as Database).rows(TABLE).values()
      if (row === undefined) return undefined
      const [before = 0, value] = [values.get(server), Number(row.columns['n'])]
      values.set(server, value)
      if (isClient(row.origin.client) && !writers.has(row.origin.hold)) {
        const { client, hold } = row.origin
        writers.add(hold)
        return { kind: 'store-written', client, hold, value, before }
      }
      if (request === undefined || Reflect.get(request.body ?? {}, 'statement') !== READ)
        return undefined
      return { kind: 'store-read', client: request.origin.client, hold: request.origin.hold, value }
    }
  },
}
