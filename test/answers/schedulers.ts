/** `fuzz` on schedulers whose right answer is known: the defect, whether it needs a fault, and the repair. */

import { describe, expect, it } from 'vitest'
import { isMiss } from '../../runs/endings/endings.ts'
import { runCampaign } from '../../runs/explore/campaign.ts'
import { adviceText } from '../../runs/report/text/answer-text.ts'
import { lockNamed } from './answer-of.ts'
import type { AnswerOf } from './answer-of.ts'
import { SCHEDULER_TRUTH } from './scheduler-truth.ts'
import { onePer } from '../runner/size.ts'

const RUNS = 1_000
const RUNS_OF_REAL_CODE = 200

const cases = SCHEDULER_TRUTH.map((truth) => ({
  ...truth,
  title: [truth.lock, ...Object.entries(truth.parameters ?? {}).map((one) => one.join('='))].join(
    ' ',
  ),
}))

/** Each answer, with and without a fault, for a model and for real code on each backend. */
const kindOf = ({ lock, defect, needsNoFault, fix }: (typeof cases)[number]): string =>
  [/^.*\.sim\./.exec(lock)?.[0], defect, needsNoFault, fix?.source].join()

/** The tests, for whole campaigns or for their saved runs. */
export const describeSchedulers = (
  answerOf: AnswerOf,
  { calmRuns }: { readonly calmRuns: number },
): void => {
  describe.each(onePer(cases, kindOf))(
    'the scheduler $title',
    ({ lock: name, parameters = {}, ...truth }) => {
      it(`${truth.needsNoFault ? 'violates' : 'holds'} once without any fault`, async () => {
        const lock = await lockNamed(name)
        const { guarantees } = runCampaign(
          lock,
          { under: 'none', parameters },
          { from: 0, to: calmRuns },
        )
        const { held = 0, violated = 0 } = guarantees.once?.counts ?? {}
        expect(violated > 0).toBe(truth.needsNoFault === true)
        expect(held).toBeGreaterThan(0)
        // Several misses in a row are a wait.
        const waits = truth.defect === 'misses-run' ? undefined : guarantees['deadlock-freedom']
        expect(waits?.counts.violated).toBeUndefined()
      })

      it(`gets the answer: ${truth.defect ?? 'no defect'}`, async () => {
        const lock = await lockNamed(name)
        const { defects } = answerOf(lock, {
          parameters,
          runs: lock.isRealCode === true ? RUNS_OF_REAL_CODE : RUNS,
        })
        // ShedLock and Laravel also release locks that are not theirs, which `truth.ts` is about.
        const own = defects.filter(
          ({ guarantee }) => guarantee !== 'ownership' || name.includes('.mjs'),
        )
        const found = own.map(({ ending, repair }) => ({
          defect: isMiss(ending.name) ? 'misses-run' : ending.name,
          fix: adviceText(repair, ''),
        }))
        const { defect, fix = /./ } = truth
        const expected = { defect, fix: expect.stringMatching(fix) }
        expect(found).toEqual(defect ? [expected] : [])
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
      expect(fixes).toEqual([expect.stringMatching(/: keep the lock after the work/)])
      expect(fixes[0]).not.toContain('releasedBy')
    })
  })
}
