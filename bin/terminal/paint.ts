/** Colours for the terminal. The only file that uses chalk. */

import { Chalk } from 'chalk'
import type { Io } from './io.ts'
import { asciiGlyphs, unicodeGlyphs } from '../../runs/output/text/style.ts'
import type { Style } from '../../runs/output/text/style.ts'

const PALETTE = ['cyan', 'magenta', 'yellow', 'blue', 'green', 'redBright'] as const

const colourOf = (client: number) => PALETTE[client % PALETTE.length] ?? 'cyan'

/** The style for reports on this terminal. */
export const styleOf = ({ colourLevel, unicode, columns, rows }: Io): Style => {
  const chalk = new Chalk({ level: colourLevel })
  return {
    paint: {
      good: (text) => chalk.green(text),
      bad: (text) => chalk.red.bold(text),
      warn: (text) => chalk.yellow(text),
      dim: (text) => chalk.dim(text),
      strong: (text) => chalk.bold(text),
      client: (index, text) => chalk[colourOf(index)](text),
      onClient: (index, text) => chalk[colourOf(index)].inverse(text),
    },
    glyphs: unicode ? unicodeGlyphs : asciiGlyphs,
    columns,
    rows,
  }
}

const ASCII: Readonly<Record<string, string>> = {
  '…': '...',
  '→': '->',
  '×': 'x',
  '’': "'",
  '“': '"',
  '”': '"',
  '–': '-',
  '—': '-',
}

/** Writes a report, in ASCII if the terminal supports only that. */
export const writePage = (text: string, io: Io): void =>
  io.out(io.unicode ? text : text.replace(/\P{ASCII}/gu, (character) => ASCII[character] ?? '?'))
