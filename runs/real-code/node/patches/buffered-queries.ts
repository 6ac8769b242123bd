/** Finds the job of each request, for a library that sends the queries of several jobs with one write. */

import { isPreparation, isSqlQuery } from '../../../engine/requests/sql-text.ts'
import type { Frame } from '../realm.ts'

/** A query that a library has assigned to a connection, and has not sent yet. */
export interface BufferedQuery {
  readonly frame: Frame | undefined
  /** Its SQL; undefined if it will no longer be sent. */
  text(): string | undefined
}

/** The buffered queries of one process, by the number that the server has given to their connection. */
export class BufferedQueries {
  private readonly lists = new Map<number | undefined, BufferedQuery[]>()

  /** After a restart, a server uses the same numbers again. */
  open(session: number): void {
    this.lists.set(session, [])
  }

  add(session: number, query: BufferedQuery): void {
    this.lists.get(session)?.push(query)
  }

  /** The frame of the oldest query that this request is for. A query may be prepared by a request of its own. */
  take(session: number | undefined, body: unknown): Frame | undefined {
    const list = this.lists.get(session) ?? []
    if (list.length === 0 || !isSqlQuery(body)) return undefined
    // A batch has several statements in one request.
    const statements = `${body.statement}; `
    const at = list.findIndex((query) => statements.startsWith(`${query.text()}; `))
    const frame = list[at]?.frame
    if (at >= 0 && !isPreparation(body)) list.splice(at, 1)
    return frame
  }
}
