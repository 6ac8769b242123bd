/** Where progress is shown: on one line of a terminal that is drawn again and again, or on plain lines of a log. */

import { fstatSync } from 'node:fs'

/** Standard error, as far as progress needs it. */
export interface ProgressOutput {
  /** The width of a terminal; undefined for a pipe or a file. */
  readonly columns: number | undefined
  /** Replaces the line of a terminal, or adds one to a log. An empty one removes that of a terminal. */
  readonly show: (line: string) => void
}

/** For terminals that do not report their width. */
const COLUMNS_DEFAULT = 80
const ERASE_LINE = '\r\u001B[K'
/** A line that wraps could not be erased, and some characters take two columns. */
const [NO_WRAP, WRAP] = ['\u001B[?7l', '\u001B[?7h']

/** The last line of a terminal. It is erased before anything else is written to these streams, such as what a lock prints. */
export const terminalLine = (
  terminal: NodeJS.WriteStream,
  others: readonly NodeJS.WriteStream[],
): ProgressOutput => {
  const draw = terminal.write.bind(terminal)
  let shown = ''
  /** Whether other output has begun a line, which must stay. */
  let isInLine = false
  const show = (line: string): void => {
    if (line === shown || isInLine) return
    shown = line
    draw(line === '' ? ERASE_LINE : ERASE_LINE + NO_WRAP + line + WRAP)
  }
  for (const stream of [terminal, ...others]) {
    const write = stream.write.bind(stream) as (chunk: unknown, ...rest: unknown[]) => boolean
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
      show('')
      if (chunk.length > 0) isInLine = Buffer.from(chunk.slice(-1)).toString() !== '\n'
      return write(chunk, ...rest)
    }
  }
  return {
    show,
    get columns() {
      return terminal.columns || COLUMNS_DEFAULT
    },
  }
}

/** Whether a program reads both streams as one document, as with `--json 2>&1`. */
const isPartOfDocument = (): boolean => {
  if (!process.argv.some((word) => /^--(json|format)\b/.test(word))) return false
  const [out, err] = [fstatSync(1), fstatSync(2)]
  return out.dev === err.dev && out.ino === err.ino
}

/** The place for the progress of this process; undefined if there is none. */
export const openProgressOutput = (): ProgressOutput | undefined => {
  const { stdout, stderr, env } = process
  if (env['LOCKSIM_PROGRESS'] === 'off') return undefined
  if (stderr.isTTY && env['TERM'] !== 'dumb') {
    const line = terminalLine(stderr, [stdout])
    process.on('exit', () => line.show(''))
    return line
  }
  if (isPartOfDocument()) return undefined
  return { columns: undefined, show: (line) => void stderr.write(`locksim: ${line}\n`) }
}
