/** The statements of the user's code that send some requests. */

import type { AnyAlgorithm } from '#algorithms'
import type { CodeFrame } from '../../engine/endings/endings.ts'
import { currentHost } from '../../engine/plan/host.ts'
import { moduleOf } from '../../engine/plan/loaded.ts'
import { maskedData } from '../../engine/run/masked-events.ts'

const FRAMES_MAX = 2
const LINES_MAX = 4
const AROUND = 2
/** A longer line is minified. */
const LENGTH_MAX = 300

const isOpen = (text: string): boolean => text.split('(').length > text.split(')').length

/** The lines of a call: the chain of methods before it, and its arguments. */
const statementAt = (lines: readonly string[], number: number) => {
  let [from, to] = [number - 1, number]
  while (to - from < LINES_MAX && isOpen(lines.slice(from, to).join(''))) to++
  while (to - from < LINES_MAX && from > 0 && /^\s*\./.test(lines[from] ?? '')) from--
  return {
    firstLine: from + 1,
    above: lines.slice(Math.max(0, from - AROUND), from),
    lines: lines.slice(from, to),
    below: lines.slice(to, to + AROUND),
  }
}

/** `places` are lines as a trace names them, such as `lock.ts:12`. A built-in lock has no frames. */
export const framesOf = (
  lock: AnyAlgorithm,
  places: readonly (string | undefined)[],
): readonly CodeFrame[] => {
  const module = moduleOf(lock)
  if (module === undefined) return []
  return [...new Set(places)]
    .flatMap((place = '') => {
      const [, file, number] = /^(.+):(\d+)$/.exec(place) ?? []
      const source = file === undefined ? undefined : currentHost().readSource(module, file)
      const statement = statementAt(source?.lines ?? [], Number(number))
      const { lines } = statement
      const isReadable = lines.length > 0 && lines.every(({ length }) => length <= LENGTH_MAX)
      if (source === undefined || !isReadable) return []
      return {
        path: source.path,
        ...(lock.realCode ? maskedData(statement, lock.realCode.hooks.mask) : statement),
      }
    })
    .slice(-FRAMES_MAX)
}
