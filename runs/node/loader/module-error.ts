/** Turns an error from loading a module into one message that names the file. */

import { isNativeError } from 'node:util/types'
import { InputError } from '../../plan/errors.ts'
import type { Loading } from '../builtins/loading.ts'
import { packageNameOf } from './package-file.ts'

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim()

/** `file:3:22` in a message of the parser, which counts columns from 0. The column may be missing. */
const PARSE = /ParseError:\s*(.*?)\s+(\S+?):(\d+)(?::(\d+))?\s*$/s
const NOT_FOUND =
  /Cannot find (?:module|package) '([^']+)'(?:.*?(?:Require stack:\s*- |imported from )(\S+))?/s

/** The line of the module that threw, from the stack. */
const placeIn = (file: string, stack: string | undefined): string => {
  const position = stack?.indexOf(`${file}:`) ?? -1
  const [, line] = /^:(\d+)/.exec(stack?.slice(position + file.length) ?? '') ?? []
  return position < 0 || line === undefined ? '' : `, line ${line}`
}

/** Environment variables that packages read, but do not need. */
const OPTIONAL =
  /^(?:CI|COLORTERM|DEBUG|FORCE_COLOR|HOME|LANG|NO_COLOR|PATH|TERM|TZ|(?:DOTENV|LC|NODE)_\w+)$/

/** The advice if environment variables may be missing: those that the text names, or else all. */
const adviceFor = (text: string, missing: readonly string[]): string => {
  const named = missing.filter((name) => text.includes(name))
  const names = named.length > 0 ? named : missing.filter((name) => !OPTIONAL.test(name))
  const [first = ''] = names
  const value = /UR[IL]/.test(first) ? 'redis://redis' : '…'
  return first === ''
    ? ''
    : `; a simulated process lacks these environment variables: ${names.join(', ')}. If the module needs them, set them in a file that it imports first, e.g. \`import './env.js'\` with \`process.env.${first} = '${value}'\``
}

/**
 * The error for the user: `path` is as the user wrote it, `file` is the absolute path.
 *
 * @param loading what the module did before, if known
 */
export const moduleError = (
  path: string,
  file: string,
  error: unknown,
  { printed, missing }: Loading = { printed: [], missing: new Set() },
): InputError => {
  if (error instanceof InputError) return error
  // Thrown by `process.exit` in a simulated process, to stop its code.
  if (typeof error === 'symbol') {
    const output = printed.length === 0 ? '' : `, after printing: ${oneLine(printed.join(' '))}`
    const text = `${path}: it ended its process while it was loaded (process.exit)${output}`
    return new InputError(text + adviceFor(text, [...missing]))
  }
  // A module can throw any value.
  const { message, stack } = isNativeError(error)
    ? error
    : { message: String(error), stack: undefined }
  const parsed = PARSE.exec(message)
  if (parsed !== null) {
    const [, text = '', where = '', line, column] = parsed
    const place = [
      where === file ? path : where,
      `line ${line}`,
      ...(column === undefined ? [] : [`column ${Number(column) + 1}`]),
    ]
    return new InputError(`${place.join(', ')}: ${oneLine(text).replace(/\.$/, '')}`)
  }
  const unfound = NOT_FOUND.exec(message)
  if (unfound !== null) {
    const [, name = '', from] = unfound
    const importer = from === undefined || from === file ? path : from
    const remedy = /^(?:[./]|[a-z]:|locksim\b)/i.test(name)
      ? ''
      : `; \`npm install ${packageNameOf(name)}\` may be missing`
    return new InputError(`${importer}: cannot find "${name}", which it imports${remedy}`)
  }
  const text = `${path}${placeIn(file, stack)}: error while loading: ${oneLine(message)}`
  return new InputError(text + adviceFor(text, [...missing]), { code: 'bad-setup' })
}
