/** Parses untrusted JSON, also as people edit it, and says in words what is wrong with a text. */

import { createRequire } from 'node:module'
import type * as Jsonc from 'jsonc-parser'
import { InputError } from '../engine/plan/errors.ts'

const DEPTH_MAX = 100

/** Counts the fields of a JSON text, and how deeply its brackets are nested. */
const outlineOf = (text: string): { readonly depth: number; readonly fields: number } => {
  let [depth, deepest, fields] = [0, 0, 0]
  let quoted = false
  for (let index = 0; index < text.length; index++) {
    const character = text.charCodeAt(index)
    if (quoted) {
      if (character === 0x5c) index++
      // In a text that is not JSON, a quote may have no end on its line.
      else if (character === 0x22 || character === 0x0a || character === 0x0d) quoted = false
    } else if (character === 0x22) quoted = true
    else if (character === 0x3a) fields++
    else if (character === 0x7b || character === 0x5b) deepest = Math.max(deepest, ++depth)
    else if (character === 0x7d || character === 0x5d) depth--
  }
  return { depth: deepest, fields }
}

/** Counts the fields of a value. It has fewer than its text if a name was used twice. */
const fieldsIn = (value: unknown): number => {
  if (typeof value !== 'object' || value === null) return 0
  const inner = Object.values(value)
  return inner.reduce<number>(
    (sum, each) => sum + fieldsIn(each),
    Array.isArray(value) ? 0 : inner.length,
  )
}

const tooDeep = (where: string): InputError =>
  new InputError(`${where}: nested more than ${DEPTH_MAX} levels deep`)

const require = createRequire(import.meta.url)

/** Loaded on demand, because most texts have no comments and no mistakes. */
const jsonc = (): typeof Jsonc => require('jsonc-parser') as typeof Jsonc

/** The meaning of the errors of the parser; `found` is the text at that place. */
const MEANINGS: Readonly<Record<string, (found: string) => string>> = {
  InvalidSymbol: (found) =>
    `found ${found}, expected a number, true, false, null, or a string in double quotes`,
  PropertyNameExpected: (found) => `found ${found}, expected a name in double quotes`,
  ValueExpected: (found) => `found ${found}, expected a value`,
  ColonExpected: (found) => `found ${found}, expected a colon`,
  CommaExpected: (found) => `found ${found}, expected a comma or a closing bracket`,
  EndOfFileExpected: (found) => `found ${found} after the end of the document`,
  InvalidCommentToken: () => 'comments are not allowed here',
  UnexpectedEndOfComment: () => 'this comment has no end',
  UnexpectedEndOfString: () => 'this string has no closing quote',
  UnexpectedEndOfNumber: (found) => `${found} is not a complete number`,
  InvalidUnicode: () => String.raw`in this string, write \\ for a backslash`,
  InvalidEscapeCharacter: () => String.raw`in this string, write \\ for a backslash`,
  InvalidCharacter: () => String.raw`in this string, write \t for a tab, and \n for a line break`,
}

const WORD_MAX = 30
/** A name, a value or a character. */
const WORD = /^(?:"[^"\r\n]*"?|[^\s,:{}[\]"]+|[^])/

/** Why a text is refused, with the place. */
interface Mistake {
  readonly line: number
  readonly column: number
  readonly what: string
}

/** What a parser finds in a text. */
interface Findings {
  /** The first mistake. */
  readonly mistake?: Mistake
  /** Start and end of each comment, and of each comma after a last item. */
  readonly extras: readonly (readonly [start: number, end: number])[]
}

/**
 * Looks for mistakes.
 *
 * @param isEdited whether comments and a comma after the last item are allowed, but no field that is there twice
 */
const findingsIn = (text: string, isEdited: boolean): Findings => {
  const { printParseErrorCode, visit } = jsonc()
  const length = text.trimEnd().length
  const extras: [start: number, end: number][] = []
  const mistakes: Mistake[] = []
  const objects: Map<string, number>[] = []
  let comma: number | undefined
  const begin = (): void => {
    comma = undefined
  }
  const end = (): void => {
    if (comma !== undefined) extras.push([comma, comma + 1])
    comma = undefined
  }
  visit(
    text,
    {
      onObjectBegin() {
        begin()
        objects.push(new Map())
      },
      onObjectProperty(name, _offset, _length, line, character) {
        begin()
        const names = objects.at(-1)
        const earlier = names?.get(name)
        names?.set(name, line + 1)
        if (!isEdited || earlier === undefined) return
        const what = `the field ${JSON.stringify(name)} is there twice, first in line ${earlier}`
        mistakes.push({ line: line + 1, column: character + 1, what })
      },
      onObjectEnd() {
        end()
        objects.pop()
      },
      onArrayBegin: begin,
      onArrayEnd: end,
      onLiteralValue: begin,
      onSeparator(character, offset) {
        if (character === ',') comma = offset
      },
      onComment: (offset, size) => extras.push([offset, offset + size]),
      onError(code, offset, size, line, character) {
        const name = printParseErrorCode(code)
        const isCut = offset + (name.startsWith('UnexpectedEnd') ? size : 0) >= length
        const [word = ''] = WORD.exec(text.slice(offset, offset + WORD_MAX)) ?? []
        const found = /^[,:{}[\]]$/.test(word) ? `"${word}"` : word
        const what = isCut ? 'the rest is missing' : MEANINGS[name]?.(found)
        mistakes.push({
          line: line + 1,
          column: character + 1,
          what: `not valid JSON: ${what}`,
        })
      },
    },
    { disallowComments: !isEdited, allowTrailingComma: isEdited },
  )
  const [mistake] = mistakes
  return { extras, ...(mistake === undefined ? {} : { mistake }) }
}

const without = (text: string, extras: Findings['extras']): string => {
  let rest = 0
  const parts = extras
    .toSorted(([one], [other]) => one - other)
    .map(([start, end]) => {
      const part = text.slice(rest, start)
      rest = end
      return part
    })
  return [...parts, text.slice(rest)].join(' ')
}

const refuseEmpty = (text: string, where: string): void => {
  if (text.trim() === '') throw new InputError(`${where} is empty`)
}

/**
 * Parses a value that a program has written, such as a line of a trace.
 *
 * @throws InputError that begins with `where`
 */
export const parseJson = (text: string, where: string): unknown => {
  // Most lines of a trace are too short to be nested deeply.
  if (text.length > 2 * DEPTH_MAX && outlineOf(text).depth > DEPTH_MAX) throw tooDeep(where)
  try {
    return JSON.parse(text) as unknown
  } catch {
    refuseEmpty(text, where)
    const { line, column, what } = findingsIn(text, false).mistake as Mistake
    // For a line of a file, `where` names its number.
    const place = text.includes('\n') ? `line ${line}, column ${column}` : `column ${column}`
    throw new InputError(`${where}, ${place}: ${what}`)
  }
}

/** The value of a JSON text; undefined if it is not JSON, is nested too deeply, or has a field twice. */
const strictly = (text: string): unknown => {
  const { depth, fields } = outlineOf(text)
  if (depth > DEPTH_MAX) return undefined
  try {
    const value = JSON.parse(text) as unknown
    return fieldsIn(value) === fields ? value : undefined
  } catch {
    return undefined
  }
}

/**
 * Parses a document that people may have edited: it can have comments, and a comma after the last item.
 *
 * @throws InputError that begins with `where`, also if an object has a field twice
 */
export const parseDocument = (text: string, where: string): unknown => {
  const value = strictly(text)
  if (value !== undefined) return value
  refuseEmpty(text, where)
  if (outlineOf(jsonc().stripComments(text)).depth > DEPTH_MAX) throw tooDeep(where)
  const { mistake, extras } = findingsIn(text, true)
  if (mistake === undefined) return JSON.parse(without(text, extras)) as unknown
  const { line, column, what } = mistake
  throw new InputError(`${where}, line ${line}, column ${column}: ${what}`)
}
