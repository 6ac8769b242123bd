/** A process of a module that exports `job` and `invariant`. Values cross between processes as JSON. */

import { stripVTControlCharacters } from 'node:util'
import type { CallExport, OperationParts } from '#algorithms'
import { callProgram, programFor } from '../running-module.ts'
import type { ProgramSource } from '../running-module.ts'

const MESSAGE_MAX = 300

/** All lines, because the first one of a failed assertion does not have the values. */
const wholeMessageOf = (error: unknown): string => {
  const message = (error as Error | null | undefined)?.message || String(error)
  const text = stripVTControlCharacters(String(message)).replaceAll(/\s+/g, ' ').trim()
  return text.length > MESSAGE_MAX ? `${text.slice(0, MESSAGE_MAX - 1)}…` : text
}

/** A value that contains itself, such as an entity or a client, counts as none. */
const jsonOf = (value: unknown): string => {
  try {
    return JSON.stringify(value, (_key, one) => (typeof one === 'bigint' ? String(one) : one)) ?? ''
  } catch {
    return ''
  }
}

export const operationClient = (source: ProgramSource): Pick<OperationParts, 'load'> => ({
  *load(this: { readonly sharesProcess?: boolean }, me) {
    const program = yield* programFor(this, me, { ...source, statesRequests: true })
    const call: CallExport = function* (name, ...given) {
      const json = JSON.stringify(given)
      const { ok, value } = yield* callProgram(
        me,
        program,
        (exports) => exports[name]?.(...(source.realm.inside.parse(json) as unknown[])),
        jsonOf,
      )
      return { hasReturned: ok, text: ok ? (value as string) : wholeMessageOf(value) }
    }
    return call
  },
})
