/** The errors that one job has got from PostgreSQL, and whether it has tried again after a deadlock. */

import type { Connection, LockWait, SqlReply } from '#sim'
import { shapeOfText } from '../../../../engine/requests/job-requests.ts'
import { boundValues, sqlText } from '../../../../engine/requests/sql-text.ts'
import type { SqlQuery } from '../../../../engine/requests/sql-text.ts'

/** A job may send BEGIN, `SELECT 1` or `set_config` again without repeating its work. */
const isWork = ({ statement }: SqlQuery): boolean =>
  /\b(?:from|into|update|lock)\b|advisory_(?!unlock)/i.test(statement)

const shapeOfQuery = ({ statement }: SqlQuery): string => shapeOfText({ text: statement })

/** With the elements of arrays. */
const valuesIn = (query: SqlQuery): readonly string[] =>
  boundValues(query)
    .join()
    .match(/[^{},]+/g) ?? []

/** Another try may have new ids and times. The next item of a loop has other values throughout. */
const isRepeatOf = (old: SqlQuery, next: SqlQuery): boolean => {
  const values = valuesIn(old)
  return (
    shapeOfQuery(old) === shapeOfQuery(next) &&
    (values.length === 0 || valuesIn(next).some((one) => values.includes(one)))
  )
}

export class JobLog {
  readonly codes: string[] = []
  private deadlock: readonly LockWait[] | undefined
  /** Set from its last deadlock until it tries again. */
  private isRetry: ((query: SqlQuery, transaction: SqlQuery[]) => boolean) | undefined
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
      const parallel = [...transactions.values()].filter((one) => one !== transaction)
      // Outside of the transaction, the same statement with other values may only record the failure.
      const [aborted, texts] = [[...transaction], sent.map(sqlText)]
      this.isRetry = (next, own) =>
        isWork(next) &&
        !parallel.includes(own) &&
        (aborted.some((old) => isRepeatOf(old, next)) || texts.includes(sqlText(next)))
      this.deadlock = deadlock
    } else if (this.isRetry?.(query, transaction) === true) this.isRetry = undefined
  }

  /** Its last deadlock, unless it has got over it. `thrown` is the error with which it has ended. */
  openDeadlock(thrown = ''): readonly LockWait[] | undefined {
    return this.isRetry || /\bdeadlock\b|40P01/i.test(thrown) ? this.deadlock : undefined
  }
}
