/** Transaction blocks and savepoints (src/backend/access/transam/xact.c). */

import { endTransactionLocks } from '../../../services/sql/named-locks.ts'
import { releaseRowsSince } from '../../../services/sql/postgres.ts'
import { takeSnapshot } from '../../../services/sql/rows.ts'
import { begin, commit, rollback, undoTo } from '../../../services/sql/transactions.ts'
import type { Execution } from '../../../services/sql/waits.ts'
import { warn } from './backend.ts'
import type { Running, Savepoint } from './backend.ts'
import { raise, unmodelled } from './errors.ts'
import { commitDeferred } from './notifications.ts'
import { refuseCommit } from './refuse-statement.ts'
import { applySettings, settingOf, setVariable } from './settings.ts'
import { beginSerial, commitSerial, forgetSerial } from './storage/serializable.ts'
import type { TransactionControl, TransactionMode } from './syntax/tree.ts'

/** Begins the transaction of a statement, unless one is open. */
export const ensureTransaction = ({ state, session }: Running): void => {
  if (session.transaction === 'none') begin(state, session)
}

/** The first statement that reads fixes the isolation level, and takes the snapshot of those above READ COMMITTED. */
export const beginReading = (running: Running): void => {
  const { state, session, backend } = running
  if (backend.hasRead) return
  backend.hasRead = true
  const level = settingOf(running, 'transaction_isolation')
  session.isolation = level.startsWith('read') ? 'read committed' : 'repeatable read'
  takeSnapshot(state, session)
  if (level === 'serializable')
    beginSerial(running, settingOf(running, 'transaction_read_only') === 'on')
}

/** Fails a statement that writes, in a transaction that must not. */
export const checkWritable = (running: Running, command: string): void => {
  if (settingOf(running, 'transaction_read_only') === 'off') return
  raise('25006', `cannot execute ${command} in a read-only transaction`)
}

const cleanUp = (running: Running): void => {
  const { backend, session } = running
  const { settings, local, deferred, functions } = backend.revocable
  session.explicit = session.transaction === 'failed'
  backend.savepoints.length = 0
  backend.portals.clear()
  backend.hasRead = false
  backend.transactionId = undefined
  backend.seenActivity = undefined
  backend.transactions++
  forgetSerial(running)
  if (
    settings === backend.settled &&
    !functions &&
    Object.keys(local).length + deferred.length === 0
  )
    return
  backend.revocable = { settings: backend.settled, local: {}, deferred: [] }
  applySettings(running)
}

const abort = (running: Running, becomes: 'none' | 'failed' = 'none'): void => {
  const { state, session, request } = running
  rollback(state, session, becomes === 'failed' ? 'lost' : 'request', request.origin, becomes)
  cleanUp(running)
}

/** Commits the open transaction. If that fails, the block ends all the same. */
export function* finish(running: Running): Execution<void> {
  const { state, session, backend, request } = running
  if (backend.revocable.functions) unmodelled('a temporary function that outlives its transaction')
  session.explicit = false
  backend.savepoints.length = 0
  for (const action of backend.revocable.deferred)
    if (action.kind === 'check') yield* action.check(running)
  refuseCommit(running)
  commitSerial(running)
  session.transactionEndMs = Infinity
  yield* commit(state, session, request.origin)
  backend.serial?.becomeVisible(state)
  backend.settled = backend.revocable.settings
  commitDeferred(running)
  cleanUp(running)
}

const returnTo = (running: Running, savepoint: Savepoint, cause: 'request' | 'lost'): void => {
  const { state, session, backend, request } = running
  const undone = session.writes.slice(savepoint.writes)
  undoTo(state, session, savepoint.writes)
  releaseRowsSince(state, session, savepoint.rowLocks, undone)
  endTransactionLocks(state, session, savepoint.grants)
  backend.revocable = savepoint.revocable
  applySettings(running)
  state.out.changed(cause, request.origin)
}

const savepointOf = (
  { session: { writes, locks, grants }, backend: { revocable } }: Running,
  name = '',
): Savepoint => ({
  name,
  writes: writes.length,
  rowLocks: locks.length,
  grants: [...grants],
  revocable,
})

/** Undoes a part of a transaction if it fails. */
export function* atomically<Result>(running: Running, body: Execution<Result>): Execution<Result> {
  const savepoint = savepointOf(running)
  try {
    return yield* body
  } catch (error) {
    returnTo(running, savepoint, 'lost')
    throw error
  }
}

/** An error undoes everything since the last savepoint, and releases the locks at once, not at the ROLLBACK that follows. */
export const failTransaction = (running: Running): void => {
  const { session, backend } = running
  if (session.transaction !== 'open') return
  const savepoint = backend.savepoints.at(-1)
  if (savepoint === undefined) {
    abort(running, session.explicit ? 'failed' : 'none')
    return
  }
  returnTo(running, savepoint, 'lost')
  session.transaction = 'failed'
}

/** Applies `ISOLATION LEVEL …` and `READ ONLY`; with the prefix `default_`, to later transactions. */
export const setModes = (
  running: Running,
  modes: readonly TransactionMode[],
  prefix = '',
): void => {
  for (const {
    DefElem: { defname, arg },
  } of modes) {
    setVariable(
      running,
      prefix + defname,
      arg.A_Const.sval?.sval ?? String(arg.A_Const.ival?.ival ?? 0),
      false,
    )
  }
}

export const onlyInBlocks = (command: string): string =>
  `${command} can only be used in transaction blocks`

const SAVEPOINT_COMMANDS: Readonly<Record<string, string>> = {
  TRANS_STMT_SAVEPOINT: 'SAVEPOINT',
  TRANS_STMT_RELEASE: 'RELEASE SAVEPOINT',
  TRANS_STMT_ROLLBACK_TO: 'ROLLBACK TO SAVEPOINT',
}

const useSavepoint = (running: Running, command: string, name: string): void => {
  const { session, backend } = running
  const { savepoints } = backend
  if (!session.explicit) raise('25P01', onlyInBlocks(command))
  if (command === 'SAVEPOINT') {
    savepoints.push(savepointOf(running, name))
    return
  }
  const position = savepoints.findLastIndex((each) => each.name === name)
  const savepoint = savepoints[position] ?? raise('3B001', `savepoint "${name}" does not exist`)
  if (command === 'RELEASE SAVEPOINT') {
    savepoints.length = position
    return
  }
  savepoints.length = position + 1
  returnTo(running, savepoint, 'request')
  session.transaction = 'open'
}

/** Whether a failed transaction accepts this command. */
export const endsFailure = ({ kind }: TransactionControl): boolean =>
  kind === 'TRANS_STMT_COMMIT' || kind.startsWith('TRANS_STMT_ROLLBACK')

/** Executes BEGIN, COMMIT and their like, and returns the tag. */
export function* control(
  running: Running,
  { kind, options = [], savepoint_name: name = '' }: TransactionControl,
): Execution<string> {
  const { session } = running
  const command = SAVEPOINT_COMMANDS[kind]
  if (command !== undefined) {
    useSavepoint(running, command, name)
    return command.split(' ')[0] as string
  }
  if (kind === 'TRANS_STMT_BEGIN' || kind === 'TRANS_STMT_START') {
    if (session.explicit) warn(running, '25001', 'there is already a transaction in progress')
    setModes(running, options)
    session.explicit = true
    return kind === 'TRANS_STMT_BEGIN' ? 'BEGIN' : 'START TRANSACTION'
  }
  if (!session.explicit) warn(running, '25P01', 'there is no transaction in progress')
  // COMMIT of a failed transaction is a rollback, and no error.
  if (kind === 'TRANS_STMT_ROLLBACK' || session.transaction === 'failed') {
    abort(running)
    return 'ROLLBACK'
  }
  yield* finish(running)
  return 'COMMIT'
}
