/** `new --real` or `--job` in the process of the test, which loads each client library only once. */

import { readFileSync } from 'node:fs'
import type { AnyLock } from '#algorithms'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { createRealLock } from '../../../runs/real-code/new/create-real.ts'
import type { RealLockRequest } from '../../../runs/real-code/new/create-real.ts'
import { searchModule } from '../../../runs/real-code/new/module-task.ts'

/** What the command reports, the text of its module, and a function that loads it. */
export const newModule = async (
  request: Pick<RealLockRequest, 'what'> & Partial<RealLockRequest>,
) => {
  const made = await createRealLock({ javascript: false, ...request }, async (target) =>
    searchModule(target),
  )
  const load = async () => (await loadAlgorithms([made.file]))[0] as AnyLock
  return { ...made, text: readFileSync(made.file, 'utf8'), load }
}

export type NewModule = Awaited<ReturnType<typeof newModule>>
