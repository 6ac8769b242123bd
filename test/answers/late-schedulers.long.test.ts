/** The moves that pause a client of a scheduler until the next due time. */

import { expect, it } from 'vitest'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { lockNamed } from './answer-of.ts'

const endingsOf = async (name: string) =>
  examine(new Runner(await lockNamed(name)), { faults: ['pause'], effort: 0 }).defects.map(
    ({ ending }) => ending,
  )

it.each(['anyOtherMinute', 'deletesLastKey', 'roundsUp', 'checksWindow'])(
  '%s runs twice although no grant has expired, which is a defect',
  async (name) => {
    expect(await endingsOf(`cron-late.sim.mjs#${name}`)).toContain('runs-twice')
  },
)

it.each([
  'cron-late.sim.mjs#laterMinute',
  'cron-late.sim.mjs#keepsLastKey',
  'cron-late.sim.mjs#claimsDueTime',
  'cron-pg.sim.mjs#lastMinute',
  'schedulers.mjs#keeps',
])('%s does not get that defect', async (name) => {
  expect(await endingsOf(name)).not.toContain('runs-twice')
})

it('a scheduler that polls is not accused because the name of its key changes', async () => {
  expect(await endingsOf('cron-late.sim.mjs#everyFifthTick')).toEqual([])
})
