/** The first line of a script or a library, such as `#!lua flags=no-writes` (eval.c, evalExtractShebangFlags). */

import { refuse } from '../forms/words.ts'
import type { Words } from '../forms/words.ts'
import { notModelled } from '../../../services/redis/refusals.ts'

/** The last three have no effect without a cluster, on servers that serve stale data. */
export const SCRIPT_FLAGS: Words = [
  'no-writes',
  'allow-oom',
  'allow-stale',
  'no-cluster',
  'allow-cross-slot-keys',
]

/** The words of that line. `error` is for a text without a second line. */
export const shebangOf = (text: string, error: string): Words => {
  const line = /^[^\n]*\n/.exec(text)?.[0].trim() ?? refuse(error)
  return /["']/.test(line) ? notModelled(`quotes in the line ${line}`) : line.split(/\s+/)
}

/** The other lines keep their numbers. */
export const withoutShebang = (text: string): string => text.replace(/^#![^\n]*/, '')

/** The flags that a script declares; undefined without such a line. */
export const flagsIn = (text: string): Words | undefined => {
  if (!text.startsWith('#!')) return undefined
  const [engine = '', ...options] = shebangOf(text, 'ERR Invalid script shebang')
  if (engine !== '#!lua') refuse(`ERR Unexpected engine in script shebang: ${engine}`)
  return options.flatMap((option) => {
    const list =
      /^flags=(.*)/.exec(option)?.[1] ?? refuse(`ERR Unknown lua shebang option: ${option}`)
    const flags = list === '' ? [] : list.split(',')
    const unknown = flags.find((flag) => !SCRIPT_FLAGS.includes(flag))
    return unknown === undefined
      ? flags
      : refuse(`ERR Unexpected flag in script shebang: ${unknown}`)
  })
}
