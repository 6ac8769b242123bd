/** What a request and its reply mean: whether it writes, what it is about, and its result. */

import { redisKeysOf } from '#sim'
import type { HostRequest, SqlReply } from '#sim'
import { onlyReads } from './job-requests.ts'
import type { JobRequest } from './job-requests.ts'
import { isScript } from './message-rows.ts'
import { isSqlQuery, sqlText } from './sql-text.ts'

export interface RequestMeaning {
  readonly store: 'sql' | 'redis' | 'http'
  /** `UPDATE`, `INCRBY` or `POST`; `EVAL` for every script. */
  readonly verb: string
  /** Its tables, its keys or its host. What it writes comes first. */
  readonly targets: readonly string[]
  /** SQL is complete, and its names have neither quotes nor qualifiers. */
  readonly text: string
  readonly isWrite: boolean
  /** `nothing`: it found or changed nothing. `error`: also if it never arrived. */
  readonly result: 'done' | 'nothing' | 'error'
  readonly isInTransaction?: boolean
  readonly deadlock?: SqlReply['deadlock']
  /** The values in the rows of its result. */
  readonly cells?: readonly (string | null)[]
  /** The source of a script, or the body of an HTTP request. */
  readonly content?: string | undefined
  readonly idempotencyKey?: string | undefined
  readonly isConditional?: boolean
}

const SQL_WRITE = /(?:^|[();] ?)(insert|update|delete) (?:into |from )?(\w+)/i
const SQL_NOISE = /('[^']*')|"?\b[a-z_]\w*"?\.(?=["a-z_*])|"/gi

export const sqlMeaning = (
  statement: string,
  { summary = '', answers, deadlock }: Partial<SqlReply> = {},
): RequestMeaning => {
  const text = statement.replaceAll(SQL_NOISE, '$1')
  const code = text.replaceAll(/'[^']*'/g, "''")
  const [, verb = code.replace(/\W.*/, ''), written] = SQL_WRITE.exec(code) ?? []
  const read = code.match(/(?<=\b(?:from|join) )\w+/gi) ?? []
  const isNothing = /^[f0]$/.test(summary)
    ? /count\(|exists|advisory/i.test(code)
    : /^(?:ROLLBACK|[A-Z]+(?: 0)+)$/.test(summary)
  const hasFailed =
    answers?.some((one) => one.type === 'report' && /ERROR|FATAL/.test(one.severity)) ?? true
  const last = answers?.at(-1)
  return {
    store: 'sql',
    verb: verb.toUpperCase(),
    targets: written === undefined ? read : [written, ...read],
    text,
    isWrite: written !== undefined,
    result: hasFailed ? 'error' : isNothing ? 'nothing' : 'done',
    deadlock,
    cells: answers?.flatMap((one) => (one.type === 'row' ? one.cells : [])) ?? [],
    isInTransaction: last?.type === 'ready' && last.status !== 'I',
  }
}

const FURTHER_READS = /^(?:WATCH|Z(?:COUNT|M?SCORE|RANK|REV\w+)|H?KEYS|HVALS|.?SCAN|LINDEX|TYPE)$/
/** For other commands, 0 is an ordinary result. */
const MAY_DECLINE = /^(?:EVAL|SADD|.REM\w*|H?DEL|\w+NX)$/

export const redisMeaning = (
  text: string,
  body: { readonly text?: string },
  value: unknown,
): RequestMeaning => {
  const verb = isScript(body) ? 'EVAL' : text.replace(/ .*/, '')
  const targets = redisKeysOf(body)
  const isDeclined = value === null || (!value && MAY_DECLINE.test(verb))
  return {
    store: 'redis',
    verb,
    targets,
    text,
    isWrite: targets.length > 0 && !onlyReads({ text }) && !FURTHER_READS.test(verb),
    result: value === undefined ? 'error' : isDeclined ? 'nothing' : 'done',
    isInTransaction: value === 'QUEUED',
    content: body.text,
  }
}

const httpMeaning = (body: HostRequest, reply?: { status: number }): RequestMeaning => ({
  store: 'http',
  verb: body.what.replace(/ .*/, ''),
  targets: [body.host],
  text: body.what.replace(' ', ` ${body.host}`),
  isWrite: body.writes,
  result: reply !== undefined && reply.status < 400 ? 'done' : 'error',
  ...body.payload,
})

export const meaningOf = ({ asked: { text }, sent, answered }: JobRequest): RequestMeaning => {
  const body = sent?.body as object
  const { value } = (answered?.body ?? {}) as { readonly value?: never }
  if (isSqlQuery(body)) return sqlMeaning(sqlText(body), value)
  return 'host' in body ? httpMeaning(body as HostRequest, value) : redisMeaning(text, body, value)
}
