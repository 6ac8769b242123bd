/** The interface of a relational server for playing sequences. Its answers have the form of the model. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { Flavour, Statement } from '../../../../sim/services/sql/statements.ts'
import type { Setting } from './steps.ts'

/** Rows as text, a count, the result of a function, `ok`, or the code of an error. */
export type Answer = string | number | boolean | null

export interface Connection {
  /** The process or thread of the server for this connection. */
  readonly id: number
  /** Sends statements as one message. `last` is the last of them. */
  ask(text: string, last: Statement['kind']): Promise<Answer>
  /** Cuts the connection. The server has to notice that by itself. */
  cut(): void
}

/** A server that can play many sequences at the same time. */
export interface Database {
  readonly flavour: Flavour
  readonly deadlockTimeoutMs: number
  /** Longer than every timer in a sequence. */
  readonly passMs: number
  connect(lane: number): Promise<Connection>
  /**
   * Checks whether a lane has settled: every client that expects an answer (`open`) waits for a lock, and the
   * connections that were `cut` have ended or wait as well. Returns those that wait, or nothing if the lane has not
   * settled.
   */
  quiet(
    lane: number,
    open: readonly Connection[],
    cut: readonly Connection[],
  ): Promise<readonly Connection[] | undefined>
  /** How often it must look settled, because a session that got a lock may seem to wait until its thread wakes up. */
  readonly quietLooks: number
  /** Ends the transaction of a session, and applies the settings of the next sequence. */
  readonly resetSession: ((setting: Setting) => string) | undefined
  /** Resets the sessions that a pooler shares among connections. */
  cleanBackends?(connections: readonly Connection[]): Promise<void>
  /** Inserts the rows into an empty table. */
  resetTable(table: string, setting: Setting): string
  end(): Promise<void>
}

/** The sessions of a server at one instant. */
export interface Sessions {
  readonly alive: ReadonlySet<number>
  /** Sessions that wait for a lock. */
  readonly waiting: ReadonlySet<number>
}

/** `quiet` for servers with a process or thread for each connection. */
export const quietBy =
  (look: () => Promise<Sessions>): Database['quiet'] =>
  async (_lane, open, cut) => {
    const { alive, waiting } = await look()
    const left = cut.filter(({ id }) => alive.has(id))
    return [...open, ...left].every(({ id }) => waiting.has(id)) ? left : undefined
  }

interface Row {
  readonly k: string
  readonly owner: string
}

/** Rows of a SELECT, or the result of its function. */
export const answerOfRows = (rows: readonly object[]): Answer => {
  const [first] = rows as readonly { readonly answer?: Answer }[]
  // PostgreSQL's void arrives as an empty text.
  if (first?.answer !== undefined) return first.answer === '' ? 'ok' : first.answer
  return (rows as readonly Row[]).map(({ k, owner }) => k + owner).join(' ') || 'none'
}

/** A check costs the server as much as several statements, so all lanes share the result. */
const LOOK_EVERY_MS = 5

/** Each caller gets the result of the next check that begins after its call. */
export const shared = <Seen>(look: () => Promise<Seen>): (() => Promise<Seen>) => {
  let next: Promise<Seen> | undefined
  let last: Promise<unknown> = Promise.resolve()
  const begin = async (before: Promise<unknown>): Promise<Seen> => {
    await before
    await sleep(LOOK_EVERY_MS)
    next = undefined
    const current = look()
    last = current.catch(() => undefined)
    return current
  }
  return () => (next ??= begin(last))
}

/** The rows of the table as SQL values. */
export const valuesOf = ({ rows }: Setting): string => rows.map((key) => `('${key}', '-')`).join()
