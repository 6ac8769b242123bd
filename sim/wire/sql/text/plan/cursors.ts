/** Reads a query that takes locks row by row, because PostgreSQL locks only the rows that are read (manual, queries-with). */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Datum } from '../values/types.ts'
import type { Evaluation, LockingQuery, Result, RowCheck } from './scope.ts'

/** A query in progress, with its rows so far. */
export class Cursor implements Result {
  readonly rows: (readonly Datum[])[] = []
  private readonly execution: Execution<void>

  constructor(evaluation: Evaluation, query: LockingQuery, admits?: RowCheck) {
    const { rows } = this
    // Its loops are suspended while those of its reader go on, so it needs current rows of its own.
    const own = { ...evaluation, rows: [...evaluation.rows] }
    function* handOver(values: readonly Datum[]): Execution<boolean> {
      rows.push(values)
      yield
      return true
    }
    this.execution = query.each(own, handOver, admits)
  }

  /** Undefined after the last row. Each reader must ask for the positions in order. */
  *rowAt(position: number): Execution<readonly Datum[] | undefined> {
    const { rows, execution } = this
    // If the query stops without a new row, it waits, and so must its reader.
    while (rows.length <= position && execution.next().done !== true)
      if (rows.length <= position) yield
    return rows[position]
  }
}
