/** Finds the line of a model on the stack. Users find the built-in locks in the folder `algorithms` of the package, not in its bundles. */

import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isOwnCode, PACKAGE_FOLDER } from '../../files/version.ts'
import { withoutTraps } from '../../user-code/traps/traps.ts'
import { lockLineAt } from '../../engine/plan/lock-line-table.ts'
import type { LockLineTable } from '../../engine/plan/lock-line-table.ts'

export type Frames = readonly NodeJS.CallSite[]

const asTheyAre = (_: Error, frames: NodeJS.CallSite[]): Frames => frames

/** The stack, innermost frame first. Formatting it as text would be several times slower. */
export const framesNow = (limit = Infinity): Frames => {
  // Changes only the host's `Error`, not that of the simulated processes.
  const { prepareStackTrace, stackTraceLimit } = Error
  Error.prepareStackTrace = asTheyAre
  Error.stackTraceLimit = limit
  const { stack } = new Error('here') as { readonly stack: unknown }
  Error.stackTraceLimit = stackTraceLimit
  Error.prepareStackTrace = prepareStackTrace
  return stack as Frames
}

/** Paths by URL, because a traced run looks at the stack for each promise. */
const paths = new Map<string, string>()

const pathOfUrl = (url: string): string => {
  const path = paths.get(url) ?? fileURLToPath(url)
  paths.set(url, path)
  return path
}

export const fileOf = (frame: NodeJS.CallSite): string | undefined => {
  const name = frame.getFileName()
  if (name === null || name === undefined) return undefined
  return name.startsWith('file:') ? pathOfUrl(name) : isAbsolute(name) ? name : undefined
}

/** By the name of a bundle. */
type Table = Readonly<Record<string, LockLineTable>>

const FILE = join(PACKAGE_FOLDER, 'dist/bundle/lock-lines.json')

let table: Table | undefined

/** The line of a built-in lock, e.g. `redlock.ts:118`, at this place of a bundle; columns are counted from 1. */
const lockLineOf = (file: string, line: number, column: number): string | undefined => {
  // This is called during a run, where reading a file would be blamed on the lock.
  table ??= withoutTraps(() => JSON.parse(readFileSync(FILE, 'utf8')) as Table)
  return lockLineAt(table[basename(file)] ?? {}, line, column)
}

/** The absolute path of a built-in lock, by the name of its file: `redlock.ts`. The files are sorted by service. */
export const builtInSource = (file: string): string | undefined => {
  const folder = join(PACKAGE_FOLDER, 'algorithms')
  const all = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  const path = all.find((one) => basename(one) === file)
  return path && join(folder, path)
}

/** The line of a frame, if it is in this module, or else in a built-in lock. */
const lineOfFrame = (frame: NodeJS.CallSite, module: string | undefined): string | undefined => {
  const [file, line] = [fileOf(frame), frame.getLineNumber() ?? 0]
  if (module !== undefined) return file === module ? `${basename(module)}:${line}` : undefined
  return file && lockLineOf(file, line, frame.getColumnNumber() ?? 0)
}

/** Between the line that sends a request and the innermost frame there are only a few functions of the client library. */
const FRAMES_MAX = 20

/** The innermost line of this module on the current stack, or of a built-in lock. */
export const lineIn = (module: string | undefined): string | undefined => {
  for (const frame of framesNow(FRAMES_MAX)) {
    const line = lineOfFrame(frame, module)
    if (line !== undefined) return line
  }
  return undefined
}

/** All such lines, innermost first. */
export const linesIn = (module: string | undefined): readonly string[] =>
  framesNow(FRAMES_MAX).flatMap((frame) => lineOfFrame(frame, module) ?? [])

/** `at f (file:///home/me/my-lock.ts:12:5)`, with or without the function and the scheme. */
const FRAME = /^ *at (?:.*\()?((?:file:\/\/|\/|[A-Za-z]:[\\/]).*?)(?:\?[^:]*)?:(\d+):\d+\)?$/gm

/** The innermost line of a model in the text of a stack, also in a file that it imports, but not in a package. */
export const lineInStack = (module: string, stack: string): string | undefined => {
  for (const [, name = '', line] of stack.matchAll(FRAME)) {
    const file = name.startsWith('file:') ? pathOfUrl(name) : name
    if (file === module || !(isOwnCode(file) || /[\\/]node_modules[\\/]/.test(file)))
      return `${withoutTraps(() => relative(dirname(module), file))}:${line}`
  }
  return undefined
}
