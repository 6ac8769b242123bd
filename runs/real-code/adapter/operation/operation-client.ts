/** A process of a module that exports `job` and `invariant`. Values cross between processes as JSON. */

import { dirname } from 'node:path'
import type { CallExport, ExportResult, OperationParts } from '#algorithms'
import { placeOfError, shownPath } from '../../node/source-line.ts'
import { callProgram, programFor } from '../running-module.ts'
import type { ProgramSource } from '../running-module.ts'
import { thrownText } from './thrown-text.ts'

const resultOfError = (error: unknown, { file, realm }: ProgramSource): ExportResult => {
  const place = placeOfError(error, (one) => realm.modules.isLoaded(one))
  const source = place && { source: `${shownPath(dirname(file), place.file)}:${place.line}` }
  return { hasReturned: false, text: thrownText(error, place), ...source }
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
        (exports) => {
          if (name === 'invariant') source.realm.keepFrames()
          return exports[name]?.(...(source.realm.inside.parse(json) as unknown[]))
        },
        jsonOf,
        (error) => resultOfError(error, source),
      )
      return ok ? { hasReturned: true, text: value as string } : (value as ExportResult)
    }
    return call
  },
})
