/** RESP2 and RESP3: the answers of a Redis server as bytes, one character each. */

import type { Reply } from '../../../kernel/reply.ts'
import { toBytes } from '../../../services/utf8.ts'
import { StatusReply, TypedValue } from '../../../services/redis/refusals.ts'
import { numberText } from '../../../services/redis/number-text.ts'

export type Version = 2 | 3

/** Converts a value of the model to the protocol. */
export type Write = (value: unknown, version: Version) => string

export const status = (text: string): string => `+${toBytes(text)}\r\n`

/** An error must not contain a line break. */
const onOneLine = (text: string): string =>
  /[\r\n]/.test(text) ? text.replace(/[\r\n]+$/, '').replace(/[\r\n]/g, ' ') : text

export const error = (text: string): string => `-${onOneLine(toBytes(text))}\r\n`

export const bulk = (text: string): string => {
  const bytes = toBytes(text)
  return `$${bytes.length}\r\n${bytes}\r\n`
}

const nothing = (version: Version): string => (version === 3 ? '_\r\n' : '$-1\r\n')

const items = (sign: string, count: number, parts: readonly string[]): string =>
  `${sign}${count}\r\n${parts.join('')}`

/** The default format of a value, which most commands use. */
export const plain: Write = (value, version) => {
  if (typeof value === 'string') return bulk(value)
  if (typeof value === 'number') return `:${Number.isInteger(value) ? BigInt(value) : value}\r\n`
  if (value === null || value === undefined) return nothing(version)
  if (typeof value === 'boolean') return value ? ':1\r\n' : ':0\r\n'
  if (value instanceof TypedValue) return TYPED[value.type](value.value, version)
  if (!Array.isArray(value)) return answer(value as Reply<unknown>, plain, version)
  const parts = value.map((each: unknown) => plain(each, version))
  return items('*', parts.length, parts)
}

/** A reply: errors and statuses unchanged, the value of all others in the format of `write`. */
export const answer = (reply: Reply<unknown>, write: Write, version: Version): string => {
  if (!reply.ok) return error(reply.code)
  return reply instanceof StatusReply ? status(reply.value) : write(reply.value, version)
}

/** A list, or null if there is none. */
export const list =
  (each: Write): Write =>
  (value, version) => {
    if (value === null) return version === 3 ? '_\r\n' : '*-1\r\n'
    const parts = (value as readonly unknown[]).map((item) => each(item, version))
    return items('*', parts.length, parts)
  }

/** A number with a fraction. */
export const double: Write = (value, version) => {
  if (value === null) return nothing(version)
  const text = typeof value === 'string' ? value : numberText(Number(value), 17)
  return version === 3 ? `,${text}\r\n` : bulk(text)
}

/** Names and values, one after the other. */
export const fields: Write = (value, version) => {
  const parts = (value as readonly unknown[]).map((each) => plain(each, version))
  return version === 3 ? items('%', parts.length / 2, parts) : items('*', parts.length, parts)
}

/** Pairs of a key and a value, or null: a map in RESP3. */
export const byKey: Write = (value, version) =>
  value === null || version === 2
    ? list(plain)(value, version)
    : fields((value as readonly unknown[]).flat(), version)

/** A set. */
export const unordered: Write = (value, version) => {
  const parts = (value as readonly unknown[]).map((each) => plain(each, version))
  return items(version === 3 ? '~' : '*', parts.length, parts)
}

const TYPED: Readonly<Record<TypedValue['type'], Write>> = {
  double,
  big: (value, version) =>
    version === 3 ? `(${toBytes(value as string)}\r\n` : plain(value, version),
  map: fields,
  set: unordered,
}

/** Names and a score at their end, or nothing. */
export const withScore: Write = (value, version) => {
  if (value === null || version === 2) return list(plain)(value, version)
  const words = value as readonly string[]
  const last = words.length - 1
  const parts = words.map((word, index) => (index === last ? `,${word}\r\n` : plain(word, version)))
  return items('*', parts.length, parts)
}

/** Members and their scores, one after the other: pairs in RESP3. */
export const scores: Write = (value, version) => {
  const found = value as readonly string[]
  if (version === 2) return plain(found, 2)
  const pairs = found.flatMap((member, index) =>
    index % 2 === 0 ? [withScore([member, found[index + 1]], 3)] : [],
  )
  return items('*', pairs.length, pairs)
}

/** A text for human readers. */
export const verbatim: Write = (value, version) => {
  const text = toBytes(value as string)
  return version === 3 ? `=${text.length + 4}\r\ntxt:${text}\r\n` : bulk(value as string)
}

/** A push message. */
export const push = (parts: readonly unknown[], version: Version): string =>
  items(
    version === 3 ? '>' : '*',
    parts.length,
    parts.map((each) => plain(each, version)),
  )
