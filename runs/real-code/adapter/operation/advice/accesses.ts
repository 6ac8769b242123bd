/** What each request of a run did to a table, a key or a host. */

import type { Reply, TraceEvent } from '#sim'
import { jobRequestsIn, shapeOfText } from '../../../../engine/requests/job-requests.ts'
import { meaningOf } from '../../../../engine/requests/request-meaning.ts'
import type { RequestMeaning } from '../../../../engine/requests/request-meaning.ts'

export interface Access extends RequestMeaning {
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
  /** The code of an error among the replies of EXEC, which no client library throws by itself. */
  readonly innerError: string | undefined
  /** Whether its job has not learned the result. */
  readonly isReplyLost: boolean
}

/** A job that begins another transaction has given up the last one, or uses two connections. Its end is then unknown. */
const ENDS_TRANSACTION = /^(?:commit|end|exec|rollback(?! to)|discard|begin|start|multi)\b/i

const innerErrorOf = (reply: unknown): string | undefined => {
  const { value } = Object(reply) as { readonly value?: unknown }
  const replies = (Array.isArray(value) ? value : []) as readonly (Reply<unknown> | null)[]
  return replies
    .flatMap((one) => (one?.ok === false && one.why === 'refused' ? one.code : []))[0]
    ?.replace(/ .*/, '')
}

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
      innerError: innerErrorOf(request.answered?.body),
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
