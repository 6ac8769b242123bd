/** Finds the line of the user's code that sends a request, for the story of a run. */

import { dirname, relative, sep } from 'node:path'
import { isOwnCode } from '../../files/version.ts'
import { isPackageFile, packageWith } from '../../user-code/modules/package-file.ts'
import { wrapperLinesOf } from './wrapper-lines.ts'
import { fileOf, framesNow } from '../../user-code/modules/lock-lines.ts'
import type { Frames } from '../../user-code/modules/lock-lines.ts'

/** A line of the user's code on the current stack. */
export interface SourceLine {
  /** E.g. `my-lock.ts:12`. */
  readonly text: string
  /** Whether that line called a library, which continues on its own. */
  readonly calls: boolean
}

export interface CodePlace {
  readonly file: string
  readonly line: number
}

const shownPath = (root: string, file: string): string => relative(root, file).replaceAll(sep, '/')

/** A place as a trace names it, relative to the folder of the module: `my-lock.ts:12`. */
export const placeText = (module: string, { file, line }: CodePlace): string =>
  `${shownPath(dirname(module), file)}:${line}`

const cached = <Value>(valueOf: (file: string) => Value) => {
  const values = new Map<string, Value>()
  return (file: string): Value => {
    const value = values.get(file) ?? valueOf(file)
    values.set(file, value)
    return value
  }
}

/** Each frame takes time, and the user's line is nearly always among the innermost. */
const FRAME_LIMITS = [16, Infinity]

/**
 * Returns a function that finds the innermost line of the user's code. It returns undefined if a client library acts on its own.
 * For a function that only passes a request on, it finds the caller. But a line of the application that names
 * the command says more than the module that calls it.
 *
 * @param outermost the function of locksim that calls the code. Its callers may be the user's program, too, such as a test
 */
export const followCode = (
  module: string,
  outermost: { readonly name: string },
): (() => SourceLine | undefined) => {
  const shown = cached((file) => shownPath(dirname(module), file))
  const wrapperLines = cached(wrapperLinesOf)
  return () => {
    let found: SourceLine | undefined
    for (const limit of FRAME_LIMITS) {
      let calls = false
      let isOutside = false
      let namesCommand = false
      for (const frame of framesNow(limit)) {
        const file = fileOf(frame)
        // The functions that await a wrapper follow all those that are running.
        if (file === undefined || (isOutside && !frame.isAsync())) continue
        if (isOwnCode(file)) {
          isOutside ||= frame.getFunctionName() === outermost.name
          if (isOutside && found === undefined) return undefined
        } else if (isPackageFile(file)) calls = true
        else if (namesCommand && file === module) return found
        else {
          const line = frame.getLineNumber() ?? 0
          found = { text: `${shown(file)}:${line}`, calls }
          const passed = wrapperLines(file).get(line)
          if (passed === undefined) return found
          namesCommand = passed === 'arguments' && file !== module
        }
      }
    }
    return found
  }
}

const framesOfErrors = new WeakMap<object, Frames>()

/** A format for stacks that prints no frames, and keeps them for `placeOfError`. */
export const withHiddenFrames = (error: Error, frames: Frames): string => {
  framesOfErrors.set(error, frames)
  return Error.prototype.toString.call(error)
}

/** The innermost line of the user's code when an error was made. To be called while its process runs. */
export const placeOfError = (
  error: unknown,
  isOfProgram: (file: string) => boolean,
): CodePlace | undefined => {
  // The engine formats a stack when it is first read.
  if ((error as Error | null | undefined)?.stack === undefined) return undefined
  for (const frame of framesOfErrors.get(error as Error) ?? []) {
    const file = fileOf(frame)
    if (file !== undefined && isOfProgram(file) && !isPackageFile(file))
      return { file, line: frame.getLineNumber() ?? 0 }
  }
  return undefined
}

/** The innermost line of a program on the current stack: of the user's own code, or else of a package. */
export const lineOfProgram = (isOfProgram: (file: string) => boolean): string | undefined => {
  const lines = framesNow().flatMap((frame) => {
    const file = fileOf(frame)
    return file !== undefined && isOfProgram(file) ? [{ file, line: frame.getLineNumber() }] : []
  })
  const found = lines.find(({ file }) => !isPackageFile(file)) ?? lines[0]
  return found && `${found.file}, line ${found.line}`
}

/** The lines of the user's code on the current stack, the innermost first; none if a package is the innermost. */
export const ownLinesNow = (isOfProgram: (file: string) => boolean): readonly CodePlace[] => {
  const places = framesNow().flatMap((frame) => {
    const file = fileOf(frame)
    return file !== undefined && isOfProgram(file) ? { file, line: frame.getLineNumber() ?? 0 } : []
  })
  const own = places.filter(({ file }) => !isPackageFile(file))
  return own[0] === places[0] ? own : []
}

/** The files of a program on the current stack, the innermost first. */
export const filesOnStack = (isOfProgram: (file: string) => boolean): readonly string[] =>
  framesNow().flatMap((frame) => {
    const file = fileOf(frame)
    return file !== undefined && isOfProgram(file) ? file : []
  })

/** The same for its packages. */
export const packagesOnStack = (isOfProgram: (file: string) => boolean): readonly string[] =>
  filesOnStack(isOfProgram).flatMap((file) => packageWith(file) ?? [])
