/** What an export of an operation has thrown, in one line that is the same with every version of Node. */

import type { AssertionError } from 'node:assert'
import { existsSync } from 'node:fs'
import { inspect, stripVTControlCharacters } from 'node:util'
import { readCode } from '../../../files/read-text.ts'
import { nodesIn, parseFile } from '../../../files/syntax-tree.ts'
import type { CodePlace } from '../../node/source-line.ts'
import { theRealm } from '../backends/index.ts'

const MESSAGE_MAX = 300
const VALUE_MAX = 120

const cut = (whole: string, max: number): string => {
  const text = theRealm().modules.secrets.mask(whole)
  return text.length > max ? `${text.slice(0, max - 1)}…` : text
}

const valueText = (value: unknown): string =>
  cut(inspect(value, { breakLength: Infinity, compact: true, depth: 4 }), VALUE_MAX)

/** The call of `assert` or `ok` in a line. Node looks for it by its column, which is another one in compiled code. */
const assertionAt = ({ file, line }: CodePlace): string | undefined => {
  if (!existsSync(file)) return undefined
  const code = readCode(file)
  return nodesIn(parseFile(file))
    .filter((node) => node.type === 'CallExpression' && node.callee.loc?.end.line === line)
    .map(({ start, end }) => code.slice(start ?? 0, end ?? 0))
    .filter((call) => /^(?:[\w.]*\bok|assert|strict)\(/.test(call))
    .join(' or ')
}

/** Newer versions of Node add the difference to the message of the user. */
const DIFFERENCE = /\n+(?:\+ actual - expected|.* !== .*\n)[^]*/

const assertionText = (error: AssertionError, place: CodePlace | undefined): string => {
  const { generatedMessage, operator, actual, expected } = error
  const message = stripVTControlCharacters(String(error.message))
  if (!generatedMessage) return message.replace(DIFFERENCE, '')
  const call = operator === '==' && expected === true && place && assertionAt(place)
  if (call) return `${call} got ${valueText(actual)}`
  if (!/equal|=|match/i.test(operator)) return message
  const wanted = /not|!/i.test(operator) ? 'anything but ' : ''
  return `expected ${wanted}${valueText(expected)}, got ${valueText(actual)}`
}

/** An object such as `{ status: 404 }` would be "[object Object]". */
const otherText = (error: unknown): unknown =>
  Object.prototype.toString.call(error) === '[object Object]' ? valueText(error) : error

/** `place` is where the error was made. */
export const thrownText = (error: unknown, place: CodePlace | undefined): string => {
  const { code, message } = (error ?? {}) as Partial<AssertionError>
  const text =
    code === 'ERR_ASSERTION'
      ? assertionText(error as AssertionError, place)
      : message || otherText(error)
  return cut(stripVTControlCharacters(String(text)).replaceAll(/\s+/g, ' ').trim(), MESSAGE_MAX)
}
