/** A request of the release gets an error, and its client does not come back. */

import { expect, it } from 'vitest'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { diffOn } from '../support/helpers/compared-versions.ts'
import { lockNamed, referenceIn } from './answer-of.ts'

const endingsOf = async (name: string) => {
  const runner = new Runner(await lockNamed(`clean-up.sim.mjs#${name}`))
  const { defects, limits } = examine(runner, { faults: ['refuse'], effort: 0 })
  return [...defects, ...limits].map(({ ending }) => ending)
}

it.each(['reuses', 'reusesAfterFailure'])(
  '%s keeps the lock after a cancelled unlock, which is a known limitation',
  async (name) => {
    expect(await endingsOf(name)).toEqual(['cancelled'])
  },
)

it('a lock that destroys its connection after a failed unlock does not have it', async () => {
  expect(await endingsOf('destroys')).toEqual([])
})

it('a lock that stays because another statement is cancelled has a defect', async () => {
  expect(await endingsOf('countsFirst')).toEqual(['not-released'])
})

const diffTo = (before: string, after: string) =>
  diffOn(
    [before, after].map((name) => referenceIn(`clean-up.sim.mjs#${name}`)),
    '--runs 10 --faults refuse',
  )

it('diff fails if only the new version has the limitation', async () => {
  const { code, text } = await diffTo('destroys', 'reuses')
  expect([code, text]).toEqual([1, expect.stringContaining('an unlock is cancelled')])
})

it('diff passes if the limitation is what remains of a repaired defect', async () => {
  expect((await diffTo('countsFirst', 'reuses')).code).toBe(0)
})
