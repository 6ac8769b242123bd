/** The text of the option `tables`: SQL, in which special comments separate the files of migrations. */

import { raise } from '../errors.ts'
import { tokensOf } from '../syntax/tokens.ts'

/** SQL for one transaction. */
export interface ScriptPart {
  /** Undefined for the SQL that the user has written for locksim. */
  readonly file: string | undefined
  readonly sql: string
}

/** Migrations ran a day before the run, so they do not depend on its clocks. */
export const MIGRATED_AT_MS = -86_400_000

const HEADER = '\n-- locksim migration: '

export const scriptOf = (parts: readonly ScriptPart[]): string =>
  parts.map(({ file = '', sql }) => `${HEADER}${file}\n${sql}`).join('')

export const partsIn = (script: string): readonly ScriptPart[] =>
  `\n${script}`.split(HEADER).map((part) => {
    const end = part.indexOf('\n')
    return { file: part.slice(0, end) || undefined, sql: part.slice(end + 1) }
  })

/** Commands of psql that change nothing in the database. */
const OF_PSQL_ONLY =
  /^\\(?:(?:un)?restrict|q?echo|timing|pset|(?:un)?set (?:ON_ERROR_STOP|ECHO\w*|QUIET|VERBOSITY))\b.*/gm

const CONNECT = /^\\c(?:onnect)? .*/gm

/** A script that connects only once fills one database, whatever its name is. */
const withoutOnlyConnect = (sql: string): string =>
  sql.match(CONNECT)?.length === 1 ? sql.replace(CONNECT, '') : sql

/** Removes what pg_dump writes for psql. The rows of a COPY are not read, so the statement stays if it has any. */
const withoutPsql = (sql: string): string =>
  withoutOnlyConnect(sql)
    .replace(OF_PSQL_ONLY, '')
    .replace(/^(COPY .* FROM stdin;)\r?\n([^]*?)^\\\./gm, (_, copy: string, rows: string) =>
      rows === '' ? '' : copy,
    )

/** Drizzle's breakpoints end a statement even without a semicolon. */
export const statementsIn = (text: string): readonly string[] => {
  const sql = withoutPsql(text).replaceAll('--> statement-breakpoint', ';')
  const statements: string[] = []
  let first: number | undefined
  // Rules have semicolons in parentheses, and functions between BEGIN ATOMIC and END.
  let [depth, blocks, last, lastEnd] = [0, 0, '', 0]
  for (const { kind, text: word, start, end } of tokensOf(sql, true)) {
    if (sql[start] === '\\')
      raise(
        '42601',
        `\`${sql.slice(start).split('\n', 1)[0]?.trim()}\` is a command of psql, not SQL; use the output of \`pg_dump --schema-only\` instead`,
      )
    const key = kind === 'word' || kind === 'punctuation' ? word : ''
    depth += Number(key === '(') - Number(key === ')')
    blocks +=
      blocks > 0
        ? Number(key === 'case') - Number(key === 'end')
        : Number(last === 'begin' && key === 'atomic')
    last = key
    if (kind === 'end' && depth !== 0)
      raise('42601', `the parentheses do not match in \`${sql.slice(first).split('\n', 1)[0]}\``)
    if (kind === 'end' || (key === ';' && depth + blocks === 0)) {
      if (first !== undefined) statements.push(sql.slice(first, lastEnd))
      first = undefined
    } else first ??= start
    lastEnd = end
  }
  return statements
}
