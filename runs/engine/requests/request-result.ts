/** The meaning of a request of a lock, to any service. */

import type { KeyAccess, Reply } from '#sim'
import { readableReply } from './message-rows.ts'
import { quotedText } from './quoted-text.ts'
import { redisMeaning, sqlMeaning } from './request-meaning.ts'
import type { RequestMeaning } from './request-meaning.ts'
import { boundValues, isSqlQuery, sqlText } from './sql-text.ts'

/** All texts and numbers in some data. */
export const valuesIn = (data: unknown): readonly string[] => {
  if (typeof data === 'string' || typeof data === 'number') return [String(data)]
  return typeof data === 'object' && data !== null ? Object.values(data).flatMap(valuesIn) : []
}

/** The values that a request carries. */
export const sentValuesOf = (body: unknown): readonly string[] =>
  isSqlQuery(body)
    ? valuesIn([boundValues(body), body.statement.split("'").filter((_part, at) => at % 2 === 1)])
    : valuesIn(body)

/** Errors by which a server says that a condition does not hold. */
const CONFLICT =
  /^(?:23505|55P03|duplicate key|NODEEXISTS|NONODE|BADVERSION|ConditionalCheck|NOT_STORED|comparison failed)/
const NOTHING = /^(?:0|f|false|null|empty|0 keys)$/
const READS = /^(?:range|exists|get\w*|sync|watch|p?subscribe|connect|lease-grant|session-create)$/i

const ofReply = (reply: Reply<unknown> | undefined): RequestMeaning['result'] => {
  if (reply?.ok !== true || (reply.value as { code?: string } | undefined)?.code) return 'error'
  return NOTHING.test(readableReply(reply)) ? 'nothing' : 'done'
}

export const meaningOfRequest = (
  body: unknown,
  reply: Reply<unknown> | undefined,
  accesses: readonly KeyAccess[],
): RequestMeaning => {
  const value = (reply?.ok === true ? reply.value : undefined) as
    | { value?: { path?: string } }
    | undefined
  const conflict = reply && CONFLICT.test(readableReply(reply)) && ({ result: 'nothing' } as const)
  if (isSqlQuery(body)) return { ...sqlMeaning(sqlText(body), value as never), ...conflict }
  const fields = Object(body) as {
    table?: string
    path?: string
    compare?: readonly { key: string }[]
  }
  const text = quotedText(body)
  const meaning =
    fields.table === undefined ? redisMeaning(text, fields as object, value) : sqlMeaning(text)
  // ZooKeeper completes the name of a sequential node.
  const path = value?.value?.path ?? fields.path ?? fields.compare?.[0]?.key
  const targets = [
    ...new Set([path ?? meaning.targets, accesses.map((one) => one.table ?? one.key)].flat()),
  ]
  const isRead = READS.test(meaning.verb) && !/^GET(?:SET|DEL|EX)/.test(meaning.verb)
  const isWrite =
    accesses.some(({ hasWritten }) => hasWritten) ||
    (!isRead && (meaning.isWrite || path !== undefined))
  // The first command of MULTI decides whether it has the lock.
  const result = ofReply(meaning.verb === 'EXEC' ? (accesses[0]?.reply ?? reply) : reply)
  return { ...meaning, targets, isWrite, result, ...conflict }
}
