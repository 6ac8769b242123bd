/** A process of a module that exports `job` and `invariant`. Values cross between processes as JSON. */

import { basename } from 'node:path'
import type { CallExport, ExportResult, OperationParts } from '#algorithms'
import { readCode } from '../../../files/read-text.ts'
import { withoutTraps } from '../../../user-code/traps/traps.ts'
import { placeOfError, placeText } from '../../node/source-line.ts'
import { callProgram, programFor } from '../running-module.ts'
import type { ProgramSource } from '../running-module.ts'
import { thrownText } from './thrown-text.ts'

const resultOfError = (error: unknown, { file, realm }: ProgramSource): ExportResult => {
  const place = placeOfError(error, (one) => realm.modules.isLoaded(one))
  const source = place && { source: placeText(file, place) }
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

const DEFINES_INVARIANT = /^(?!\s*(?:\/[/*]|\*)).*\binvariant\b\s*[=(:,}]/

/** In a module with several operations, the first one after the name of its export. */
const lineOfInvariant = ({ file, exportName }: ProgramSource): string | undefined => {
  const lines = readCode(file).split('\n')
  const from = lines.findIndex((line) => line.includes(`const ${exportName} `))
  const all = lines.flatMap((line, index) => (DEFINES_INVARIANT.test(line) ? index : []))
  const index = all.length === 1 ? all[0] : all.find((one) => from >= 0 && one >= from)
  return index === undefined ? undefined : `${basename(file)}:${index + 1}`
}

export const operationClient = (
  source: ProgramSource,
): Pick<OperationParts, 'load' | 'lineOfInvariant'> => ({
  lineOfInvariant: () => withoutTraps(() => lineOfInvariant(source)),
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
