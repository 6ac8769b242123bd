/** What the blocks of a page stand for: commands, excerpts of their output, and edits of files. */

import { readFileSync, writeFileSync } from 'node:fs'
import type { Block } from './markdown.ts'

/** The column at which output is wrapped if it does not go to a terminal. */
const WIDTH = 80

/** A line of a shell block, and the exit code that the page states for it. */
interface Command {
  readonly command: string
  readonly code: number
  readonly line: number
}

/** The commands of a shell block, without their comments. */
export const commandsOf = ({ text, marks, line }: Block): readonly Command[] =>
  text.split('\n').flatMap((written, index) => {
    const [command = '', comment = ''] = written.trim().split(/\s+#\s/)
    const code = Number(/exit (\d)/.exec(comment)?.[1] ?? marks.get('exit') ?? 0)
    return command === '' || command.startsWith('#') ? [] : { command, code, line: line + index }
  })

/** A sign, a label, a row of a table or a line of JSON. */
const NEW_ENTRY = /^(?:[✓✗⊘~!?"}\]-] ?(?!-)|[\w-]+: |.*\S {2,}\S)/

/** Whether `next` is the rest of a wrapped `line`: its first word did not fit, and it begins nothing new. */
const continues = (line: string, next: string): boolean => {
  // A row of a story repeats its lanes before the rest of its text.
  const rest = next.replace(/^ +[█▒│║·].* {2}/, (lanes) => ' '.repeat(lanes.length))
  const [word] = /\S+/.exec(rest) ?? []
  if (word === undefined || `${line} ${word}`.length <= WIDTH) return false
  const deeper = rest.search(/\S/) - line.search(/\S/)
  return deeper > 0 || (deeper === 0 && !line.endsWith('.') && !NEW_ENTRY.test(rest.trim()))
}

/** For each `from .. to` between semicolons, the lines of an output from one that contains `from` to the next that contains `to`. A further `.. to` goes on from there. */
export const excerpt = (out: string, ranges: string): string => {
  const lines = out.split('\n')
  let position = 0
  return ranges
    .split(';')
    .map((range) => {
      const [from = '', ...ends] = range.split('..').map((part) => part.trim())
      const find = (start: number, text: string): number =>
        start < 0 ? start : lines.findIndex((line, index) => index >= start && line.includes(text))
      const first = find(position, from)
      const last = ends.reduce(find, first)
      if (last < 0)
        throw new Error(
          `the output has no lines from "${from}" to "${ends.at(-1) ?? from}":\n${out}`,
        )
      position = last + 1
      const [line = '', next = ''] = lines.slice(last)
      if (continues(line, next))
        throw new Error(`the excerpt ends in the middle of an entry, before "${next.trim()}"`)
      return `${lines.slice(first, position).join('\n')}\n`
    })
    .join('…\n')
}

/** Applies a `diff` block to a file. Its lines begin with `-`, `+` or a space, and `@@` separates its parts. */
export const edit = (path: string, diff: string): void => {
  const edited = diff.split(/^@@.*\n/m).reduce(
    (text, part) => {
      const before = part.replace(/^(?:\+.*\n|[- ])/gm, '')
      const after = part.replace(/^(?:-.*\n|[+ ])/gm, '')
      if (!text.includes(before)) throw new Error(`${path} lacks these lines:\n${before}`)
      return text.replace(before, () => after)
    },
    readFileSync(path, 'utf8'),
  )
  writeFileSync(path, edited)
}

/** A page with new texts in some of its blocks, which are given in the order of the page. */
export const withTexts = (page: string, texts: ReadonlyMap<Block, string>): string =>
  [...texts].reduceRight(
    (before, [{ start, end }, text]) => before.slice(0, start) + text + before.slice(end),
    page,
  )
