/** Finds functions such as `getEnv()`, which check the environment only when they are first called. */

import { importsIn } from '../../../user-code/modules/imports-in.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { findImport } from '../../../user-code/modules/resolve-import.ts'
import { stringLiteral } from '../text.ts'
import { usesIn } from './variable-uses.ts'

const READER = /^(?:(?:get|load|read|parse|validate)\w*|server)?(?:env|environment|config)$/i

const hasChecks = (file: string): boolean =>
  !isPackageFile(file) && usesIn(file).some((use) => use.isRule === true || use.isRequired === true)

/** For each one that these files import, a statement that calls it if it takes no arguments. */
export const lateChecks = (
  files: readonly string[],
  specifierOf: (file: string) => string,
): ReadonlySet<string> =>
  new Set(
    files.flatMap((from) =>
      importsIn(from).flatMap(({ id, names = [] }) => {
        const readers = names.filter((name) => READER.test(name))
        const file = readers.length === 0 ? undefined : findImport(id, from, false)
        if (file === undefined || !hasChecks(file)) return []
        return readers.map(
          (name) =>
            `{ const read = require(${stringLiteral(specifierOf(file))}).${name}; if (typeof read === 'function' && read.length === 0) read() }`,
        )
      }),
    ),
  )
