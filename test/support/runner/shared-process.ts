/** The long files share a process. What a command would set up at its first use is set up here, so that their order does not matter. */

import { afterAll, vi } from 'vitest'
import { algorithms } from '#algorithms'
import '../../../bin/terminal/docs.ts'
import { faultClasses } from '../../../runs/plans/random/classes/index.ts'
import '../../../runs/user-code/load/node-host.ts'
import { scenarios } from '../../../runs/plans/scenarios/index.ts'
import { lendPools } from '../../../runs/user-code/threads/pool.ts'
import { armLastingTraps } from '../../../runs/user-code/traps/traps.ts'
import { workloads } from '../../../runs/engine/workloads/index.ts'
import { lendThisThread } from './warm-thread.ts'

await armLastingTraps()
lendPools(lendThisThread)

const registered = () =>
  [algorithms, workloads, scenarios, faultClasses].map(({ length }) => length)

const before = registered()
const folder = process.cwd()
afterAll(() => {
  vi.restoreAllMocks()
  process.chdir(folder)
  if (registered().join() !== before.join())
    throw new Error(
      'This file has changed a registry for all later ones. Undo that, or name it *.isolated.test.ts.',
    )
})
