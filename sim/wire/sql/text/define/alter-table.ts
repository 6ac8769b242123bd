/** ALTER TABLE: the lock that its actions need, and their order (src/backend/commands/tablecmds.c). */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { isTable } from '../storage/catalog.ts'
import type { TableDefinition } from '../storage/catalog.ts'
import { keysTo, ownKeys } from '../storage/constraints.ts'
import type { Alteration, Alterations, Definitions } from '../syntax/definition-tree.ts'
import {
  addColumn,
  addIdentity,
  changeIdentity,
  changeType,
  dropNotNull,
  setDefault,
} from './alter-columns.ts'
import { constraintsIn } from './columns.ts'
import { addConstraint, alterConstraint, setNotNull, validateConstraint } from './constraints.ts'
import { dropColumn, dropConstraint } from './drop-parts.ts'
import { altered, beginDefining, change, kindIn, ownedBy, tableAt } from './entries.ts'
import { dropExpression } from './generated-columns.ts'
import { columnOf, findColumn, namesOf } from './names.ts'
import { setOptions } from './sequences.ts'
import { newestRows, rewriteRows } from './stored-rows.ts'
import { switchTriggers } from './triggers.ts'

function* setLogging(
  running: Running,
  table: TableDefinition,
  { subtype }: Alteration,
): Execution<void> {
  const isUnlogged = subtype === 'AT_SetUnLogged'
  if (table.isUnlogged === isUnlogged) return
  const [to, from] = isUnlogged ? ['unlogged', 'logged'] : ['logged', 'unlogged']
  for (const key of isUnlogged ? keysTo(table) : ownKeys(table)) {
    const other = tableAt(running, isUnlogged ? key.child : key.parent)
    if (other.id !== table.id && other.isUnlogged !== isUnlogged)
      raise(
        '42P16',
        `could not change table "${table.name}" to ${to} because it references ${from} table "${other.name}"`,
        { table: table.name, constraint: key.name },
      )
  }
  yield* change(running, table.id, () => ({ isUnlogged }))
  yield* rewriteRows(running, table, newestRows(running, table))
  for (const { id, kind } of ownedBy(running, table)) if (kind === 'S') setOptions(running, id)
}

/** For what changes no answer of a server with one user: owners, storage and statistics. */
function* onlyLock(_: Running, table: TableDefinition, said: Alteration): Execution<void> {
  if ('name' in said) columnOf(table, said.name)
}

const ACTIONS: {
  readonly [Kind in keyof Alterations]: (
    running: Running,
    table: TableDefinition,
    said: Alteration<Kind>,
  ) => Execution<void>
} = {
  AT_AddColumn: addColumn,
  AT_DropColumn: dropColumn,
  AT_AlterColumnType: changeType,
  AT_ColumnDefault: setDefault,
  AT_SetNotNull: setNotNull,
  AT_DropNotNull: dropNotNull,
  AT_AddIdentity: addIdentity,
  AT_SetIdentity: changeIdentity,
  AT_DropIdentity: changeIdentity,
  AT_AddConstraint(running, table, { def: { Constraint: said } }) {
    if (said.contype === 'CONSTR_PRIMARY')
      for (const name of namesOf(said.keys)) columnOf(table, name)
    return addConstraint(running, table, said)
  },
  AT_AlterConstraint: alterConstraint,
  AT_ValidateConstraint: validateConstraint,
  AT_DropConstraint: dropConstraint,
  AT_SetLogged: setLogging,
  AT_SetUnLogged: setLogging,
  AT_DropExpression: dropExpression,
  AT_EnableTrig: switchTriggers,
  AT_EnableAlwaysTrig: switchTriggers,
  AT_EnableReplicaTrig: switchTriggers,
  AT_DisableTrig: switchTriggers,
  AT_EnableTrigUser: switchTriggers,
  AT_DisableTrigUser: switchTriggers,
  // Row level security does not apply to a superuser, and SET ROLE ends the run.
  AT_EnableRowSecurity: onlyLock,
  AT_DisableRowSecurity: onlyLock,
  AT_ForceRowSecurity: onlyLock,
  AT_NoForceRowSecurity: onlyLock,
  AT_ChangeOwner: onlyLock,
  AT_SetRelOptions: onlyLock,
  AT_ResetRelOptions: onlyLock,
  AT_SetStatistics: onlyLock,
  AT_SetStorage: onlyLock,
  AT_SetCompression: onlyLock,
  AT_ReplicaIdentity: onlyLock,
}

const kindOf = (said: Alteration): string => {
  if (said.subtype === 'AT_AddConstraint') return said.def.Constraint.contype
  return said.subtype === 'AT_ColumnDefault' && !said.def ? 'AT_DropDefault' : said.subtype
}

const modeOf = (said: Alteration): number => {
  if (/CONSTR_FOREIGN|Trig/.test(kindOf(said))) return MODE.shareRowExclusive
  return /Validate|RelOptions|Statistics/.test(said.subtype)
    ? MODE.shareUpdateExclusive
    : MODE.accessExclusive
}

/** The actions are executed in these passes, whatever their order in the text. */
const PASSES = [
  /Drop/,
  /ColumnType/,
  /AddColumn/,
  /SetNotNull/,
  /PRIMARY|UNIQUE|EXCLUSION/,
  /CONSTR|Default|AddIdentity/,
  /^/,
]

const passOf = (said: Alteration): number => PASSES.findIndex((pass) => pass.test(kindOf(said)))

/** The constraints of a new column are actions of their own. */
const followersOf = (table: TableDefinition, said: Alteration): readonly Alteration[] =>
  said.subtype === 'AT_AddColumn' && !findColumn(table, said.def.ColumnDef.colname)
    ? constraintsIn(said.def.ColumnDef).map((Constraint) => ({
        subtype: 'AT_AddConstraint',
        def: { Constraint },
      }))
    : []

export function* alterTable(
  running: Running,
  tree: Definitions['AlterTableStmt'],
): Execution<string> {
  const tag = beginDefining(running, `ALTER ${kindIn(tree.objtype)}`)
  const actions = tree.cmds.map(({ AlterTableCmd }) => AlterTableCmd)
  const found = yield* altered(running, tree, Math.max(...actions.map(modeOf)))
  if (found === undefined) return tag
  if (!isTable(found))
    return actions.every(({ subtype }) => ACTIONS[subtype] === onlyLock)
      ? tag
      : raise('42809', `"${found.name}" is not a table`)
  for (const pass of PASSES.keys()) {
    for (const said of actions.filter((each) => passOf(each) === pass)) {
      const table = tableAt(running, found.id)
      actions.push(...followersOf(table, said))
      yield* ACTIONS[said.subtype](running, table, said as never)
    }
  }
  return tag
}
