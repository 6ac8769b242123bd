/** Turns an error from loading a module into one message that names the file. */

import { stripVTControlCharacters } from 'node:util'
import { isOwnCode } from '../../files/version.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { ownImportIn } from './failed-imports.ts'
import type { FailedImport } from './failed-imports.ts'
import { importsIn } from './imports-in.ts'
import { isPackageFile, packageNameOf } from './package-file.ts'
import { findImport, isPath } from './resolve-import.ts'
import { configsFor } from './project-config.ts'
import { relativeReference } from '../../files/module-path.ts'

const oneLine = (text: string): string => stripVTControlCharacters(text).replace(/\s+/g, ' ').trim()

/** `file:3:22` in a message of the parser, which counts columns from 0. The column may be missing. */
const PARSE = /ParseError:\s*(.*?)\s+(\S+?):(\d+)(?::(\d+))?\s*$/s
const NOT_FOUND =
  /Cannot find (?:module|package) '([^']+)'(?:.*?(?:Require stack:\s*- |imported from )(\S+))?/s

/** `at f (/app/lock.ts:12:5)`, with or without the function. */
const FRAME = /^ +at (?:.*? \()?(?:file:\/\/)?((?:\/|[a-z]:[\\/]).*):(\d+):\d+\)?$/gim

interface Place {
  readonly file: string
  readonly line?: number | string | undefined
}

const placeOfImport = ({ id, from }: FailedImport): Place => ({
  file: from,
  line: importsIn(from).find((each) => each.id === id)?.line,
})

/** The innermost line of the user's code that was running. */
const placeOf = (module: string, stack: string, failed: FailedImport | undefined): Place => {
  const imported = failed && findImport(failed.id, failed.from, true)
  const isOwnSource =
    imported !== undefined && !isPackageFile(imported) && !imported.endsWith('.node')
  if (failed !== undefined && !isOwnSource) return placeOfImport(failed)
  const frames = [...stack.matchAll(FRAME)].map(([, file = '', line]) => ({ file, line }))
  const isOfUser = ({ file }: Place): boolean =>
    file === module || !(isPackageFile(file) || isOwnCode(file))
  // Frames outside of the file that was being loaded may be those of a test that calls locksim.
  const outermost = frames.findLastIndex(({ file }) => file === (imported ?? module))
  return frames.slice(0, outermost + 1).find(isOfUser) ?? { file: imported ?? module }
}

/** The message of any value that a module can throw. */
export const thrownText = (error: unknown): string =>
  String((error as Partial<Error> | null | undefined)?.message ?? error)

/** Whether a file was not found or not compiled, as opposed to code that has run. */
export const isAboutSource = (error: unknown): boolean =>
  [PARSE, NOT_FOUND].some((pattern) => pattern.test(thrownText(error)))

/** For an import that looks like an alias: where locksim has looked for it. */
export const aliasNote = (id: string, from: string): string | undefined => {
  if (isPath(id) || isPackageFile(from)) return undefined
  const configs = configsFor(from)
  const isMapped = configs.some(({ settings: { paths = {} } }) =>
    Object.keys(paths).some((key) => key !== '*' && id.startsWith(key.replace(/\*.*/, ''))),
  )
  if (!isMapped && !/^(?:[~$]|@\/)/.test(id)) return undefined
  return configs.length === 0
    ? 'there is no tsconfig.json or jsconfig.json with its `paths`'
    : `aliases were read from ${configs.map(({ path }) => relativeReference(path)).join(', ')}`
}

const remedyFor = (id: string, from: string): string => {
  if (/\.prisma\/|generated.*prisma|prisma.*generated|generated\/client/.test(id))
    return '; `npx prisma generate` may be missing'
  const alias = aliasNote(id, from)
  if (alias !== undefined) return `; ${alias}`
  return /^(?:[./~#]|@\/|[a-z]:|locksim\b)/i.test(id)
    ? ''
    : `; \`npm install ${packageNameOf(id)}\` may be missing`
}

/** What is known about a failure in a simulated process. */
interface Circumstances {
  readonly imports?: readonly FailedImport[]
  readonly printed?: readonly string[]
  readonly exitStack?: string | undefined
  /** The advice to replace an import, and the advice on the environment variables that a text names. */
  readonly mock?: string
  readonly envAdviceFor?: ((text: string) => string) | undefined
}

/** The error for the user: `path` is as the user wrote it, `file` is the absolute path. */
export const moduleError = (
  path: string,
  file: string,
  error: unknown,
  { imports = [], printed = [], exitStack = '', mock = '', envAdviceFor }: Circumstances = {},
): InputError => {
  if (error instanceof InputError) return error
  const shown = ({ file: other, line }: Place): string =>
    `${other === file ? path : other}${line === undefined ? '' : `, line ${line}`}`
  const failed = ownImportIn(imports)
  const output = oneLine(printed.join(' '))
  const adviceFor = (text: string): string => (envAdviceFor?.(`${text} ${output}`) ?? '') + mock
  // Thrown by `process.exit` in a simulated process, to stop its code.
  if (typeof error === 'symbol') {
    const after = output === '' ? '' : `, after printing: ${output}`
    return new InputError(
      `${shown(placeOf(file, exitStack, failed))}: it ended its process while it was loaded (process.exit)${after}${adviceFor('')}`,
    )
  }
  const message = thrownText(error)
  const through = (where: string): string =>
    failed !== undefined && isPackageFile(where)
      ? ` (imported by ${shown(placeOfImport(failed))})`
      : ''
  const parsed = PARSE.exec(message)
  if (parsed !== null) {
    const [, text = '', where = '', line, column] = parsed
    const inLine = column === undefined ? '' : `, column ${Number(column) + 1}`
    // The decorator of a parameter has lost its place when the transformer refuses it.
    const place = line === '0' ? shown({ file: where }) : shown({ file: where, line }) + inLine
    const jsx = /\.[jt]sx$/.test(where) ? '; JSX is not supported' : ''
    return new InputError(
      `${place}: ${oneLine(text).replace(/\.$/, '')}${jsx}${through(where)}${mock}`,
    )
  }
  const unfound = NOT_FOUND.exec(message)
  if (unfound !== null) {
    const [, name = '', from = file] = unfound
    const place = imports[0] === undefined ? { file: from } : placeOfImport(imports[0])
    return new InputError(
      `${shown(place)}: cannot find "${name}", which it imports${through(place.file)}${remedyFor(name, place.file)}${mock}`,
    )
  }
  const stack = String((error as Partial<Error> | null | undefined)?.stack)
  const text = `${shown(placeOf(file, stack, failed))}: error while loading: ${oneLine(message)}`
  return new InputError(text + adviceFor(message), { code: 'bad-setup' })
}
