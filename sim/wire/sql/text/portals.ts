/** The steps of one statement: it is prepared, bound to its parameters, described and executed (manual, protocol-flow). */

import type { Execution } from '../../../services/sql/waits.ts'
import type { Running } from './backend.ts'
import { endsFailure, ensureTransaction } from './blocks.ts'
import { runCommand } from './commands.ts'
import { raise, unmodelled } from './errors.ts'
import { runPlan } from './plan/foreign-keys.ts'
import type { ResultColumn } from './plan/scope.ts'
import { isAboutRows, planStatement } from './plan/statement.ts'
import type { Declared, StatementPlan } from './plan/statement.ts'
import { refuseStatement } from './refuse-statement.ts'
import { isBinary } from '../../../services/sql/client-requests.ts'
import type { Answer, Cell, FrontendMessage } from '../../../services/sql/client-requests.ts'
import { settingOf } from './settings.ts'
import { allEnums } from './storage/named-types.ts'
import type { Tree } from './syntax/tree.ts'
import { contextOf } from './value-context.ts'
import { fromBinary, toBinary } from './values/binary.ts'
import {
  aboutType,
  arrayOf,
  enumType,
  EXTENSION_TYPE_NAMES,
  textOf,
  TYPE_NAMES,
  valueIn,
} from './values/types.ts'
import type { Datum, Type } from './values/types.ts'

/** A statement after Parse. */
export interface Prepared {
  /** Undefined for a text without a statement. */
  readonly tree: Tree | undefined
  readonly declared: Declared
  readonly plan: StatementPlan | undefined
  /** Undefined if it returns no rows. */
  readonly columns: readonly ResultColumn[] | undefined
}

/** A statement with its parameters. */
export interface Portal extends Prepared {
  readonly values: readonly Datum[]
  readonly formats: readonly number[]
  /** After its execution: its tag without the count, and the rows that the client has not fetched. */
  rest?: { readonly tag: string; readonly rows: (readonly Datum[])[] }
}

const typeAmong = (types: readonly Type[], oid: number): Type | undefined => {
  const element = types.find((type) => aboutType(type).arrayOid === oid)
  return element === undefined
    ? types.find((type) => aboutType(type).oid === oid)
    : arrayOf(element)
}

export const typesFor = (running: Running, oids: readonly number[]): Declared =>
  oids.map((oid) => {
    if (oid === 0 || oid === aboutType('unknown').oid) return undefined
    return (
      typeAmong(TYPE_NAMES, oid) ??
      typeAmong([...EXTENSION_TYPE_NAMES, ...allEnums(running).map(enumType)], oid) ??
      unmodelled(`a parameter of the type with the OID ${oid}`)
    )
  })

const checkNotFailed = (running: Running, tree: Tree | undefined): void => {
  ensureTransaction(running)
  if (running.session.transaction !== 'failed' || tree === undefined) return
  if ('TransactionStmt' in tree && endsFailure(tree.TransactionStmt)) return
  raise('25P02', 'current transaction is aborted, commands ignored until end of transaction block')
}

export function* prepare(
  running: Running,
  tree: Tree | undefined,
  declared: Declared,
): Execution<Prepared> {
  checkNotFailed(running, tree)
  const plan =
    tree !== undefined && isAboutRows(tree)
      ? yield* planStatement(running, tree, declared)
      : undefined
  const shown =
    tree !== undefined && 'VariableShowStmt' in tree ? tree.VariableShowStmt.name : undefined
  const columns =
    shown === undefined
      ? plan?.query.columns
      : [{ name: shown.replace(/^timezone$/i, 'TimeZone'), type: 'text' } as const]
  return { tree, declared, plan, columns }
}

const shapeOf = (columns: Prepared['columns'] = []): string =>
  JSON.stringify(columns.map(({ name, type }) => [name, aboutType(type).oid]))

/** Its tables are locked again, because this may be another transaction than that of Parse. */
export function* bind(
  running: Running,
  { tree, declared, columns }: Prepared,
  said: Extract<FrontendMessage, { type: 'bind' }>,
): Execution<Portal> {
  // An enum may have changed since then.
  const oids = declared?.map((type) => aboutType(type ?? 'unknown').oid)
  const prepared = yield* prepare(running, tree, oids && typesFor(running, oids))
  if (columns !== prepared.columns && shapeOf(columns) !== shapeOf(prepared.columns))
    raise('0A000', 'cached plan must not change result type')
  const types = prepared.plan?.parameters ?? []
  const { parameters, name, formats } = said
  if (parameters.length !== types.length) {
    raise(
      '08P01',
      `bind message supplies ${parameters.length} parameters, but prepared statement "${name}" requires ${types.length}`,
    )
  }
  const values = parameters.map((cell, at) => {
    if (cell === null) return null
    const type = types[at] as Type
    return isBinary(formats, at)
      ? fromBinary(type, cell, at + 1)
      : valueIn(type, cell, contextOf(running))
  })
  return { ...prepared, values, formats: said.resultFormats }
}

export const described = ({ columns }: Prepared, formats: readonly number[]): Answer =>
  columns === undefined
    ? { type: 'no data' }
    : {
        type: 'fields',
        fields: columns.map(({ name, type }) => ({ name, oid: aboutType(type).oid })),
        formats,
      }

const cellsOf = (
  running: Running,
  { columns = [], formats }: Portal,
  values: readonly Datum[],
): readonly Cell[] =>
  columns.map(({ type }, at) => {
    const value = values[at] ?? null
    if (value === null) return null
    return isBinary(formats, at) ? toBinary(type, value) : textOf(type, value, contextOf(running))
  })

function* resultOf(
  running: Running,
  { plan, values }: Portal,
  tree: Tree,
  isInBlock: boolean,
): Execution<NonNullable<Portal['rest']>> {
  refuseStatement(running, tree, plan)
  if (plan !== undefined)
    return { tag: plan.command, rows: [...(yield* runPlan(running, plan, values)).rows] }
  if ('VariableShowStmt' in tree)
    return { tag: 'SHOW', rows: [[settingOf(running, tree.VariableShowStmt.name.toLowerCase())]] }
  return { tag: yield* runCommand(running, tree, isInBlock), rows: [] }
}

/** Executes a portal, or sends more of its rows, and returns the answer that ends them. `most` is 0 for all rows. */
export function* execute(
  running: Running,
  portal: Portal,
  most: number,
  isInBlock: boolean,
): Execution<Answer> {
  const { state, session, request, answers } = running
  const { tree, plan, columns, formats } = portal
  if (tree === undefined) return { type: 'empty' }
  checkNotFailed(running, tree)
  const locks = session.locks.length + session.grants.length
  const { tag, rows } = (portal.rest ??= yield* resultOf(running, portal, tree, isInBlock))
  // The effects of other statements are reported when they commit.
  if (isInBlock && session.locks.length + session.grants.length > locks)
    state.out.changed('request', request.origin)
  const isLimited = most > 0 && columns !== undefined && rows.length >= most
  const sent = rows.splice(0, isLimited ? most : rows.length)
  if (columns !== undefined)
    for (const row of sent)
      answers.push({ type: 'row', cells: cellsOf(running, portal, row), formats })
  if (isLimited) return { type: 'suspended' }
  return { type: 'complete', tag: plan === undefined ? tag : `${tag} ${sent.length}` }
}
