/** The value of a stream: its entries, in nodes of the same size as in Redis (t_stream.c, listpack.c). */

// Clients can observe the nodes, because trimming with `~` removes only whole ones. They also make it cheap to append to a value that is
// never changed in place: only the last node is copied.

import { toBytes } from '../../utf8.ts'
import { FIRST_ID, isLower, partsOfId } from './stream-ids.ts'

/** An entry as the server sends it: its ID, and field, value, field, value … */
export type StreamEntry = readonly [id: string, fields: readonly string[]]

interface StreamNode {
  readonly entries: readonly StreamEntry[]
  /** What was appended to it, including deleted entries: the first entry, the last ID, their number and their size. */
  readonly first: StreamEntry
  readonly lastId: string
  readonly appended: number
  readonly bytes: number
}

/** A stream. Unlike other values, it can be empty. */
export interface StreamValue {
  readonly type: 'stream'
  readonly nodes: readonly StreamNode[]
  readonly size: number
  /** The highest ID that it has ever had. */
  readonly lastId: string
}

/** Which entries XTRIM or XADD removes. Give `maxLength` or `minId`. */
export interface StreamTrim {
  /** MAXLEN: keeps this number of entries. */
  readonly maxLength?: number
  /** MINID: keeps the entries from this ID on. */
  readonly minId?: string
  /** `~`: removes only whole nodes, which have up to 100 entries. */
  readonly isApproximate?: true
  /** LIMIT, with `~`: removes at most this many entries, by default 10,000; 0 for no limit. */
  readonly limit?: number
}

export const EMPTY_STREAM: StreamValue = { type: 'stream', nodes: [], size: 0, lastId: FIRST_ID }

/** The defaults of `stream-node-max-entries` and `stream-node-max-bytes`. */
const NODE_ENTRIES_MAX = 100
const NODE_BYTES_MAX = 4_096
const LIMIT = 100 * NODE_ENTRIES_MAX

/** The header and the end of a listpack, and three small numbers in its first entry. */
const NODE_BYTES = 7 + 3 * 2

/** The size of a number in a listpack, by its number of bits. */
const NUMBER_BYTES = [
  [13, 3],
  [16, 4],
  [24, 5],
  [32, 6],
  [64, 10],
] as const

/** The size of an element of a listpack. A text that is a number of 64 bits is stored as that number. */
const bytesOf = (element: string | number | bigint): number => {
  if (typeof element !== 'string' || /^(?:0|-?[1-9]\d{0,18})$/.test(element)) {
    const number = BigInt(element)
    if (number >= 0 && number < 128) return 2
    const found = NUMBER_BYTES.find(([bits]) => BigInt.asIntN(bits, number) === number)
    if (found !== undefined) return found[1]
  }
  // With longer texts the node is full, whatever their exact size.
  const { length } = toBytes(`${element}`)
  return length + (length < 64 ? 2 : length < 126 ? 3 : 4)
}

const sumOfBytes = (elements: readonly (string | number | bigint)[]): number =>
  elements.reduce<number>((sum, element) => sum + bytesOf(element), 0)

const namesIn = (fields: readonly string[]): readonly string[] =>
  fields.filter((_, index) => index % 2 === 0)

/** An entry stores its ID as the distance from the first of its node, and its field names only if they differ from those of that one. */
const bytesOfEntry = ([id, fields]: StreamEntry, [firstId, firstFields]: StreamEntry): number => {
  const [[ms, sequence], [firstMs, firstSequence]] = [partsOfId(id), partsOfId(firstId)]
  const head = [0, BigInt.asIntN(64, ms - firstMs), BigInt.asIntN(64, sequence - firstSequence)]
  const isLikeFirst =
    fields.length === firstFields.length &&
    fields.every((word, index) => index % 2 === 1 || word === firstFields[index])
  const body = isLikeFirst
    ? fields.filter((_, index) => index % 2 === 1)
    : [fields.length / 2, ...fields]
  return sumOfBytes([...head, ...body, head.length + body.length])
}

const hasRoom = ({ appended, bytes }: StreamNode, [, fields]: StreamEntry): boolean =>
  appended < NODE_ENTRIES_MAX &&
  fields.reduce((sum, word) => sum + toBytes(word).length, bytes) < NODE_BYTES_MAX

const nodeFor = (first: StreamEntry): StreamNode => {
  const names = namesIn(first[1])
  const bytes = NODE_BYTES + sumOfBytes([names.length, ...names])
  return { entries: [], first, lastId: first[0], appended: 0, bytes }
}

/** The stream with one more entry, whose ID must be higher than all before. */
export const withEntry = ({ nodes, size }: StreamValue, entry: StreamEntry): StreamValue => {
  const last = nodes.at(-1)
  const { entries, first, appended, bytes } =
    last !== undefined && hasRoom(last, entry) ? last : nodeFor(entry)
  const [lastId] = entry
  const node: StreamNode = {
    entries: [...entries, entry],
    first,
    lastId,
    appended: appended + 1,
    bytes: bytes + bytesOfEntry(entry, first),
  }
  const all = appended === 0 ? [...nodes, node] : nodes.with(-1, node)
  return { type: 'stream', nodes: all, size: size + 1, lastId }
}

/** The stream without its oldest entries (streamTrim). */
export const trimmed = (stream: StreamValue, trim: StreamTrim): StreamValue => {
  const { maxLength = Infinity, minId, isApproximate = false } = trim
  const limit = isApproximate && trim.limit !== 0 ? (trim.limit ?? LIMIT) : Infinity
  let { size } = stream
  for (const [index, node] of stream.nodes.entries()) {
    const { entries, lastId } = node
    const left = size - entries.length
    const isOld =
      minId === undefined ? size > maxLength && left >= maxLength : isLower(lastId, minId)
    if (isOld && stream.size - left <= limit) {
      size = left
      continue
    }
    if (isApproximate) return { ...stream, nodes: stream.nodes.slice(index), size }
    const kept = entries.filter(([id], at) =>
      minId === undefined ? size - at <= maxLength : !isLower(id, minId),
    )
    const nodes = [{ ...node, entries: kept }, ...stream.nodes.slice(index + 1)]
    return { ...stream, nodes, size: left + kept.length }
  }
  return { ...stream, nodes: [], size }
}

/** The stream without the entry that has this ID. A node is removed with its last entry. */
export const withoutEntry = (stream: StreamValue, id: string): StreamValue => {
  const index = stream.nodes.findIndex(({ lastId }) => !isLower(lastId, id))
  const node = stream.nodes[index]
  const entries = node?.entries.filter(([each]) => each !== id) ?? []
  if (node === undefined || entries.length === node.entries.length) return stream
  const rest = entries.length === 0 ? [] : [{ ...node, entries }]
  return { ...stream, nodes: stream.nodes.toSpliced(index, 1, ...rest), size: stream.size - 1 }
}

/** The entries between two IDs, both included, lowest first. */
export const entriesBetween = (
  { nodes }: StreamValue,
  from: string,
  to: string,
): readonly StreamEntry[] =>
  nodes.flatMap(({ entries, first, lastId }) =>
    isLower(lastId, from) || isLower(to, first[0])
      ? []
      : entries.filter(([id]) => !isLower(id, from) && !isLower(to, id)),
  )
