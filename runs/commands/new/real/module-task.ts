/** A task for a guarded thread: the search for a module calls unknown functions of the user, which may never return. */

import { armLastingTraps } from '../../../user-code/traps/traps.ts'
import type { Target } from './draft/draft.ts'
import { writeJobModule } from './job/write-job-module.ts'
import { writeModule } from './search/write-module.ts'
import type { WrittenModule } from './search/write-module.ts'

export const writeModuleTask = async (target: Target): Promise<WrittenModule> => {
  await armLastingTraps()
  return target.isJob ? writeJobModule(target) : writeModule(target)
}
