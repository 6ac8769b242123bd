/** What each request of a run did to a table, a key or a host. */

import type { HostRequest, SqlReply, TraceEvent } from '#sim'
import { jobRequestsIn, onlyReads, shapeOfText } from '../../../../engine/requests/job-requests.ts'
import type { JobRequest } from '../../../../engine/requests/job-requests.ts'
import { isScript } from '../../../../engine/requests/message-rows.ts'
import { isSqlQuery, sqlText } from '../../../../engine/requests/sql-text.ts'

interface Meaning {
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

export interface Access extends Meaning {
  readonly hold: string
  readonly target: string
  /** How advice calls it: `UPDATE account`. */
  readonly name: string
  readonly shape: string
  readonly server: string
  readonly askedMs: number
  readonly arrivedMs: number
  /** When the server executed it. This and the next time are infinite if they never came. */
  readonly doneMs: number
  /** When its transaction ended. */
  readonly endedMs: number
  /** Whether it has changed data for good. */
  readonly hasWritten: boolean
  /** Whether its job has not learned the result. */
  readonly isReplyLost: boolean
}

const SQL_WRITE = /(?:^|[();] ?)(insert|update|delete) (?:into |from )?(\w+)/i
const SQL_NOISE = /('[^']*')|"?\b[a-z_]\w*"?\.(?=["a-z_*])|"/gi

const sqlMeaning = (
  statement: string,
  { summary = '', answers, deadlock }: Partial<SqlReply> = {},
): Meaning => {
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

const httpMeaning = (body: HostRequest, reply?: { status: number }): Meaning => ({
  store: 'http',
  verb: body.what.replace(/ .*/, ''),
  targets: [body.host],
  text: body.what.replace(' ', ` ${body.host}`),
  isWrite: body.writes,
  result: reply !== undefined && reply.status < 400 ? 'done' : 'error',
  ...body.payload,
})

interface RedisBody {
  readonly key?: string
  readonly keys?: readonly string[]
  readonly pairs?: readonly (readonly [string, string])[]
  readonly words?: readonly string[]
  readonly text?: string
}

const FURTHER_READS = /^(?:WATCH|Z(?:COUNT|M?SCORE|RANK|REV\w+)|H?KEYS|HVALS|.?SCAN|LINDEX|TYPE)$/
/** For other commands, 0 is an ordinary result. */
const MAY_DECLINE = /^(?:EVAL|SADD|.REM\w*|H?DEL|\w+NX)$/

const redisMeaning = (text: string, body: RedisBody, value: unknown): Meaning => {
  const { pairs, words, key = words?.[0], keys = pairs?.map(([name]) => name) } = body
  const verb = isScript(body) ? 'EVAL' : text.replace(/ .*/, '')
  const targets = keys ?? (key === undefined ? [] : [key])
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

const meaningOf = ({ asked: { text }, sent, answered }: JobRequest): Meaning => {
  const body = sent?.body as object
  const { value } = (answered?.body ?? {}) as { readonly value?: never }
  if (isSqlQuery(body)) return sqlMeaning(sqlText(body), value)
  return 'host' in body ? httpMeaning(body as HostRequest, value) : redisMeaning(text, body, value)
}

/** A job that begins another transaction has given up the last one, or uses two connections. Its end is then unknown. */
const ENDS_TRANSACTION = /^(?:commit|end|exec|rollback(?! to)|discard|begin|start|multi)\b/i

/** The requests of a full trace, in the order in which they were sent. */
export const accessesIn = (events: readonly TraceEvent[]): readonly Access[] =>
  jobRequestsIn(events)
    .filter(({ sent, asked }) => sent !== undefined && !asked.text.startsWith('PREPARE '))
    .map((request) => ({
      ...meaningOf(request),
      hold: request.asked.hold,
      server: request.asked.to,
      arrivedMs: request.arrivedMs ?? Infinity,
      askedMs: request.sent?.atMs ?? 0,
      doneMs: request.answered?.atMs ?? Infinity,
      isReplyLost: /is lost$|^no reply/.test(request.reply ?? 'no reply'),
    }))
    .map((one, index, all) => {
      const { hold, store, verb, text, targets } = one
      const [target = ''] = targets
      const end = one.isInTransaction
        ? all.find(
            (later, position) =>
              position > index &&
              later.hold === hold &&
              later.store === store &&
              ENDS_TRANSACTION.test(later.text),
          )
        : one
      const isCommitted =
        end?.result === 'done' && (end === one || /COMMIT|END|EXEC/.test(end.verb))
      return {
        ...one,
        target,
        name:
          store === 'http'
            ? text.replace(/\?.*/, '')
            : `${text.match(/^(?:insert into|delete from)/i)?.[0].toUpperCase() ?? verb} ${target}`,
        shape: shapeOfText(one),
        endedMs: end === undefined || /BEGIN|START|MULTI/.test(end.verb) ? Infinity : end.doneMs,
        hasWritten: one.isWrite && one.result === 'done' && isCommitted,
        isReplyLost: (end ?? one).isReplyLost,
      }
    })

/** The WHERE clause of a statement, or the empty text. */
export const conditionOf = ({ text }: Access): string =>
  / where (.*?)(?: (?:returning|order by|limit|offset|for) .*)?$/i.exec(text)?.[1] ?? ''

/** The SET clause of a statement, or the empty text. */
export const assignmentsOf = ({ text }: Access): string =>
  / set (.*?)(?: (?:where|returning) .*)?$/i.exec(text)?.[1] ?? ''

/** The columns that a clause compares or assigns. */
export const columnsIn = (clause: string): readonly string[] => [
  ...new Set(clause.replaceAll(/'[^']*'/g, '').match(/\b[a-z_]\w*(?= ?[<=>!]| (?:in|is)\b)/gi)),
]

/** Whether a statement adds to the value of a column. */
export const isRelative = (write: Access): boolean =>
  /\b(\w+) ?= ?\(?\1 ?[-+|]/.test(assignmentsOf(write))

/** Whether its WITH writes, so that its row count says nothing about its target. */
export const writesInWith = ({ text, result }: Access): boolean =>
  result !== 'error' && /^with .*\( ?(?:insert|update|delete) /i.test(text)
