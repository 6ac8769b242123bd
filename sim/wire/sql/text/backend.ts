/** The state of a session whose client sends SQL text, beyond what models of locks need. */

import type { BackendBase, Request, Session, SqlState } from '../../../services/sql/memory.ts'
import type { LockGrant } from '../../../services/sql/named-locks.ts'
import type { Execution } from '../../../services/sql/waits.ts'
import { SqlError } from './errors.ts'
import type { Portal, Prepared } from './portals.ts'
import type { RequestNotes } from './request-notes.ts'
import type { Answer } from '../../../services/sql/client-requests.ts'
import type { Reservation } from './storage/sequences.ts'
import type { SerialTransaction } from './storage/serializable.ts'
import type { ViewRow } from './storage/session-views.ts'
import type { Datum, Field } from './values/types.ts'

/** The settings that differ from their defaults, as SHOW prints them. */
export type Variables = Readonly<Record<string, string>>

/** What takes effect when the transaction commits. */
export type Deferred =
  | { readonly kind: 'check'; check(running: Running): Execution<void> }
  | { readonly kind: 'listen'; readonly channel: string }
  | { readonly kind: 'unlisten'; readonly channel: string | undefined }
  | { readonly kind: 'notify'; readonly channel: string; readonly payload: string }

export interface TemporaryFunction {
  readonly columns: readonly Field[]
  call(running: Running): Execution<readonly Datum[]>
}

/** The part of a transaction that a rollback to a savepoint restores. Never changed in place. */
interface Revocable {
  /** What SET has set, and what SET LOCAL has. */
  readonly settings: Variables
  readonly local: Variables
  readonly deferred: readonly Deferred[]
  /** Those in `pg_temp`, if there are any. */
  readonly functions?: ReadonlyMap<string, TemporaryFunction> | undefined
}

export interface Savepoint {
  readonly name: string
  readonly writes: number
  readonly rowLocks: number
  readonly grants: readonly LockGrant[]
  readonly revocable: Revocable
}

export interface Backend extends BackendBase {
  readonly pid: number
  /** The settings with which the client has connected, and to which RESET returns. */
  initial: Variables
  /** The settings when the last transaction had ended. */
  settled: Variables
  /** All that it has ever set. A rollback leaves one of the application empty, not unknown. */
  readonly namedSettings: Set<string>
  revocable: Revocable
  readonly savepoints: Savepoint[]
  /** Whether a statement of this transaction has taken a snapshot. */
  hasRead: boolean
  serial: SerialTransaction | undefined
  /** The wall clock when the current statement arrived. */
  statementAtMs: number
  readonly connectedAtMs: number
  /** The text of its current or last statement. */
  query: string
  /** How many of its transactions have ended. */
  transactions: number
  /** The rows of pg_stat_activity when its transaction first read them. */
  seenActivity: ReadonlyMap<Session, ViewRow> | undefined
  /** Whether it executes the query of a foreign key. */
  checksKey: boolean
  /** Whether it waits for a row that an exclusion constraint has found. */
  checksExclusion: boolean
  /** Set while it executes `tables`: the current migration, and the names of objects that may or may not exist. */
  loading?: { readonly file: string | undefined; readonly doubtful: Set<string> }
  /** That of its last `uuidv7()`. */
  uuidTime?: bigint
  readonly reservations: Map<string, Reservation>
  /** The id of the sequence for lastval(). */
  lastSequence: string | undefined
  readonly statements: Map<string, Prepared>
  readonly portals: Map<string, Portal>
  /** Whether it skips messages up to the next Sync, after an error. */
  isSkipping: boolean
  readonly channels: Set<string>
  /** Notifications that wait for the end of its transaction. It gets those of the channels that it has then. */
  readonly notifications: Extract<Answer, { type: 'notification' }>[]
}

/** A request in progress. */
export interface Running {
  readonly state: SqlState
  readonly session: Session
  readonly backend: Backend
  readonly request: Request
  readonly answers: Answer[]
  /** Only for the request of a client. */
  readonly notes?: RequestNotes
}

/** The process ids of each server begin at a multiple of this. */
const PIDS = 10_000

export const backendIn = ({ backend }: Session) => backend as Backend | undefined

/** Its process id comes from the number of the statement that is in progress. */
const newBackend = (state: SqlState, session: Session): Backend => ({
  pid: (state.index + 1) * PIDS + session.arrival,
  initial: {},
  settled: {},
  namedSettings: new Set(),
  revocable: { settings: {}, local: {}, deferred: [] },
  savepoints: [],
  hasRead: false,
  transactionId: undefined,
  serial: undefined,
  statementAtMs: 0,
  connectedAtMs: state.wallMs(),
  query: '',
  transactions: 0,
  seenActivity: undefined,
  isCancelled: false,
  checksKey: false,
  checksExclusion: false,
  reservations: new Map(),
  lastSequence: undefined,
  statements: new Map(),
  portals: new Map(),
  isSkipping: false,
  channels: new Set(),
  notifications: [],
})

export const backendOf = (state: SqlState, session: Session): Backend =>
  backendIn(session) ?? (session.backend = newBackend(state, session))

export const databaseOf = ({ databaseName = 'postgres' }: SqlState): string => databaseName

/** Tells the client something without failing its statement. */
export const warn = ({ answers }: Running, code: string, text: string): void =>
  void answers.push(
    new SqlError(code, text).asAnswer(
      code === '00000' || code.startsWith('42') ? 'NOTICE' : 'WARNING',
    ),
  )
