/** The text of a request of a job: a command as its code wrote it, or SQL without what an ORM adds. */

import { quotedText, spokenWords } from '../../engine/requests/quoted-text.ts'
import { isSqlQuery, sqlText } from '../../engine/requests/sql-text.ts'
import type { HttpRequest } from './outside.ts'

const WORD_MAX = 60
/** A list of columns with more characters is left out. */
const COLUMNS_MAX = 40

const TEXTS = /'[^']*'/g
/** Stands for a text in quotes while the rest is rewritten. */
const HIDDEN = /'(\d+)'/g

const withoutAliases = (columns: string): string => {
  const names = columns.replaceAll(/ as [\w$]+(?=,|$)/gi, '')
  return names.length > COLUMNS_MAX && /^[\w., ]+$/.test(names) ? '…' : names
}

/** Without quotes, the default schema, aliases, long lists of columns, and the name of the only table before each column. */
const plainSql = (sql: string): string => {
  const texts: string[] = []
  const hidden = sql.replaceAll(TEXTS, (text) => `'${texts.push(text) - 1}'`)
  const isOfOneTable = !/\bjoin\b|\b(?:update|from \S+ .*where)\b.*\b(?:from|excluded)\b/i.test(
    hidden,
  )
  const named = hidden.replaceAll(/"?\bpublic"?\./g, '')
  const unqualified = named
    .replaceAll(/"\w+"\.(?=")/g, '')
    .replaceAll(/(from "\w+") (?:as )?"\w+"/gi, '$1')
  return (isOfOneTable ? unqualified : named)
    .replaceAll(/"([\w$]+)"/g, '$1')
    .replaceAll(/ AND 1=1| WHERE 1=1(?! (?:AND|OR))| OFFSET 0\b/g, '')
    .replaceAll(
      /(?<=\bwhere )(\(+)([^()]*)(\)+)(?! (?:and|or|in)\b| \W)/gi,
      (all, open: string, inner: string, close: string) =>
        close.length < open.length ? all : inner + close.slice(open.length),
    )
    .replaceAll(/(?<=\bselect ).*?(?= from )|(?<=\breturning )[^()]*$/gi, withoutAliases)
    .replaceAll(HIDDEN, (_hidden, index: string) => texts[Number(index)] as string)
}

const wordText = (word: string): string =>
  word.length > WORD_MAX ? `${word.slice(0, WORD_MAX - 1)}…` : word || "''"

/** With the beginning of its body. Headers are left out, because they hold credentials. */
export const httpText = ({ method, host, path, body }: HttpRequest): string =>
  spokenWords([method, host + path, body.length === 0 ? '' : wordText(body.toString())])

const STATEMENTS_MAX = 1_000
/** Most runs send the same statements. */
const statements = new Map<string, string>()

const statementText = (sql: string): string => {
  if (statements.size >= STATEMENTS_MAX) statements.clear()
  const text = statements.get(sql) ?? spokenWords([plainSql(sql)])
  statements.set(sql, text)
  return text
}

/** `words` are those of a command of Redis. */
export const askedText = (body: unknown, words?: readonly string[]): string => {
  if (isSqlQuery(body)) return statementText(sqlText(body))
  if (words === undefined) return quotedText(body)
  const [name = '', ...rest] = words.map(wordText)
  if (/^eval/i.test(name)) rest[0] = '<script>'
  return spokenWords([name.toUpperCase(), ...rest])
}
