/** Splits the bytes on a connection into requests and replies, as a simulated run counts them. */

import { toBytes } from '../../../sim/services/utf8.ts'
import { CommandReader } from '../../../sim/wire/redis/protocol/reader.ts'
import { parse } from '../conformance/redis/resp.ts'

interface FramedRequest {
  readonly bytes: Buffer
  /** Its operation, and what follows it. */
  readonly words: readonly string[]
}

interface FramedReply {
  readonly bytes: Buffer
  readonly value?: unknown
  readonly isPush?: boolean
}

/** For one connection. Each method takes the next bytes, and returns the messages that they complete. */
export interface Framing {
  requests(bytes: Buffer): readonly FramedRequest[]
  replies(bytes: Buffer): readonly FramedReply[]
}

const encode = (words: readonly string[]): Buffer =>
  Buffer.from(
    `*${words.length}\r\n${words
      .map(toBytes)
      .map((word) => `$${word.length}\r\n${word}\r\n`)
      .join('')}`,
    'latin1',
  )

export const redisFraming = (): Framing => {
  const reader = new CommandReader()
  let rest = Buffer.alloc(0)
  return {
    requests: (bytes) =>
      [...reader.read(bytes.toString('latin1'))].map((words) => ({ words, bytes: encode(words) })),
    replies(bytes) {
      const replies: FramedReply[] = []
      rest = Buffer.concat([rest, bytes])
      for (let found = parse(rest, 0); found !== undefined; found = parse(rest, 0)) {
        const { value, next, isPush = false } = found
        replies.push({ bytes: rest.subarray(0, next), value, isPush })
        rest = rest.subarray(next)
      }
      return replies
    },
  }
}

const LENGTH_BYTES = 4

/** Collects messages of PostgreSQL up to one of the types `ends`. A client's first message has no type, and stands alone. */
const groupsUpTo = (ends: string, hasStartup: boolean): ((bytes: Buffer) => readonly Buffer[]) => {
  let rest = Buffer.alloc(0)
  let at = 0
  let typeBytes = hasStartup ? 0 : 1
  return (bytes) => {
    const groups: Buffer[] = []
    rest = Buffer.concat([rest, bytes])
    while (at + typeBytes + LENGTH_BYTES <= rest.length) {
      const next = at + typeBytes + rest.readInt32BE(at + typeBytes)
      if (next > rest.length) break
      const isLast = typeBytes === 0 || ends.includes(rest.toString('latin1', at, at + 1))
      typeBytes = 1
      at = isLast ? 0 : next
      if (!isLast) continue
      groups.push(rest.subarray(0, next))
      rest = rest.subarray(next)
    }
    return groups
  }
}

/** The text of a Query, or of a Parse after the name of its statement. */
const STATEMENT = /^(?:Q[^]{4}|P[^]{4}[^\0]*\0)([^\0]*)/

/** A request ends with Query, Sync or Terminate, and a reply with ReadyForQuery. */
export const postgresFraming = (): Framing => {
  const requests = groupsUpTo('QSX', true)
  const replies = groupsUpTo('Z', false)
  return {
    requests: (next) =>
      requests(next).map((bytes) => {
        const statement = STATEMENT.exec(bytes.toString('latin1'))?.[1]
        return { bytes, words: statement === undefined ? ['session'] : ['query', statement] }
      }),
    replies: (next) => replies(next).map((bytes) => ({ bytes })),
  }
}
