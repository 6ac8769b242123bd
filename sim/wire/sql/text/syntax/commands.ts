/** Reads a statement of any kind. Those about transactions, settings, whole tables and notifications are here. */

import { DEFINITIONS } from './definitions.ts'
import { field, negated, numberConstant, relation, textConstant, wholeConstant } from './nodes.ts'
import type { Constant } from './nodes.ts'
import { dataStatement } from './queries.ts'
import type { SqlReader } from './reader.ts'
import { temporaryFunction } from './temporary-functions.ts'
import type { Relation, SetVariable, TransactionControl, TransactionMode, Tree } from './tree.ts'
import { zoneIntervalType } from './type-names.ts'

const ISOLATION_LEVELS = ['read uncommitted', 'read committed', 'repeatable read', 'serializable']

const LOCK_MODES = {
  'access share mode': 1,
  'row share mode': 2,
  'row exclusive mode': 3,
  'share update exclusive mode': 4,
  'share mode': 5,
  'share row exclusive mode': 6,
  'exclusive mode': 7,
  'access exclusive mode': 8,
}

const transactionMode = (reader: SqlReader): TransactionMode => {
  const defaction = 'DEFELEM_UNSPEC'
  if (reader.take('isolation', 'level')) {
    const level =
      ISOLATION_LEVELS.find((words) => reader.take(...words.split(' '))) ?? reader.fail()
    return { DefElem: { defname: 'transaction_isolation', arg: textConstant(level), defaction } }
  }
  const arg = wholeConstant(reader.choose({ 'read only': 1, 'read write': 0 }) ?? reader.fail())
  return { DefElem: { defname: 'transaction_read_only', arg, defaction } }
}

const seesMode = (reader: SqlReader): boolean => reader.sees('isolation') || reader.sees('read')

/** The commas between modes may be left out. */
const transactionModes = (reader: SqlReader): TransactionMode[] => {
  const modes = [transactionMode(reader)]
  while (reader.take(',') || seesMode(reader)) modes.push(transactionMode(reader))
  return modes
}

const skipNoise = (reader: SqlReader): boolean => reader.take('work') || reader.take('transaction')

const start = (reader: SqlReader, kind: TransactionControl['kind']): Tree => ({
  TransactionStmt: { kind, ...field('options', seesMode(reader) && transactionModes(reader)) },
})

const finish = (reader: SqlReader, kind: TransactionControl['kind']): Tree => {
  skipNoise(reader)
  reader.take('and', 'no', 'chain')
  return { TransactionStmt: { kind } }
}

const savepoint = (reader: SqlReader, kind: TransactionControl['kind']): Tree => ({
  TransactionStmt: { kind, savepoint_name: reader.name() },
})

const settingValue = (reader: SqlReader): Constant => {
  const { kind } = reader.peek()
  if (kind === 'string' || /^(true|false|on)$/.test(reader.key()))
    return textConstant(reader.text(kind))
  if (reader.seesName('value')) return textConstant(reader.name('value'))
  const isNegative = reader.choose({ '-': true, '+': false })
  const number = numberConstant(reader)
  return (isNegative && negated(number.A_Const)) || number
}

/** The name after RESET or SHOW. */
const settingName = (reader: SqlReader): string =>
  reader.choose({
    'time zone': 'timezone',
    'transaction isolation level': 'transaction_isolation',
  }) ?? dottedName(reader)

const dottedName = (reader: SqlReader): string =>
  reader.name() + (reader.take('.') ? `.${reader.name()}` : '')

const timeZone = (reader: SqlReader): SetVariable => {
  const common = { name: 'timezone', jumble_args: true } as const
  if (reader.take('local') || reader.take('default')) return { kind: 'VAR_SET_DEFAULT', ...common }
  if (reader.take('interval')) {
    const TypeCast = {
      arg: textConstant(reader.text('string')),
      typeName: zoneIntervalType(reader),
    }
    return { kind: 'VAR_SET_VALUE', ...common, args: [{ TypeCast }] }
  }
  // No keyword may name a zone, and the parser knows only the reserved ones.
  if (reader.peek().kind === 'word' && !/^(utc|gmt|[cemw]et|[emh]st|\w+\d\w*)$/.test(reader.key()))
    reader.fail()
  return { kind: 'VAR_SET_VALUE', ...common, args: [settingValue(reader)] }
}

const setting = (reader: SqlReader): SetVariable => {
  if (reader.take('time', 'zone')) return timeZone(reader)
  const scope = reader.choose({
    transaction: 'TRANSACTION',
    'session characteristics as transaction': 'SESSION CHARACTERISTICS',
  })
  if (scope)
    return { kind: 'VAR_SET_MULTI', name: scope, args: transactionModes(reader), jumble_args: true }
  const special =
    reader.peek(1).kind === 'string' &&
    reader.choose({ schema: 'search_path', names: 'client_encoding' })
  if (special) return { kind: 'VAR_SET_VALUE', name: special, args: [settingValue(reader)] }
  if (reader.sees('constraints') || reader.sees('role')) reader.fail()
  const name = dottedName(reader)
  if (!reader.take('to')) reader.expect('=')
  if (reader.take('default')) return { kind: 'VAR_SET_DEFAULT', name }
  return { kind: 'VAR_SET_VALUE', name, args: reader.list(settingValue) }
}

const tables = (reader: SqlReader): { RangeVar: Relation }[] => {
  reader.take('table')
  return reader.list(() => ({ RangeVar: relation(reader) }))
}

/** By its first words, what reads the rest of a statement. */
const COMMANDS: Readonly<Record<string, (reader: SqlReader) => Tree>> = {
  begin(reader) {
    skipNoise(reader)
    return start(reader, 'TRANS_STMT_BEGIN')
  },
  'start transaction': (reader) => start(reader, 'TRANS_STMT_START'),
  commit: (reader) => finish(reader, 'TRANS_STMT_COMMIT'),
  end: (reader) => finish(reader, 'TRANS_STMT_COMMIT'),
  abort: (reader) => finish(reader, 'TRANS_STMT_ROLLBACK'),
  rollback(reader) {
    if (!reader.choose({ to: true, 'work to': true, 'transaction to': true }))
      return finish(reader, 'TRANS_STMT_ROLLBACK')
    reader.take('savepoint')
    return savepoint(reader, 'TRANS_STMT_ROLLBACK_TO')
  },
  savepoint: (reader) => savepoint(reader, 'TRANS_STMT_SAVEPOINT'),
  release(reader) {
    reader.take('savepoint')
    return savepoint(reader, 'TRANS_STMT_RELEASE')
  },
  set(reader) {
    const isLocal =
      !reader.sees('session', 'characteristics') && reader.choose({ local: true, session: false })
    return { VariableSetStmt: { ...setting(reader), ...field('is_local', isLocal) } }
  },
  'reset all': () => ({ VariableSetStmt: { kind: 'VAR_RESET_ALL' } }),
  reset: (reader) => ({ VariableSetStmt: { kind: 'VAR_RESET', name: settingName(reader) } }),
  show: (reader) => ({ VariableShowStmt: { name: settingName(reader) } }),
  'discard all': () => ({ DiscardStmt: { target: 'DISCARD_ALL' } }),
  ...DEFINITIONS,
  lock: (reader) => ({
    LockStmt: {
      relations: tables(reader),
      mode: reader.take('in')
        ? (reader.choose(LOCK_MODES) ?? reader.fail())
        : LOCK_MODES['access exclusive mode'],
      ...field('nowait', reader.take('nowait')),
    },
  }),
  listen: (reader) => ({ ListenStmt: { conditionname: reader.name() } }),
  unlisten: (reader) => ({
    UnlistenStmt: field('conditionname', !reader.take('*') && reader.name()),
  }),
  notify: (reader) => ({
    NotifyStmt: {
      conditionname: reader.name(),
      ...field('payload', reader.take(',') && (reader.text('string') || undefined)),
    },
  }),
}

export const statement = (reader: SqlReader): Tree =>
  temporaryFunction(reader) ?? (reader.choose(COMMANDS) ?? dataStatement)(reader)
