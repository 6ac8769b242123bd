/** What the loader of modules asks about real code. */

import type { ImportInput, LockInputs } from '../user-code/load/lock-inputs.ts'
import { isPackageFile } from '../user-code/modules/package-file.ts'
import { isPath } from '../user-code/modules/resolve-import.ts'
import { theRealm } from './adapter/backends/index.ts'
import { withImports } from './node/loader/module-files.ts'

export { explainingBackends } from './adapter/backend-error.ts'
export { loadRealLock } from './adapter/load-real-lock.ts'
export { exportsOf, locksIn } from './adapter/module.ts'
export { secretsOf } from './node/secrets.ts'

export const inputsOfRealCode = (files: readonly string[]): LockInputs => {
  const { modules } = theRealm()
  // A migration is a program of its own.
  const paths = files.flatMap((file) => [file, ...modules.pathsOf(file)])
  const all = [...withImports(paths.map((path) => modules.files.at(path)))]
  const imports = all.flatMap(({ path, required, imported }) =>
    [required, imported].flatMap((targets) =>
      [...targets]
        .filter(([id, found]) => found === undefined || !isPath(id) || !isPackageFile(path))
        .map(([id]): ImportInput => [id, path, targets === imported]),
    ),
  )
  return { paths: all.map(({ path }) => path), imports }
}
