/** Runs the command line with its output in memory, for tests. */

import type { Io } from '../../../bin/terminal/io.ts'
import { program } from '../../../bin/program.ts'

/** The output and the exit code of a command. */
export interface Printed {
  readonly code: number
  readonly out: string
  readonly err: string
}

/** Collects what `print` writes: 80 columns without colours, unless `page` says otherwise. */
export const onAPage = async (
  print: (io: Io) => Promise<number>,
  page: Partial<Io> = {},
): Promise<Printed> => {
  let out = ''
  let err = ''
  const code = await print({
    out: (text) => void (out += text),
    err: (text) => void (err += text),
    columns: 80,
    colourLevel: 0,
    unicode: true,
    interrupt: () => new AbortController().signal,
    ...page,
  })
  return { code, out, err }
}

/** Runs a command line in this way. */
export const locksim = (
  line: string | readonly string[],
  page: Partial<Io> = {},
): Promise<Printed> =>
  onAPage((io) => program(typeof line === 'string' ? line.split(' ') : line, io), page)

/** The width of the widest line. Commands are never wrapped, and do not count. */
export const widest = (text: string): number =>
  Math.max(...text.split('\n').map((line) => (line.includes('npx locksim') ? 0 : line.length)))

/** The rows of a text that do not fit a terminal of 80 × 24. */
export const beyondScreen = (text: string): readonly string[] =>
  text
    .trimEnd()
    .split('\n')
    .flatMap((line) => line.match(/.{1,80}/g) ?? [''])
    .slice(24)
