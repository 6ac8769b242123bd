/** The output of a command: streams, width and colours. Tests replace them by memory. */

import { writeSync } from 'node:fs'
import { printableJson } from '../../runs/engine/plan/printable.ts'
import { isInCi } from '../../runs/output/ci/in-ci.ts'
import { isInWorkflow } from '../../runs/output/ci/workflow-commands.ts'
import { withOldFields } from '../../runs/output/json/old-fields.ts'
import { asCalledHere } from './called.ts'
import { openProgressOutput } from './progress-output.ts'
import type { ProgressOutput } from './progress-output.ts'
import { refuseCommands } from './workflow-output.ts'

/** The access of a command to its surroundings. */
export interface Io {
  /** Prints text, or workflow commands for GitHub Actions, which executes none that are in a text. */
  readonly out: (text: string, kind?: 'text' | 'commands') => void
  readonly err: (text: string) => void
  /** Width of the page. */
  readonly columns: number
  /** Its height, if it is a terminal. */
  readonly rows?: number | undefined
  /** Whether it is read on this machine, so that a command in it may name a file that is saved for it. */
  readonly isLocal?: boolean
  /** 0 for none, up to 3 for true colour, the same numbers as in chalk. */
  readonly colourLevel: 0 | 1 | 2 | 3
  readonly progress?: ProgressOutput | undefined
  /** Whether the output may contain more than ASCII. */
  readonly unicode: boolean
  /** After the first call, the first Ctrl-C aborts this signal instead of ending the process. */
  readonly interrupt: () => AbortSignal
}

const COLUMNS_DEFAULT = 80
/** The minimum width, also on narrower terminals. */
export const COLUMNS_MIN = 50
const COLUMNS_MAX = 120

/** The exit code after an interruption, as in shells: 128 plus the number of SIGINT. */
export const INTERRUPTED = 130

/** The exit code if the output cannot be written. This is not a result about the lock. */
const OUTPUT_LOST = 2

const isLevel = (level: number): level is Io['colourLevel'] => [0, 1, 2, 3].includes(level)

/** See https://no-color.org and https://force-color.org. A flag on the command line has priority. */
const colourLevelOf = (): Io['colourLevel'] => {
  const { NO_COLOR, FORCE_COLOR, TERM } = process.env
  if (process.argv.includes('--no-color')) return 0
  if (FORCE_COLOR !== undefined && FORCE_COLOR !== '') {
    const level = Number(FORCE_COLOR)
    return FORCE_COLOR === 'false' ? 0 : isLevel(level) ? level : 1
  }
  if (NO_COLOR !== undefined && NO_COLOR !== '') return 0
  if (!process.stdout.isTTY || TERM === 'dumb') return 0
  const depth = process.stdout.getColorDepth()
  return depth >= 24 ? 3 : depth >= 8 ? 2 : depth >= 4 ? 1 : 0
}

const knowsUnicode = (): boolean => {
  const { LC_ALL, LC_CTYPE, LANG } = process.env
  const locale = [LC_ALL, LC_CTYPE, LANG].find((value) => value !== undefined && value !== '')
  return locale === undefined || process.platform === 'win32' || /utf-?8/i.test(locale)
}

/** Prints a value as JSON in which no character can affect a terminal. */
export const writeJson = (value: unknown, io: Io): void =>
  io.out(`${printableJson(withOldFields(value), 2)}\n`)

/** The streams of this process. If the reader has closed the output (`| head`), the process ends silently. */
export const processIo = (): Io => {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit()
    // A full disk behind a redirection: the output is lost, so an error is printed if possible.
    writeSync(2, `locksim: cannot write the output: ${error.message}\n`)
    process.exit(OUTPUT_LOST)
  })
  // A progress line that nobody reads must not end the command: its exit code would be 0.
  process.stderr.on('error', () => undefined)
  if (isInWorkflow()) refuseCommands(process.stderr)
  const printCommands = isInWorkflow() ? refuseCommands(process.stdout) : undefined
  return {
    out(text, kind = 'text') {
      const print = kind === 'commands' ? printCommands : undefined
      if (print === undefined) process.stdout.write(asCalledHere(text))
      else print(asCalledHere(text))
    },
    err: (text) => void process.stderr.write(asCalledHere(text)),
    columns: Math.min(
      COLUMNS_MAX,
      Math.max(COLUMNS_MIN, process.stdout.columns ?? COLUMNS_DEFAULT),
    ),
    rows: process.stdout.rows || undefined,
    isLocal: !isInCi(),
    colourLevel: colourLevelOf(),
    progress: openProgressOutput(),
    unicode: knowsUnicode(),
    interrupt() {
      const controller = new AbortController()
      // Without a listener the second one ends the process, also while it is busy.
      process.once('SIGINT', () => controller.abort())
      return controller.signal
    },
  }
}
