/** Statements of the model as SQL text. */

import type { Flavour, Statement } from '../../../../sim/services/sql/statements.ts'
import type { Where } from '../../../../sim/services/sql/values.ts'
import { KEYS } from './steps.ts'

/** The context of a statement: the number of its sequence, which is part of the names of its table and locks, and how rows are found. */
export interface Place {
  readonly flavour: Flavour
  readonly table: string
  readonly number: number
  readonly indexed: boolean
}

const ANY_TIME_SECONDS = 1_000_000

const quoted = (value: unknown): string => `'${String(value)}'`

const conditions = (where: Where | undefined): string[] =>
  Object.entries(where ?? {}).map(([column, value]) => `${column} = ${quoted(value)}`)

const whereOf = (
  { key, where }: { readonly key?: string | undefined; readonly where?: Where | undefined },
  { indexed }: Place,
): string => {
  const all = conditions(where)
  // With an expression, the server cannot use the index.
  if (key !== undefined) all.unshift(`${indexed ? 'k' : "concat(k, '')"} = ${quoted(key)}`)
  return all.length > 0 ? ` where ${all.join(' and ')}` : ''
}

const lockName = (key: string, { flavour, number }: Place): string =>
  flavour === 'postgres'
    ? `${number}, ${KEYS.findIndex((each) => each === key)}`
    : quoted(`${number}:${key}`)

/** The statement as it is sent to the server. The result of a function is called `answer`. */
export const textOf = (statement: Statement, place: Place): string => {
  const { table } = place
  switch (statement.kind) {
    case 'begin':
      return statement.isolation === undefined
        ? 'begin'
        : `begin isolation level ${statement.isolation}`
    case 'commit':
    case 'rollback':
      return statement.kind
    case 'autocommit':
      return `set autocommit = ${statement.on ? 1 : 0}`
    case 'insert':
      return `insert into ${table} values (${quoted(statement.key)}, ${quoted(statement.columns['owner'])})`
    case 'update':
      return `update ${table} set owner = ${quoted(statement.set['owner'])}${whereOf(statement, place)}`
    case 'delete':
      return `delete from ${table}${whereOf(statement, place)}`
    case 'select':
    case 'select for update': {
      const limit = statement.limit === undefined ? '' : ` limit ${statement.limit}`
      const rows = `select k, owner from ${table}${whereOf(statement, place)} order by k${limit}`
      if (statement.kind === 'select') return rows
      return `${rows} for update${statement.ifLocked === 'wait' ? '' : ` ${statement.ifLocked}`}`
    }
    case 'advisory lock': {
      const tries = statement.ifLocked === 'nowait' ? 'try_' : ''
      const scope = statement.scope === 'transaction' ? 'xact_' : ''
      return `select pg_${tries}advisory_${scope}lock(${lockName(statement.key, place)}) as answer`
    }
    case 'advisory unlock':
      return `select pg_advisory_unlock(${lockName(statement.key, place)}) as answer`
    case 'get lock': {
      const seconds = statement.timeoutMs < 0 ? ANY_TIME_SECONDS : statement.timeoutMs / 1_000
      return `select get_lock(${lockName(statement.key, place)}, ${seconds}) as answer`
    }
    case 'release lock':
      return `select release_lock(${lockName(statement.key, place)}) as answer`
  }
}
