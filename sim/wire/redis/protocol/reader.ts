/** Parses the commands of clients: in RESP, or in plain text as typed into telnet (networking.c). */

import { fromBytes } from '../../../services/utf8.ts'

export type Words = readonly string[]

/** The longest text that Redis accepts. */
const BULK_MAX = 512 * 1024 * 1024
const COUNT_MAX = 2 ** 31 - 1

/** The integer between two positions; NaN if there is none. */
const numberIn = (text: string, from: number, to: number): number => {
  if (to === from) return NaN
  let value = 0
  for (let at = from; at < to; at++) {
    const digit = text.charCodeAt(at) - 48
    if (digit < 0 || digit > 9) return text[from] === '-' && to > from + 1 ? -1 : NaN
    value = value * 10 + digit
  }
  return value
}

const BLANKS = /[ \t\n\r\v\f\0]*/y
/** A word, which may end with a quoted part. */
const WORD = /([^ \t\n\r\0"']*)(?:"((?:\\[^]|[^"\\])*)"|'((?:\\'|[^'])*)')?(?=[ \t\n\r\v\f\0]|$)/y
const ESCAPED = /\\(?:x([\da-f]{2})|([^]))/gi
const CONTROLS: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' }

const unescaped = (text: string): string =>
  text.replace(ESCAPED, (_, code: string | undefined, character: string) =>
    code === undefined
      ? (CONTROLS[character] ?? character)
      : String.fromCharCode(parseInt(code, 16)),
  )

/** The words of a line of plain text (sds.c, sdssplitargs); undefined if a quote is not closed. */
const wordsOf = (line: string): Words | undefined => {
  const words: string[] = []
  for (let at = 0; ;) {
    BLANKS.lastIndex = at
    BLANKS.exec(line)
    at = BLANKS.lastIndex
    if (at === line.length) return words
    WORD.lastIndex = at
    const found = WORD.exec(line)
    if (found === null) return undefined
    const [whole, start = '', double = '', single = ''] = found
    words.push(fromBytes(start + unescaped(double) + single.replaceAll("\\'", "'")))
    at += whole.length
  }
}

/** One command, and the position of the next one. */
interface Found {
  readonly words: Words
  readonly end: number
}

/** Reads commands from the received data. Incomplete commands are kept until more data come. */
export class CommandReader {
  /** The error in the last command, after which the server stops reading. */
  mistake: string | undefined
  private rest = ''

  read(bytes: string): readonly Words[] {
    const text = this.rest === '' ? bytes : this.rest + bytes
    const commands: Words[] = []
    let at = 0
    while (at < text.length) {
      const found = text[at] === '*' ? this.command(text, at) : this.line(text, at)
      if (found === undefined) break
      at = found.end
      if (found.words.length > 0) commands.push(found.words)
    }
    this.rest = text.slice(at)
    return commands
  }

  private fail(mistake: string): undefined {
    this.mistake = mistake
  }

  private line(text: string, at: number): Found | undefined {
    const end = text.indexOf('\n', at)
    if (end < 0) return undefined
    const words = wordsOf(text.slice(at, end))
    return words === undefined ? this.fail('unbalanced quotes in request') : { words, end: end + 1 }
  }

  private command(text: string, at: number): Found | undefined {
    const head = text.indexOf('\r', at)
    if (head < 0) return undefined
    const count = numberIn(text, at + 1, head)
    if (!(count <= COUNT_MAX)) return this.fail('invalid multibulk length')
    const words: string[] = []
    let next = head + 2
    while (words.length < count) {
      const end = text.indexOf('\r', next)
      if (end < 0) return undefined
      if (text[next] !== '$') return this.fail(`expected '$', got '${text[next]}'`)
      const length = numberIn(text, next + 1, end)
      if (!(length >= 0 && length <= BULK_MAX)) return this.fail('invalid bulk length')
      const from = end + 2
      next = from + length + 2
      if (text.length < next) return undefined
      words.push(fromBytes(text.slice(from, from + length)))
    }
    return { words, end: next }
  }
}
