/** Splits the text of a Lua program into tokens. */

import { textNumber } from './numbers.ts'
import { CHUNK, LuaError } from './values.ts'

/** For a keyword or a sign, its text. */
export interface Token {
  readonly kind: string
  readonly text: string
  readonly line: number
  /** The value of a number or a string. */
  readonly value?: number | string
}

const KEYWORDS = new Set(
  (
    'and break do else elseif end false for function if in local nil not or repeat return then ' +
    'true until while'
  ).split(' '),
)

const SPACE = /(?:[ \t\n\r\f\v]+|--\[(=*)\[[^]*?\]\1\]|--(?!\[=*\[)[^\n]*)*/y
const NAME = /[A-Za-z_]\w*/y
const NUMBER = /(?:\d|\.\d)[\d.]*(?:[eE][+-]?)?\w*/y
const QUOTED = /(["'])((?:\\[^]|(?!\1)[^\\\n])*)\1/y
const LONG = /\[(=*)\[\n?([^]*?)\]\1\]/y
/** Tokens without an end: a string at the end of its line, the others at the end of the program. */
const UNFINISHED = /["'][^\n]*|(?:--)?\[=*\[[^]*/y
/** Any other character is a token as well, which no rule of the grammar accepts. */
const SIGN = /\.{2,3}|[=~<>]=|[^]/y

const ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}

/** A syntax error, which Redis reports before it runs the script. */
export const syntaxError = (message: string, line: number, near?: string): LuaError =>
  new LuaError(`${CHUNK}:${line}: ${message}${near === undefined ? '' : ` near '${near}'`}`, line)

/** All tokens, the last of them of the kind `<eof>`. */
export const tokensOf = (source: string): readonly Token[] => {
  const tokens: Token[] = []
  let at = 0
  let line = 1

  const take = (pattern: RegExp): RegExpExecArray | undefined => {
    pattern.lastIndex = at
    const found = pattern.exec(source) ?? undefined
    if (found === undefined) return undefined
    at = pattern.lastIndex
    for (const character of found[0]) if (character === '\n') line++
    return found
  }
  const unescaped = (text: string): string =>
    text.replace(/\\(\d{1,3}|[^])/g, (_, code: string) => {
      if (!/^\d/.test(code)) return ESCAPES[code] ?? code
      if (Number(code) > 255) throw syntaxError('escape sequence too large', line, `\\${code}`)
      return String.fromCharCode(Number(code))
    })
  const add = (kind: string, text: string, value?: number | string): void => {
    tokens.push(value === undefined ? { kind, text, line } : { kind, text, line, value })
  }

  for (take(SPACE); at < source.length; take(SPACE)) {
    const name = take(NAME)?.[0]
    if (name !== undefined) {
      add(KEYWORDS.has(name) ? name : 'name', name)
      continue
    }
    const number = take(NUMBER)?.[0]
    if (number !== undefined) {
      const value = textNumber(number)
      if (value === undefined) throw syntaxError('malformed number', line, number)
      add('number', number, value)
      continue
    }
    const quoted = take(QUOTED)
    if (quoted !== undefined) {
      add('text', quoted[0], unescaped(quoted[2] ?? ''))
      continue
    }
    const long = take(LONG)
    if (long !== undefined) {
      add('text', long[0], long[2] ?? '')
      continue
    }
    const unfinished = take(UNFINISHED)?.[0]
    if (unfinished !== undefined) {
      const what = unfinished.startsWith('-') ? 'long comment' : 'string'
      throw syntaxError(`unfinished ${what}`, line, at === source.length ? '<eof>' : unfinished)
    }
    const sign = take(SIGN)?.[0] ?? ''
    add(sign, sign)
  }
  add('<eof>', '<eof>')
  return tokens
}
