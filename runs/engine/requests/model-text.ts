/** The structured requests of models in the language of their service: SQL, and the conditions of etcd and DynamoDB. */

import { SQL_ERRORS } from '#sim'
import type { DynamoDbRequest, EtcdTransaction, SqlExpression, SqlStatement, SqlWhere } from '#sim'

const plusText = (plus: number, unit = ''): string =>
  plus === 0 ? '' : ` ${plus < 0 ? '-' : '+'} ${Math.abs(plus)}${unit}`

const termText = (term: SqlExpression | boolean): string => {
  if (typeof term !== 'object') return typeof term === 'string' ? `'${term}'` : String(term)
  if (term.kind === 'now') return `now()${plusText(term.plusMs, ' ms')}`
  if (term.kind === 'column') return `${term.name}${plusText(term.plus)}`
  return `greatest(${term.of.map(termText).join(', ')})`
}

const settingsText = (settings: Readonly<Record<string, SqlExpression | boolean>>): string =>
  Object.entries(settings)
    .map(([name, term]) => `${name} = ${termText(term)}`)
    .join(', ')

const clause = (word: string, text: string | number = ''): string =>
  text === '' ? '' : ` ${word} ${text}`

const whereText = (key: string | undefined, where: SqlWhere = []): string => {
  const choices = [where].flat().map((all) =>
    Object.entries(all)
      .map(([name, one]) =>
        typeof one === 'object' && one.kind === 'comparison'
          ? `${name} ${one.operator} ${termText(one.to)}`
          : `${name} = ${termText(one)}`,
      )
      .join(' AND '),
  )
  const rest = choices.length > 1 ? `(${choices.join(' OR ')})` : choices[0]
  return clause('WHERE', [key && `key = '${key}'`, rest].filter(Boolean).join(' AND '))
}

const statementText = (
  one: Extract<SqlStatement, { readonly table: string }>,
): string | undefined => {
  const { table, key } = one
  switch (one.kind) {
    case 'insert':
      return `INSERT INTO ${table}${clause('SET', settingsText({ ...(key && { key }), ...one.columns }))}`
    case 'delete':
      return `DELETE FROM ${table}${whereText(key, one.where)}`
    case 'update':
      return `UPDATE ${table} SET ${settingsText({ ...one.set })}${whereText(key, one.where)}`
    case 'select':
    case 'select for update': {
      const locking =
        'ifLocked' in one ? ` FOR UPDATE ${one.ifLocked.toUpperCase()}`.replace(' WAIT', '') : ''
      return `SELECT * FROM ${table}${whereText(key, one.where)}${clause('ORDER BY', one.orderBy)}${clause('LIMIT', one.limit)}${locking}`
    }
    default:
      return undefined
  }
}

/** The named locks of PostgreSQL and MySQL, by the names of their functions. */
const namedLockText = (one: SqlStatement): string | undefined => {
  switch (one.kind) {
    case 'advisory lock':
      return `pg_${one.ifLocked === 'nowait' ? 'try_' : ''}advisory_${one.scope === 'transaction' ? 'xact_' : ''}lock '${one.key}'`
    case 'advisory unlock':
      return `pg_advisory_unlock '${one.key}'`
    case 'get lock':
      return `GET_LOCK '${one.key}', waiting up to ${one.timeoutMs} ms`
    case 'release lock':
      return `RELEASE_LOCK '${one.key}'`
    default:
      return undefined
  }
}

const stepsText = (steps: EtcdTransaction['success']): string =>
  steps
    .map(
      (one) =>
        `${one.op} ${one.key}${one.op === 'put' && one.value ? ` '${one.value.replace(/^(.{44}).+/, '$1…')}'` : ''}`,
    )
    .join(', ')

const transactionText = ({ compare, success, failure }: EtcdTransaction): string => {
  const tests = compare.map(({ key, target, is, to }) => `${target}(${key}) ${is} ${termText(to)}`)
  return `TXN${clause('IF', tests.join(' AND '))}${clause('THEN', stepsText(success))}${clause('ELSE', stepsText(failure))}`
}

const itemText = (one: Exclude<DynamoDbRequest, { readonly op: 'get' }>): string => {
  const { exists, where = {} } = one.condition
  const tests = Object.entries(where).map(
    ([name, values]) => `${name} = ${[values].flat().map(termText).join(' or ')}`,
  )
  const existence = exists === undefined ? '' : `${exists ? '' : 'NOT '}EXISTS`
  const settings = 'item' in one ? one.item : 'set' in one ? one.set : {}
  return `${one.op.toUpperCase()} ${one.key}${clause('SET', settingsText(settings))}${clause('IF', tests.join(' AND ') || existence)}`
}

/** Undefined for any other request. A service of the user may have the same fields with other meanings. */
export const modelText = (body: Readonly<Record<string, unknown>>): string | undefined => {
  const { table, compare, success, failure, op, condition } = body
  try {
    if (typeof table === 'string') return statementText(body as never)
    if ([compare, success, failure].every(Array.isArray)) return transactionText(body as never)
    return typeof op === 'string' && typeof condition === 'object'
      ? itemText(body as never)
      : namedLockText(body as never)
  } catch (error) {
    if (error instanceof TypeError) return undefined
    throw error
  }
}

/** The meaning of an error code of a SQL server, such as `duplicate key`; other codes stay. */
export const errorName = (code: string): string => {
  const [name] =
    Object.entries(SQL_ERRORS).find(([, codes]) => Object.values<string>(codes).includes(code)) ??
    []
  if (name === 'duplicate') return 'duplicate key'
  return name === undefined ? code : `${name.replaceAll(/[A-Z]/g, ' $&').toLowerCase()} (${code})`
}
