/** A task for a guarded thread: the search for a module calls unknown functions of the user, which may never return. */

import { theRealm } from '../adapter/backends/index.ts'
import { armLastingTraps } from '../../user-code/traps/traps.ts'
import type { Target } from './draft/draft.ts'
import { writeJobModule } from './job/write-job-module.ts'
import { writeModule } from './search/write-module.ts'
import type { WrittenModule } from './search/write-module.ts'

/** Begins again whenever a further package was refused, which then becomes a stub unless the code needs it. */
export const searchModule = (target: Target): WrittenModule => {
  const { refusals } = theRealm()
  refusals.imports.clear()
  try {
    for (;;) {
      const known = refusals.imports.size
      const written = target.isJob ? writeJobModule(target) : writeModule(target)
      if (refusals.imports.size > known) continue
      // No line of the module is to blame for a package.
      const isOfPackage = refusals.last !== undefined && written.problem?.includes(refusals.last)
      return isOfPackage && !target.isJob ? { ...written, toChange: [] } : written
    }
  } finally {
    refusals.imports.clear()
  }
}

export const writeModuleTask = async (target: Target): Promise<WrittenModule> => {
  await armLastingTraps()
  return searchModule(target)
}
