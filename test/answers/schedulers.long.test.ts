/** Whether the defect of a known scheduler needs a fault. */

import { describe, expect, it } from 'vitest'
import { runCampaign } from '../../runs/commands/fuzz/campaign.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { adviceText } from '../../runs/output/text/answer-text.ts'
import { randomRuns } from '../support/runner/search/random-runs.ts'
import { lockNamed } from './answer-of.ts'
import { titled } from './known/index.ts'
import { MISSES, SCHEDULERS } from './known/schedulers.ts'
import { answersOn } from './saved-answers.ts'

const calmRuns = randomRuns({ ci: 50, search: 200 })
const answerOf = answersOn('known-locks')

describe.each(titled(SCHEDULERS))(
  'the scheduler %s',
  (_title, { lock: name, parameters = {}, ...truth }) => {
    it(`${truth.needsNoFault ? 'violates' : 'holds'} once without any fault`, async () => {
      const lock = await lockNamed(name)
      const { guarantees } = runCampaign(
        new Runner(lock),
        { under: 'none', parameters },
        { from: 0, to: calmRuns },
      )
      const { held = 0, violated = 0 } = guarantees.once?.counts ?? {}
      expect(violated > 0).toBe(truth.needsNoFault === true)
      expect(held).toBeGreaterThan(0)
      // Several misses in a row are a wait.
      const waits = truth.defects === MISSES ? undefined : guarantees['deadlock-freedom']
      expect(waits?.counts.violated).toBeUndefined()
    })
  },
)

describe('an ordinary lock that is given due times', () => {
  it('is not told to use a setting with which its holder keeps it for ever', async () => {
    const lock = await lockNamed('redisson-lock')
    const { defects } = answerOf(lock, { due: { everyMs: 300_000 }, runs: 30 })
    const fixes = defects
      .filter(({ ending }) => ending.name === 'runs-twice')
      .map(({ repair }) => adviceText(repair, ''))
    expect(fixes).toEqual([expect.stringMatching(/^keep the lock after the work/)])
    expect(fixes[0]).not.toContain('releasedBy')
  })
})
