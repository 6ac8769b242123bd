/** The errors that one job has got from PostgreSQL, and whether it has tried again after a deadlock. */

import type { Connection, LockWait, SqlReply } from '#sim'
import { shapeOfText } from '../../../../engine/requests/job-requests.ts'
import { sqlText } from '../../../../engine/requests/sql-text.ts'
import type { SqlQuery } from '../../../../engine/requests/sql-text.ts'

/** A job may send BEGIN, `SELECT 1` or `set_config` again without repeating its work. */
const isWork = ({ statement }: SqlQuery): boolean =>
  /\b(?:from|into|update|lock)\b|advisory_(?!unlock)/i.test(statement)

const shapeOfQuery = ({ statement }: SqlQuery): string => shapeOfText({ text: statement })

export class JobLog {
  readonly codes: string[] = []
  /** Its last deadlock, until it tries again. */
  deadlock: readonly LockWait[] | undefined
  private isRetry: ((query: SqlQuery) => boolean) | undefined
  private readonly sent: SqlQuery[] = []
  private readonly transactions = new Map<Connection, SqlQuery[]>()

  add(connection: Connection, query: SqlQuery, { answers, deadlock }: SqlReply): void {
    const { sent, transactions } = this
    const transaction = transactions.get(connection) ?? []
    transactions.set(connection, transaction)
    for (const list of [sent, transaction]) list.push(query)
    for (const one of answers) {
      if (one.type === 'report' && one.severity === 'ERROR') this.codes.push(one.code)
      if (one.type === 'ready' && one.status === 'I') transactions.delete(connection)
    }
    if (deadlock !== undefined) {
      // Outside of the transaction, the same statement with other values may only record the failure.
      const [shapes, texts] = [transaction.map(shapeOfQuery), sent.map(sqlText)]
      this.isRetry = (next) =>
        isWork(next) && (shapes.includes(shapeOfQuery(next)) || texts.includes(sqlText(next)))
      this.deadlock = deadlock
    } else if (this.deadlock && this.isRetry?.(query) === true) this.deadlock = undefined
  }
}
