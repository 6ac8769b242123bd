/** The outline of SQL that the parser cannot read: its tokens with spaces around them, for regular expressions. */

import type { Running } from '../backend.ts'
import { nameFrom } from '../define/names.ts'
import { isTable, lookUp, nameIn } from '../storage/catalog.ts'
import type { Named, TableDefinition, TableName } from '../storage/catalog.ts'
import { tokensOf } from '../syntax/tokens.ts'

const MARKS: Readonly<Record<string, string>> = { quoted: '"', string: "'" }

/** Stands for a part of dynamic SQL that is computed. */
export const HOLE = '_computed_'

const encoded = (text: string): string =>
  text.replace(/\W/g, (letter) => `%${letter.charCodeAt(0)}%`)

/** The text of a name or a string. */
export const textOf = (item: string): string =>
  item.replace(/^["']/, '').replace(/%(\d+)%/g, (_, code) => String.fromCharCode(Number(code)))

/** A string or a quoted name keeps its first quote, and has no spaces or symbols. A name with its schema is one item. */
export const outlineOf = (sql: string): string =>
  tokensOf(sql, true)
    .map(({ kind, text }) =>
      MARKS[kind] === undefined ? ` ${text}` : ` ${MARKS[kind]}${encoded(text)}`,
    )
    .join('')
    .replaceAll(' . ', '.')
    .replace(/(?<= )(?:if (?:not )?exists (?!\()|(?:or replace|only|concurrently) )/g, '')

export const nameOf = (item: string): TableName =>
  item.startsWith("'") ? nameIn(textOf(item)) : nameFrom(item.split('.').map(textOf))

/** The first group of each match. */
export const itemsIn = (outline: string, pattern: RegExp): string[] =>
  [...outline.matchAll(pattern)].map(([, item = '']) => item)

export const stringsIn = (outline: string): string[] => itemsIn(outline, / ('\S*)/g)

/** What the items of a part of an outline name. A string may have a name with or without its quotes. */
export const objectsIn = (running: Running, part: string): Named[] =>
  [...new Set(part.split(' '))].flatMap(
    (item) => lookUp(running, { relname: textOf(item) }) ?? lookUp(running, nameOf(item)) ?? [],
  )

export const tablesIn = (running: Running, part: string): TableDefinition[] =>
  objectsIn(running, part).filter(isTable)

/** Without what is in parentheses. */
export const topLevelOf = (outline: string): string => {
  let depth = 0
  return outline
    .split(' ')
    .filter((item) => (item === '(' ? depth++ : item === ')' ? --depth : depth) <= 0)
    .join(' ')
}

/** Replaces the body of a DO or a function by its outline. */
export const withBody = (outline: string): string =>
  outline.replace(
    /(?<= (?:do|as|language \S+)) '\S*/,
    (body) => ` ;${outlineOf(textOf(body.trim()))};`,
  )
