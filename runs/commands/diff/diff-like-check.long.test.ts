/** `diff` judges an edit as `check` does, and takes an earlier end of the process for no repair. */

import { expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { sourceOfLock } from '../../../test/examination/examined-locks.ts'
import { examineEdit } from '../../../test/support/helpers/examined-edit.ts'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import { loadAlgorithms } from '../../user-code/load/load-locks.ts'
import { compareHere, worseHere } from './diff-here.ts'
import { diffOutcome } from './diff-outcome.ts'

const WORKS = sourceOfLock('renewal-works')
const OPTIONS = { runs: 4, seed: 0, effort: 0 }

const onLoss = (code: string): string =>
  WORKS.replace(
    '.catch(() => {})',
    `.then((isOwn) => { if (!isOwn && timer.hasRef()) ${code} }, () => {})`,
  ).replace('clearInterval(timer)', 'clearInterval(timer.unref())')
const THROWS = onLoss("throw new Error('lost')")
const DECLARED = `${THROWS}export const locksim = { endsProcessOnLoss: true }`

const lockOf = async (source: string) =>
  (await loadAlgorithms([realModule({ 'my.sim.mjs': source })]))[0] as AnyAlgorithm
const [before] = (await loadAlgorithms(['./test/examination/locks/renewal-works.sim.mjs'])) as [
  AnyAlgorithm,
]

it.each([
  ['a shorter lease', WORKS.replaceAll('10_000', '7_000'), true],
  ['a process.exit after a loss', onLoss('process.exit(1)'), true],
  ['an error in its timer', THROWS, true],
  ['the same error, if the module declares it', DECLARED, false],
])('check and diff agree on %s', async (_edit, source, fails) => {
  const { differences } = await examineEdit(WORKS, source)
  const { exitCode } = diffOutcome(worseHere({ before, after: await lockOf(source) }, OPTIONS))
  expect([differences.length > 0, exitCode === EXIT.broken]).toEqual([fails, fails])
})

it('names no limitation as gone if the new version ends its process', async () => {
  const { groups } = compareHere({ before, after: await lockOf(DECLARED) }, OPTIONS)
  expect(groups.filter(({ failing }) => failing === 'before')).toEqual([])
})
