/** Reads text files as people and programs save them: UTF-8 or UTF-16, with any line ends, also compressed with gzip. */

import { isUtf8 } from 'node:buffer'
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'
import { createRequire } from 'node:module'
import { TextDecoder } from 'node:util'
import type * as Zlib from 'node:zlib'
import { InputError } from '../engine/plan/errors.ts'
import { fileError } from './text-file.ts'

const PIECE_BYTES = 1 << 16
const LINE_BYTES_MAX = 1 << 24
const LINE_FEED = 0x0a

const require = createRequire(import.meta.url)

/** The largest size of a text, and what follows for a larger one. */
interface Limit {
  readonly bytesMax: number
  readonly so: string
}

/** For a file that is read line by line: it may have any size, unless it must be unpacked. */
const IN_MEMORY: Limit = { bytesMax: 1 << 28, so: 'unpack it into a file first' }

const tooLarge = (path: string, { bytesMax, so }: Limit): InputError =>
  new InputError(`${path}: larger than ${bytesMax} bytes, so ${so}`)

const startsWith = (bytes: Buffer, ...start: readonly number[]): boolean =>
  start.every((byte, index) => bytes[index] === byte)

const attempt = <Result>(path: string, act: () => Result): Result => {
  try {
    return act()
  } catch (error) {
    throw fileError('read', path, error)
  }
}

function* piecesOf(path: string, file: number): Generator<Buffer, void, void> {
  for (;;) {
    const piece = Buffer.allocUnsafe(PIECE_BYTES)
    const length = attempt(path, () => readSync(file, piece))
    if (length === 0) return
    yield piece.subarray(0, length)
  }
}

const joined = (path: string, pieces: Iterable<Buffer>, limit: Limit): Buffer => {
  const all: Buffer[] = []
  let size = 0
  for (const piece of pieces) {
    size += piece.length
    if (size > limit.bytesMax) throw tooLarge(path, limit)
    all.push(piece)
  }
  return Buffer.concat(all)
}

const isPacked = (bytes: Buffer): boolean => startsWith(bytes, 0x1f, 0x8b)

const unpacked = (path: string, packed: Buffer, limit: Limit): Buffer => {
  // Loaded on demand, because few files are compressed.
  const { gunzipSync } = require('node:zlib') as typeof Zlib
  try {
    return gunzipSync(packed, { maxOutputLength: limit.bytesMax, chunkSize: 1 << 20 })
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ERR_BUFFER_TOO_LARGE') throw tooLarge(path, limit)
    const why = code === 'Z_BUF_ERROR' ? 'incomplete' : 'damaged'
    throw new InputError(`${path}: the compressed file is ${why}`)
  }
}

/** The contents of pipes. A pipe can be read only once, but a command may open its file several times. */
const piped = new Map<string, Buffer>()

/** The bytes of a file, unpacked. A file that is neither packed nor a pipe is read piece by piece. */
function* bytesOf(path: string, limit: Limit): Generator<Buffer, void, void> {
  let whole = piped.get(path)
  if (whole === undefined) {
    const file = attempt(path, () => openSync(path, 'r'))
    try {
      const isFile = fstatSync(file).isFile()
      const start = Buffer.alloc(2)
      if (isFile) readSync(file, start, 0, start.length, 0)
      if (isFile && !isPacked(start)) {
        yield* piecesOf(path, file)
        return
      }
      whole = joined(path, piecesOf(path, file), limit)
      if (!isFile) piped.set(path, whole)
    } finally {
      closeSync(file)
    }
  }
  const text = isPacked(whole) ? unpacked(path, whole, limit) : whole
  for (let at = 0; at < text.length; at += PIECE_BYTES) yield text.subarray(at, at + PIECE_BYTES)
}

/** The encodings that a byte order mark shows. PowerShell writes UTF-16. */
const encodingOf = (start: Buffer): 'utf-16le' | 'utf-16be' | undefined => {
  if (startsWith(start, 0xff, 0xfe)) return 'utf-16le'
  return startsWith(start, 0xfe, 0xff) ? 'utf-16be' : undefined
}

/** The text of a file as UTF-8, without a byte order mark. */
function* utf8Of(path: string, limit: Limit): Generator<Buffer, void, void> {
  let isStart = true
  let decoder: TextDecoder | undefined
  for (const piece of bytesOf(path, limit)) {
    if (isStart) {
      const encoding = encodingOf(piece)
      if (encoding !== undefined) decoder = new TextDecoder(encoding)
    }
    if (decoder !== undefined) yield Buffer.from(decoder.decode(piece, { stream: true }))
    else yield isStart && startsWith(piece, 0xef, 0xbb, 0xbf) ? piece.subarray(3) : piece
    isStart = false
  }
  if (decoder !== undefined) yield Buffer.from(decoder.decode())
}

/** The error for bytes that are not UTF-8 text; `line` is the number of their first line. */
const notText = (path: string, bytes: Buffer, line: number): InputError => {
  if (bytes.includes(0)) {
    const isUtf16 = bytes.length > 1 && (bytes[0] === 0) !== (bytes[1] === 0)
    return new InputError(
      isUtf16
        ? `${path}: it seems to be UTF-16 without a byte order mark; save it as UTF-8`
        : `${path}: a binary file, not text`,
    )
  }
  let [start, number] = [0, line]
  for (;;) {
    const end = bytes.indexOf(LINE_FEED, start)
    const text = bytes.subarray(start, end < 0 ? undefined : end)
    if (end < 0 || !isUtf8(text)) {
      const column = text.toString().indexOf('\uFFFD') + 1
      return new InputError(
        `${path}, line ${number}, column ${column}: this character is not UTF-8; save the file as UTF-8`,
      )
    }
    start = end + 1
    number++
  }
}

/** Whether only the last character is wrong, because the file ends in the middle of it. The parser reports what is missing. */
const isCut = (bytes: Buffer): boolean =>
  [1, 2, 3].some((length) => isUtf8(bytes.subarray(0, -length)))

const textIn = (path: string, bytes: Buffer, line: number): string => {
  const isText = !bytes.includes(0) && (isUtf8(bytes) || isCut(bytes))
  if (!isText) throw notText(path, bytes, line)
  return bytes.toString()
}

/**
 * Reads a whole text.
 *
 * @param what what a larger file cannot be, such as `a plan`
 * @throws InputError when the file cannot be read, is larger than this after unpacking, or is not text
 */
export const readText = (path: string, what: string, bytesMax: number): string => {
  const limit = { bytesMax, so: `not ${what}` }
  return textIn(path, joined(path, utf8Of(path, limit), limit), 1)
}

/** Reads code, or the file of another program. As in Node, wrong characters are no error. */
export const readCode = (file: string): string => {
  const bytes = readFileSync(file)
  return new TextDecoder(encodingOf(bytes)).decode(bytes)
}

/** The text of a file in blocks of complete lines. The last block may lack a line feed, and ends early if it is too long. */
function* blocksOf(path: string): Generator<Buffer, void, void> {
  let rest: Buffer[] = []
  let restBytes = 0
  for (const piece of utf8Of(path, IN_MEMORY)) {
    const end = piece.lastIndexOf(LINE_FEED) + 1
    if (end > 0) {
      yield Buffer.concat([...rest, piece.subarray(0, end)])
      rest = []
      restBytes = 0
    }
    rest.push(piece.subarray(end))
    restBytes += piece.length - end
    if (restBytes > LINE_BYTES_MAX) break
  }
  yield Buffer.concat(rest)
}

/**
 * Reads the lines of a file one by one, so that its size does not matter. Lines that consist of spaces are empty in the
 * result, and missing at the end.
 *
 * @param decode converts lines to text; `line` is the number of the first one
 * @throws InputError when the file cannot be read, or is not text
 */
export function* linesOf(
  path: string,
  decode = (bytes: Buffer, line: number): string => textIn(path, bytes, line),
): Generator<string, void, void> {
  let number = 1
  let empty = 0
  for (const block of blocksOf(path)) {
    if (block.length > LINE_BYTES_MAX && block.at(-1) !== LINE_FEED) {
      throw new InputError(`${path}: line ${number} is longer than ${LINE_BYTES_MAX} bytes`)
    }
    const lines = decode(block, number).split(/\r\n?|\n/)
    // What follows the last line feed.
    if (lines.at(-1) === '') lines.pop()
    number += lines.length
    for (const line of lines) {
      if (line.trim() === '') {
        empty++
        continue
      }
      for (; empty > 0; empty--) yield ''
      yield line
    }
  }
}
