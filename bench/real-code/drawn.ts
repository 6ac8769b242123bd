/** The npm packages in `test/packages` as locks, and the plans to measure them with. */

import { join } from 'node:path'
import type { AnyLock } from '#algorithms'
import { faultClasses } from '../../runs/plans/random/classes/index.ts'
import { drawPlan } from '../../runs/plans/random/draw.ts'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'
import type { Plan } from '../../runs/engine/plan/plan.ts'
import '../../runs/user-code/load/node-host.ts'
import { loadRealLock } from '../../runs/real-code/adapter/load-real-lock.ts'

/** The folder of the modules, from the top of the project. */
export const MODULES = 'test/packages'

/** The folders in it that have locks, as the beginning of their names. */
export const LOCK_FOLDERS = ['', 'postgres/']

/** The lock in the module with this name, e.g. `redlock-5` or `postgres/knex`. */
export const packageNamed = (name: string): AnyLock => {
  const path = `${MODULES}/${name}.sim.ts`
  return loadRealLock(path, join(PACKAGE_FOLDER, path)).lock
}

/** Plans for a lock, in turn from each fault class. */
export function* drawnPlans(lock: AnyLock, count: number): Generator<Plan, void, void> {
  for (let seed = 0, drawn = 0; drawn < count; seed++) {
    for (const { name } of faultClasses) {
      const plan = drawPlan(lock, seed, { under: name })
      if ('skip' in plan || drawn++ >= count) continue
      yield plan
    }
  }
}
