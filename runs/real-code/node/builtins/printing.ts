/** Standard output by file descriptor, as loggers use it. */

import type { Refusal } from '../outside.ts'
import { host } from './environment.ts'
import { withCallback } from './callback.ts'
import { print } from './program-output.ts'

const { Buffer } = host.global

type Call = (...given: readonly unknown[]) => unknown

interface Part {
  readonly offset?: number
  readonly length?: number
}

/** The text to write. For bytes it may be a part of them. */
const textOf = ([data, second, third]: readonly unknown[]): string => {
  if (typeof data === 'string') return data
  const { buffer, byteOffset, byteLength } = data as Uint8Array
  const { offset = 0, length = byteLength - offset } = (
    typeof second === 'object' && second !== null ? second : { offset: second, length: third }
  ) as Part
  return Buffer.from(buffer, byteOffset + offset, length).toString()
}

const printPart = (...given: readonly unknown[]): number => {
  const text = textOf(given)
  print(text)
  return Buffer.byteLength(text)
}

/** Functions of `fs` for open files. A simulated process has only standard output and standard error. */
export const printing = (refusal: Refusal): Readonly<Record<string, Call>> => {
  const onOutput =
    (key: string, call: Call): Call =>
    (fd, ...given) =>
      fd === 1 || fd === 2 ? call(...given) : host.refuse(`fs.${key}()`, refusal)
  const writeSync = onOutput('writeSync', printPart)
  const fsyncSync = onOutput('fsyncSync', () => undefined)
  return {
    writeSync,
    write(...given) {
      const done = given.at(-1) as (error: unknown, written: unknown, data: unknown) => void
      withCallback(writeSync)(...given.slice(0, -1), (error: unknown, written: unknown) =>
        done(error, written, given[1]),
      )
    },
    fsyncSync,
    fsync: withCallback(fsyncSync),
    writeFileSync: onOutput('writeFileSync', (data) => void printPart(data)),
    appendFileSync: onOutput('appendFileSync', (data) => void printPart(data)),
  }
}
