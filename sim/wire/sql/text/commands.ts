/** Executes the statements that are not about rows: one entry for each kind. */

import { releaseAdvisory } from '../../../services/sql/advisory.ts'
import type { Execution } from '../../../services/sql/waits.ts'
import { warn } from './backend.ts'
import type { Running } from './backend.ts'
import { control, onlyInBlocks, setModes } from './blocks.ts'
import { alterTable } from './define/alter-table.ts'
import { comment } from './define/comment.ts'
import { createTable } from './define/create-table.ts'
import { doBlock } from './define/do-block.ts'
import { createDomain } from './define/domains.ts'
import { drop } from './define/drop.ts'
import { alterEnum, createEnum, moveEnum } from './define/enums.ts'
import { createIndex } from './define/indexes.ts'
import { rename, setSchema } from './define/rename.ts'
import { createExtension, createSchema } from './define/schemas.ts'
import { alterSequence, createSequence } from './define/sequences.ts'
import { changeTemporaryFunction, isAboutTemporaryFunction } from './define/temporary-functions.ts'
import { createFunction, createTrigger } from './define/triggers.ts'
import { lockTables, truncateTables } from './define/whole-tables.ts'
import { raise } from './errors.ts'
import { defer, notify } from './notifications.ts'
import { resetVariables, setVariable } from './settings.ts'
import { typeNamed } from './storage/named-types.ts'
import type { Commands, Literal, SettingValue, SetVariable, Tree } from './syntax/tree.ts'
import { withLastField } from './values/interval-fields.ts'
import { fitInterval } from './values/sizes.ts'
import { textOf, valueIn } from './values/types.ts'

/** Returns the tag. `isInBlock`: whether the transaction goes on after it, because of BEGIN or because its text has several statements. */
type Command<Body> = (running: Running, body: Body, isInBlock: boolean) => Execution<string>

const wordOf = ({ sval, fval, ival }: Literal): string =>
  ival === undefined ? (fval?.fval ?? sval?.sval ?? '') : String(ival.ival ?? 0)

const settingText = (running: Running, value: SettingValue): string => {
  if ('A_Const' in value) return wordOf(value.A_Const)
  const { sizes } = typeNamed(running, value.TypeCast.typeName)
  const interval = valueIn('interval', withLastField(wordOf(value.TypeCast.arg.A_Const), sizes[0]))
  return `INTERVAL '${textOf('interval', fitInterval(sizes, interval as string))}'`
}

function* set(running: Running, tree: SetVariable, isInBlock: boolean): Execution<string> {
  const isLocal = tree.is_local === true
  const isOfTransaction = tree.kind === 'VAR_SET_MULTI' && tree.name === 'TRANSACTION'
  if (!isInBlock && (isLocal || isOfTransaction)) {
    warn(running, '25P01', onlyInBlocks(isOfTransaction ? 'SET TRANSACTION' : 'SET LOCAL'))
  }
  if (tree.kind === 'VAR_RESET_ALL') resetVariables(running)
  else if (tree.kind === 'VAR_SET_MULTI')
    setModes(running, tree.args, isOfTransaction ? '' : 'default_')
  else {
    const words =
      tree.kind === 'VAR_SET_VALUE'
        ? tree.args.map((each) => settingText(running, each))
        : undefined
    setVariable(running, tree.name, words?.join(', '), isLocal)
  }
  return tree.kind.startsWith('VAR_RESET') ? 'RESET' : 'SET'
}

/** For the statements in a block of PL/pgSQL. */
const runWithin = (running: Running, tree: Tree): Execution<string> =>
  runCommand(running, tree, true)

const COMMANDS: {
  readonly [Kind in Exclude<keyof Commands, 'VariableShowStmt'>]: Command<Commands[Kind]>
} = {
  TransactionStmt: control,
  VariableSetStmt: set,
  CreateStmt: createTable,
  IndexStmt: createIndex,
  CreateTrigStmt: createTrigger,
  CreateFunctionStmt: createFunction,
  CreateSeqStmt: createSequence,
  CreateSchemaStmt: createSchema,
  CreateExtensionStmt: createExtension,
  AlterTableStmt: alterTable,
  AlterSeqStmt: alterSequence,
  RenameStmt: (running, tree) =>
    'object' in tree ? moveEnum(running, tree) : rename(running, tree),
  AlterObjectSchemaStmt: (running, tree) =>
    'object' in tree ? moveEnum(running, tree) : setSchema(running, tree),
  CreateDomainStmt: createDomain,
  CreateEnumStmt: createEnum,
  AlterEnumStmt: alterEnum,
  CommentStmt: comment,
  DoStmt: (running, tree) => doBlock(running, tree, runWithin),
  DropStmt: drop,
  TruncateStmt: truncateTables,
  LockStmt: (running, tree, isInBlock) =>
    isInBlock ? lockTables(running, tree) : raise('25P01', onlyInBlocks('LOCK TABLE')),
  *ListenStmt(running, { conditionname: channel }) {
    if (running.state.role === 'replica') raise('25006', 'cannot execute LISTEN during recovery')
    defer(running, { kind: 'listen', channel })
    return 'LISTEN'
  },
  *UnlistenStmt(running, { conditionname: channel }) {
    defer(running, { kind: 'unlisten', channel })
    return 'UNLISTEN'
  },
  *NotifyStmt(running, { conditionname: channel, payload = '' }) {
    if (running.state.role === 'replica') raise('25006', 'cannot execute NOTIFY during recovery')
    notify(running, channel, payload)
    return 'NOTIFY'
  },
  *DiscardStmt(running, _, isInBlock) {
    const { state, session, backend, request } = running
    if (isInBlock) raise('25001', 'DISCARD ALL cannot run inside a transaction block')
    resetVariables(running)
    backend.statements.clear()
    session.user?.statements.clear()
    backend.reservations.clear()
    backend.lastSequence = undefined
    defer(running, { kind: 'unlisten', channel: undefined })
    releaseAdvisory(state, session, 'request', request.origin)
    return 'DISCARD ALL'
  },
}

export const runCommand = (running: Running, tree: Tree, isInBlock: boolean): Execution<string> => {
  if (isAboutTemporaryFunction(tree)) return changeTemporaryFunction(running, tree, runWithin)
  const [[kind, body]] = Object.entries(tree) as [[keyof typeof COMMANDS, never]]
  return COMMANDS[kind](running, body, isInBlock)
}
