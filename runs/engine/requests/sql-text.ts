/** A request of real code to PostgreSQL as text: its SQL in one line, with the values in place of `$1`, `$2` …. */

import type { SqlReply } from '#sim'
import { withoutMiddleWords } from '../plan/wrap.ts'

/** A query as it is in a trace. */
export interface SqlQuery {
  readonly kind: 'query'
  readonly statement: string
  readonly messages?: readonly { readonly type: string; readonly parameters?: readonly unknown[] }[]
}

export const isSqlQuery = (body: unknown): body is SqlQuery =>
  (body as Partial<SqlQuery> | null | undefined)?.kind === 'query' &&
  typeof (body as Partial<SqlQuery>).statement === 'string'

/** Whether it only prepares its statement, as postgres.js does to learn the types of the parameters. */
export const isPreparation = ({ messages = [] }: SqlQuery): boolean =>
  messages.some(({ type }) => type === 'parse') && messages.every(({ type }) => type !== 'bind')

const VALUE_MAX = 30
/** In a story, a longer statement would fill many lines of a terminal. */
const BRIEF_MAX = 100

const UUID = /^([\da-f]{8})-[\da-f-]{27}$/
/** Texts, quoted names and single spaces stay as they are. */
const PARTS = /'[^']*'|"[^"]*"|(?! [^\s/-])(?:\s|--[^\n]*|\/\*[^]*?\*\/)+|\$(\d+)/g

/** Sequelize's `findOrCreate` wraps its INSERT in a function, which it creates, calls and drops in one request. */
const WRAPPED = /^CREATE OR REPLACE FUNCTION pg_temp\..*? BEGIN (INSERT .*) RETURNING \* INTO .*/s

const literalOf = (value: unknown): string => {
  if (typeof value !== 'string') return 'NULL'
  if (/^-?\d+(?:\.\d+)?$/.test(value)) return value
  const text = value.replace(UUID, '$1…')
  return `'${text.length > VALUE_MAX ? `${text.slice(0, VALUE_MAX - 1)}…` : text}'`
}

export const boundValues = ({ messages = [] }: SqlQuery): readonly unknown[] =>
  messages.find(({ type }) => type === 'bind')?.parameters ?? []

/** The whole statement. */
export const sqlText = (query: SqlQuery): string => {
  const { statement } = query
  const values = boundValues(query)
  return (isPreparation(query) ? `PREPARE ${statement}` : statement)
    .replace(PARTS, (part, number: string | undefined) => {
      if (number === undefined) return /^['"]/.test(part) ? part : ' '
      return Number(number) <= values.length ? literalOf(values[Number(number) - 1]) : part
    })
    .trim()
    .replace(/ ?;$/, '')
    .replace(WRAPPED, '$1')
}

/** The same for a story. A long statement loses its lists of columns, and then its middle: its condition is at the end. */
export const briefSqlText = (query: SqlQuery): string => {
  const whole = sqlText(query)
  if (whole.length <= BRIEF_MAX) return whole
  return withoutMiddleWords(whole.replace(/^(insert into \S+?) ?\([^()]*\)/i, '$1'), BRIEF_MAX)
}

/** The fields of a reply in a trace; none unless it is from PostgreSQL. */
export const sqlReplyOf = (sent: { readonly body?: unknown } | undefined): Partial<SqlReply> =>
  (sent?.body as { readonly value?: SqlReply } | undefined)?.value ?? {}
