/** The library `cjson` of scripts, with the settings that it has in Redis (lua_cjson.c). */

import { functions, notModelled } from './arguments.ts'
import type { Arguments } from './arguments.ts'
import { toBytes } from '../../../services/utf8.ts'
import { textNumber } from './numbers.ts'
import { LuaTable, typeOf } from './values.ts'
import type { LuaValue, Run } from './values.ts'
import { numberText } from '../../../services/redis/number-text.ts'

const DEPTH_MAX = 1_000

const ESCAPED: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '/': '/',
  '\b': 'b',
  '\f': 'f',
  '\n': 'n',
  '\r': 'r',
  '\t': 't',
}
const UNESCAPED = new Map(Object.entries(ESCAPED).map(([character, code]) => [code, character]))

const refuse = (run: Run, value: LuaValue, why: string): never => {
  throw run.error(`Cannot serialise ${typeOf(value)}: ${why}`)
}

const quoted = (text: string): string => {
  const escaped = text.replace(/["\\/\x7f]|[^ -\xff]/g, (character) => {
    const code = ESCAPED[character] ?? `u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
    return `\\${code}`
  })
  return `"${escaped}"`
}

const digitsOf = (run: Run, value: number): string =>
  Number.isFinite(value) ? numberText(value) : refuse(run, value, 'must not be NaN or Inf')

const SPARSE_FROM = 10

/** The length of a table that becomes a JSON array; 0 if it becomes an object, as an empty table does. */
const lengthOf = (run: Run, table: LuaTable): number => {
  const keys = table.keys()
  let length = 0
  for (const key of keys) {
    if (typeof key !== 'number' || !Number.isInteger(key) || key < 1) return 0
    length = Math.max(length, key)
  }
  const isSparse = length > SPARSE_FROM && length > 2 * keys.length
  return isSparse ? refuse(run, table, 'excessively sparse array') : length
}

const nameOf = (run: Run, key: LuaValue): string => {
  if (typeof key === 'string') return quoted(key)
  return typeof key === 'number'
    ? `"${digitsOf(run, key)}"`
    : refuse(run, key, 'table key must be a number or string')
}

const encodeTable = (run: Run, table: LuaTable, depth: number): string => {
  if (depth > DEPTH_MAX) throw run.error(`Cannot serialise, excessive nesting (${depth})`)
  const length = lengthOf(run, table)
  if (length > 0) {
    const items = Array.from({ length }, (_, index) => encode(run, table.get(index + 1), depth))
    return `[${items.join(',')}]`
  }
  const fields = table
    .keys()
    .map((key) => `${nameOf(run, key)}:${encode(run, table.get(key), depth)}`)
  return `{${fields.join(',')}}`
}

const encode = (run: Run, value: LuaValue, depth = 0): string => {
  run.step()
  if (value === undefined || value === null) return 'null'
  if (typeof value === 'string') return quoted(value)
  if (typeof value === 'number') return digitsOf(run, value)
  if (typeof value === 'boolean') return String(value)
  return value instanceof LuaTable
    ? encodeTable(run, value, depth + 1)
    : refuse(run, value, 'type not supported')
}

/** A token of JSON: a value or a sign. `name` is its name in error messages. */
interface Token {
  readonly name: string
  /** Counted from 0. */
  readonly at: number
  readonly value?: LuaValue
}

const SIGNS: Readonly<Record<string, string>> = {
  '{': 'T_OBJ_BEGIN',
  '}': 'T_OBJ_END',
  '[': 'T_ARR_BEGIN',
  ']': 'T_ARR_END',
  ':': 'T_COLON',
  ',': 'T_COMMA',
  '\0': 'T_END',
}
const WORDS: ReadonlyMap<string, LuaValue> = new Map([
  ['true', true],
  ['false', false],
  ['null', null],
])
/** The numbers that `strtod` accepts, which are more than those of JSON. */
const NUMBER = /[+-]?(?:0x[\da-f]+|(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?|inf(?:inity)?|nan)/iy
const WORD = /true|false|null/y
const SPACE = /[ \t\n\r]*/y
const SURROGATES = /\\u(d[89ab][\da-f]{2})\\u(d[c-f][\da-f]{2})/iy
const CODE = /\\u(?!d[89a-f])([\da-f]{4})/iy

/** Reads one JSON text. */
class JsonReader {
  private readonly run: Run
  private readonly text: string
  private at = 0
  private depth = 0

  constructor(run: Run, text: string) {
    this.run = run
    this.text = text
  }

  read(): LuaValue {
    const value = this.value(this.next())
    const end = this.next()
    return end.name === 'T_END' ? value : this.refuse('the end', end)
  }

  private value(token: Token): LuaValue {
    this.run.step()
    if ('value' in token) return token.value
    if (token.name !== 'T_OBJ_BEGIN' && token.name !== 'T_ARR_BEGIN') {
      return this.refuse('value', token)
    }
    if (++this.depth > DEPTH_MAX) {
      const where = `(${this.depth}) at character ${this.at}`
      throw this.run.error(`Found too many nested data structures ${where}`)
    }
    const table = token.name === 'T_OBJ_BEGIN' ? this.fields() : this.items()
    this.depth--
    return table
  }

  private fields(): LuaTable {
    const table = new LuaTable()
    let token = this.next()
    if (token.name === 'T_OBJ_END') return table
    for (;;) {
      if (token.name !== 'T_STRING') return this.refuse('object key string', token)
      const colon = this.next()
      if (colon.name !== 'T_COLON') return this.refuse('colon', colon)
      table.set(token.value, this.value(this.next()))
      const sign = this.next()
      if (sign.name === 'T_OBJ_END') return table
      if (sign.name !== 'T_COMMA') return this.refuse('comma or object end', sign)
      token = this.next()
    }
  }

  private items(): LuaTable {
    const items: LuaValue[] = []
    let token = this.next()
    if (token.name === 'T_ARR_END') return new LuaTable()
    for (;;) {
      items.push(this.value(token))
      const sign = this.next()
      if (sign.name === 'T_ARR_END') return new LuaTable(items)
      if (sign.name !== 'T_COMMA') return this.refuse('comma or array end', sign)
      token = this.next()
    }
  }

  private next(): Token {
    this.take(SPACE)
    const { at } = this
    const first = this.text.charAt(at) || '\0'
    const name = SIGNS[first]
    if (name !== undefined) {
      if (name !== 'T_END') this.at++
      return { name, at }
    }
    if (first === '"') return this.string()
    const word = this.take(WORD)?.[0]
    if (word !== undefined) {
      return { name: word === 'null' ? 'T_NULL' : 'T_BOOLEAN', at, value: WORDS.get(word) }
    }
    const number = this.take(NUMBER)?.[0]
    if (number !== undefined) return { name: 'T_NUMBER', at, value: textNumber(number) }
    return { name: /[\d+-]/.test(first) ? 'invalid number' : 'invalid token', at }
  }

  private string(): Token {
    const start = this.at++
    let value = ''
    for (;;) {
      const { at } = this
      const character = this.text.charAt(at) || '\0'
      if (character === '\0') return { name: 'unexpected end of string', at }
      this.at++
      if (character === '"') return { name: 'T_STRING', at: start, value }
      if (character !== '\\') value += character
      else if (this.text.charAt(this.at) === 'u') {
        this.at = at
        const [, high, low] = this.take(SURROGATES) ?? this.take(CODE) ?? []
        if (high === undefined) return { name: 'invalid unicode escape code', at }
        const codes = low === undefined ? [high] : [high, low]
        value += toBytes(String.fromCharCode(...codes.map((code) => parseInt(code, 16))))
      } else {
        const unescaped = UNESCAPED.get(this.text.charAt(this.at++))
        if (unescaped === undefined) return { name: 'invalid escape code', at }
        value += unescaped
      }
    }
  }

  private take(pattern: RegExp): RegExpExecArray | undefined {
    pattern.lastIndex = this.at
    const found = pattern.exec(this.text) ?? undefined
    this.at += found?.[0].length ?? 0
    return found
  }

  private refuse(wanted: string, { name, at }: Token): never {
    throw this.run.error(`Expected ${wanted} but found ${name} at character ${at + 1}`)
  }
}

const onlyOne = (given: Arguments): void => {
  if (given.all.length !== 1) given.refuse(1, 'expected 1 argument')
}

export const json = new LuaTable([], {
  null: null,
  _NAME: 'cjson',
  _VERSION: '2.1.0',
  ...functions({
    encode(given) {
      onlyOne(given)
      return encode(given.run, given.at(1))
    },
    decode(given) {
      onlyOne(given)
      const text = given.text(1)
      if (text.length > 1 && text.slice(0, 2).includes('\0')) {
        throw given.run.error('JSON parser does not support UTF-16 or UTF-32')
      }
      return new JsonReader(given.run, text).read()
    },
  }),
  ...notModelled(
    'cjson.',
    'decode_array_with_array_mt decode_invalid_numbers decode_max_depth encode_invalid_numbers encode_keep_buffer encode_max_depth ' +
      'encode_number_precision encode_sparse_array new',
  ),
})
