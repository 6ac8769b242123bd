/** The generators of ids in Prisma's runtime have state, which must not force a search to isolate its processes. */

import { join } from 'node:path'
import { expect, it } from 'vitest'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { runTrial } from '../../../runs/engine/runner/trial.ts'
import { loadRealLock } from '../../../runs/real-code/adapter/load-real-lock.ts'
import { noShortcutsInFile } from '../../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

it('a kept runtime generates the same ids as fresh ones', () => {
  const { lock } = loadRealLock('ids', join(import.meta.dirname, 'prisma-ids.sim.mjs'))
  expect(lock.realCode?.hooks.largePackages?.names).toEqual(['@prisma/client'])
  const runner = new Runner(lock, { keeping: 'audited' })
  expect(() => runTrial(runner, { clients: 2 }, {})).not.toThrow()
})
