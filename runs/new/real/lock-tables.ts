/** Finds the statements that create the tables of a lock: in its source, or in the migrations of its project. */

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { readCode } from '../../files/read-text.ts'

export interface LockTables {
  /** The statements that create them, in order. */
  readonly statements: readonly string[]
  /** The tables that the lock uses and for which no statement was found. */
  readonly missing: readonly string[]
}

/** Matches comments, too, so that a quote in one begins no string. */
const STRING =
  /\/\/.*|\/\*[^]*?\*\/|'((?:\\.|[^'\\\n])*)'|"((?:\\.|[^"\\\n])*)"|`((?:\\.|[^`\\])*)`/g
const STATEMENT = /(?:'[^']*'|\$\$[^]*?\$\$|[^;])+/g

const TABLE = String.raw`(?:"?\w+"?\.)?"?(\w+)"?`
const USES = new RegExp(
  String.raw`\b(?:insert\s+into|delete\s+from|lock\s+table|update(?=\s+\S+\s+(?:(?:as\s+)?\w+\s+)?set\b)|from(?=\s[^;]*\bfor\s+update\b))\s+${TABLE}`,
  'gi',
)
/** A table in the query builder of knex. */
const BUILDS = /\b(?:knex|db|trx|tx)\(\s*['"](\w+)['"]/g
const CREATES = new RegExp(
  String.raw`^create\s+(?:unlogged\s+)?table\s+(?:if\s+not\s+exists\s+)?${TABLE}`,
  'i',
)
const INDEXES = new RegExp(String.raw`^create\s+unique\s+index\b[^(]*?\bon\s+${TABLE}`, 'i')
/** In a migration, these belong to the table as well. */
const CHANGES = new RegExp(
  String.raw`^(?:(?:alter|drop)\s+table\s+(?:if\s+exists\s+|only\s+)*|insert\s+into\s+)${TABLE}`,
  'i',
)

const NOT_MIGRATIONS =
  /^(?:\..*|node_modules|dist|build|coverage)$|(?:^|[._-])(?:down|undo)(?:\.|$)/i
const DOWN = /^--\s*(?:down migration|migrate:down|\+\w+ down)\b[^]*/im
const FOLDERS_DEEP = 6

/** Replaces `${table}` by the text that the source gives to this name, as a constant or as a default. */
const withConstants = (text: string, source: string): string =>
  text.replace(/\$\{(?:[\w#]+\.)*#?(\w+)\}/g, (whole, name: string) => {
    const assigned = String.raw`\b${name}(?:\s*:\s*string)?\s*(?:=|\?\?|\|\|)\s*['"]([\w.]+)['"]`
    return new RegExp(assigned).exec(source)?.[1] ?? whole
  })

const stringsIn = (source: string): readonly string[] =>
  [...source.matchAll(STRING)].flatMap(([, single, double, template]) => {
    const text = single ?? double ?? template
    if (text === undefined) return []
    return withConstants(text.replaceAll('\\n', '\n').replace(/\\(['"`])/g, '$1'), source)
  })

const statementsIn = (sql: string): readonly string[] =>
  [
    ...sql
      .replace(/'[^']*'|(--.*|\/\*[^]*?\*\/)/g, (all, comment) => (comment ? '' : all))
      .matchAll(STATEMENT),
  ].map(([statement]) => statement.trim())

const sqlFilesIn = (folder: string, depth = FOLDERS_DEEP): readonly string[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !NOT_MIGRATIONS.test(name))
    .toSorted((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }))
    .flatMap((entry) => {
      const path = join(folder, entry.name)
      if (entry.isDirectory()) return depth === 0 ? [] : sqlFilesIn(path, depth - 1)
      return entry.name.endsWith('.sql') ? path : []
    })

const isAbout = (table: string, statement: string, pattern: RegExp): boolean =>
  pattern.exec(statement)?.[1]?.toLowerCase() === table

/** The statements about a table from the last one that creates it on; undefined if none does. */
const definitionIn = (
  statements: readonly string[],
  table: string,
  patterns: readonly RegExp[],
): readonly string[] | undefined => {
  const first = statements.findLastIndex((statement) => isAbout(table, statement, CREATES))
  if (first < 0) return undefined
  return statements
    .slice(first)
    .filter((statement) => patterns.some((pattern) => isAbout(table, statement, pattern)))
}

/**
 * The tables that this code writes or locks.
 *
 * @param project the folder in which to look for `.sql` files
 */
export const tablesOf = (source: string, project: string): LockTables => {
  const strings = stringsIn(source)
  const uses = [...strings.flatMap((text) => [...text.matchAll(USES)]), ...source.matchAll(BUILDS)]
  const tables = [...new Set(uses.map(([, table = '']) => table.toLowerCase()))]
  const own = strings.flatMap(statementsIn).filter((statement) => !statement.includes('${'))
  let migrations: readonly string[] | undefined
  const migrated = (): readonly string[] =>
    (migrations ??= sqlFilesIn(project).flatMap((file) =>
      statementsIn(readCode(file).replace(DOWN, '')),
    ))
  const definitions = tables.map(
    (table) =>
      definitionIn(own, table, [CREATES, INDEXES]) ??
      definitionIn(migrated(), table, [CREATES, INDEXES, CHANGES]),
  )
  return {
    statements: definitions.flatMap((statements) => statements ?? []),
    missing: tables.filter((_, index) => definitions[index] === undefined),
  }
}

/** The lines of a module that create the tables, or that say what to add. */
export const tablesText = ({ statements, missing }: LockTables): string => {
  if (statements.length + missing.length === 0) return ''
  const lines = [
    ...statements.map(
      (statement) => `${statement.replace(/\s*\n\s*/g, '\n      ').replace(/\n +\)$/, '\n    )')};`,
    ),
    ...missing.map((table) => `-- TODO: CREATE TABLE ${table} (…);`),
  ]
  const sql = lines.map((line) => `    ${line.replace(/[\\`]|\$\{/g, String.raw`\$&`)}\n`).join('')
  return `// What exists in the database before the clients start.
export const locksim = {
  tables: \`
${sql}  \`,
}

`
}
