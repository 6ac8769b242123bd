/** The statements of the user's code that send some requests. */

import type { AnyAlgorithm } from '#algorithms'
import type { CodeFrame } from '../../engine/endings/endings.ts'
import { currentHost } from '../../engine/plan/host.ts'
import { moduleOf } from '../../engine/plan/loaded.ts'
import { maskedData } from '../../engine/run/masked-events.ts'

const FRAMES_MAX = 2
const LINES_MAX = 4
/** The lines around a statement prepare its request and handle its reply. Without a cause, the reader has to find the mistake there. */
const AROUND = { explained: { above: 1, below: 3 }, unexplained: { above: 3, below: 10 } } as const
/** A longer line is minified. */
const LENGTH_MAX = 300

const isOpen = (text: string): boolean => text.split('(').length > text.split(')').length

/** A line that begins or ends a function or a method of the module. */
const BORDER = /^\S|^ {2}\},?$|^ {2}(?:\*|async )?\w+\(.*\{$/

/** Comments and brackets say nothing. */
const isTelling = (line: string): boolean => /^\s*[^\s/*].*\w/.test(line)

const upTo = (lines: readonly string[], end: RegExp): readonly string[] => {
  const at = lines.findIndex((line) => end.test(line))
  return at < 0 ? lines : lines.slice(0, at)
}

/** A `yield*` that calls a method, as requests do. What follows it no longer handles the earlier reply. */
const REQUEST = /yield\* (?:all\(|(?!me\.lost)[\w.]+\.\w+\()/

/** Of these lines, counted away from a statement, those within its function, up to so many that say something. */
const inSameFunction = (lines: readonly string[], most: number): readonly string[] => {
  const inside = upTo(lines, BORDER)
  const telling = inside.flatMap((line, at) => (isTelling(line) ? at : [])).slice(0, most)
  return inside.slice(0, (telling.at(-1) ?? -1) + 1)
}

/** The lines of a call: the chain of methods before it, and its arguments. */
const statementAt = (lines: readonly string[], number: number, isExplained: boolean) => {
  const { above, below } = AROUND[isExplained ? 'explained' : 'unexplained']
  let [from, to] = [number - 1, number]
  while (to - from < LINES_MAX && isOpen(lines.slice(from, to).join(''))) to++
  while (to - from < LINES_MAX && from > 0 && /^\s*\./.test(lines[from] ?? '')) from--
  return {
    firstLine: from + 1,
    above: inSameFunction(
      upTo(lines.slice(Math.max(0, from - 2 * above), from).toReversed(), /^\s*\}/),
      above,
    ).toReversed(),
    lines: lines.slice(from, to),
    below: inSameFunction(upTo(lines.slice(to, to + 2 * below), REQUEST), below),
  }
}

const sourceAt = (lock: AnyAlgorithm, place = '') => {
  const module = moduleOf(lock)
  const [, file, number] = /^(.+):(\d+)$/.exec(place) ?? []
  const source = module && file ? currentHost().readSource(module, file) : undefined
  return source && { ...source, number: Number(number) }
}

/** A call may have a line for each argument. */
const WHOLE_LINES_MAX = 16

/** The whole call at a place without its comments, and the objects and arrays of its file that it names. Empty if there is no source. */
export const callTextAt = (lock: AnyAlgorithm, place: string | undefined): string => {
  const { lines: all = [], number = 0 } = sourceAt(lock, place) ?? {}
  const lines = all.map((line) => line.replace(/(?:^|\s)\/\/.*|\/\*.*?\*\//g, ''))
  const textFrom = (from: number, isUnfinished: (text: string) => boolean): string => {
    let to = from + 1
    while (to - from < WHOLE_LINES_MAX && isUnfinished(lines.slice(from, to).join(' '))) to++
    return lines.slice(from, to).join(' ')
  }
  const call = textFrom(number - 1, isOpen)
  const names: readonly string[] = call.match(/\w+/g) ?? []
  const literals = lines.flatMap((line, at) => {
    const [, name = ''] = /\b(?:const|let|var) (\w+)[^=]*= [{[]/.exec(line) ?? []
    return names.includes(name) ? textFrom(at, (text) => !/[}\]]/.test(text)) : []
  })
  return [call, ...literals].join(' ')
}

/** `places` are lines as a trace names them, such as `lock.ts:12`. A built-in lock has no frames. */
export const framesOf = (
  lock: AnyAlgorithm,
  places: readonly (string | undefined)[],
  { isExplained = true } = {},
): readonly CodeFrame[] =>
  [...new Set(places)]
    .flatMap((place) => {
      const source = sourceAt(lock, place)
      if (source === undefined) return []
      const statement = statementAt(source.lines, source.number, isExplained)
      const { lines } = statement
      const isReadable = lines.length > 0 && lines.every(({ length }) => length <= LENGTH_MAX)
      if (!isReadable) return []
      return {
        path: source.path,
        ...(lock.realCode ? maskedData(statement, lock.realCode.hooks.mask) : statement),
      }
    })
    .slice(-FRAMES_MAX)
