/** Tells what undoes a migration from the migration. A name or a comment counts only with its counterpart. */

import { extname } from 'node:path'

const UNDO_WORDS = ['down', 'undo', 'rollback', 'revert']
const DO_WORDS = ['up', 'do', 'migration', 'migrate']
const FLYWAY_UNDO = /^U(\d.*?)__/

const wordsIn = (name: string): readonly string[] =>
  name
    .toLowerCase()
    .replace(/\.\w+$/, '')
    .split(/[\s._-]+/)
    .map((word) => word.replace(/^0+(?=\d)/, ''))

const extensionOf = (name: string): string => extname(name).toLowerCase()

const isNumber = (word: string): boolean => /^v?\d+$/.test(word)

/** Whether a file undoes another of these: `2_x.down.sql` beside `2_x.up.sql` or `2_x.sql`, or `rollback_2.sql` beside `2_x.sql`. */
export const isUndoFile = (name: string, siblings: readonly string[]): boolean => {
  const [, version] = FLYWAY_UNDO.exec(name) ?? []
  if (version !== undefined) return siblings.some((one) => one.startsWith(`V${version}__`))
  const words = wordsIn(name)
  const at = words.findLastIndex((word) => UNDO_WORDS.includes(word))
  if (at < 0) return false
  const rest = words.toSpliced(at, 1)
  const namesakes = [rest, ...DO_WORDS.map((word) => words.with(at, word))].map(String)
  const number = rest.find(isNumber)
  return siblings.some((sibling) => {
    if (sibling === name || extensionOf(sibling) !== extensionOf(name)) return false
    const other = wordsIn(sibling)
    if (namesakes.includes(String(other))) return true
    const isPaired = rest.length === 1 || (looksLikeUndo(name) && /\.(?:up|do)\./i.test(sibling))
    return isPaired && number !== undefined && other.find(isNumber) === number
  })
}

/** Whether a name has the form that tools give an undo, and not just such a word in it. */
export const looksLikeUndo = (name: string): boolean =>
  FLYWAY_UNDO.test(name) || /(?:^|\.)(?:down|undo|rollback|revert)[._-]/i.test(name)

/** The lines of node-pg-migrate, dbmate, goose and sql-migrate, and a plain `-- Up`. */
const MARK =
  /^[ \t]*--[ \t=-]*(?:(?:migrate:|\+\w+[ \t]+)(?:up|down)\b.*|(?:up|down)(?:[ \t]+migration\b(?<more>.*?))?[ \t:=-]*)$/gim

/** A file without the part that undoes it, and what is doubtful about that. */
export const upPartOf = (text: string): { readonly sql: string; readonly doubt?: string } => {
  const all = [...text.matchAll(MARK)].map(({ 0: line, index, groups }) => ({
    line: line.trim(),
    index,
    isUp: /\b(up|down)\b/i.exec(line)?.[1]?.toLowerCase() === 'up',
    isExact: !groups?.['more'],
  }))
  // Beside an exact mark of its kind, a line with more words is only a comment.
  const marks = all.filter(
    (one) => one.isExact || !all.some(({ isUp, isExact }) => isUp === one.isUp && isExact),
  )
  const down = marks.find(({ isUp }) => !isUp)
  if (down === undefined) return { sql: text }
  if (!marks.some(({ isUp }) => isUp)) {
    const doubt = `ran with the part after "${down.line}", because no line marks an "up" part`
    return down.isExact ? { sql: text, doubt } : { sql: text }
  }
  const parts = marks.map(({ isUp, index }, at) =>
    isUp ? text.slice(index, marks[at + 1]?.index) : '',
  )
  const sql = text.slice(0, marks[0]?.index) + parts.join('')
  return down.isExact ? { sql } : { sql, doubt: `ran without the part after "${down.line}"` }
}
