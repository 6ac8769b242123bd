/** The brief report of `fuzz` shrinks few counterexamples, and `--json` all of them. Both must give the same answer. */

import { describe, expect, it } from 'vitest'
import { isRealCode } from '#algorithms'
import { fuzzEach } from '../../runs/commands/fuzz/fuzz-campaign.ts'
import { campaignAnswer } from '../../runs/commands/fuzz/fuzz-outcome.ts'
import type { FuzzResult } from '../../runs/commands/fuzz/fuzz-request.ts'
import { answerIn, lockNamed } from './answer-of.ts'
import type { Truth } from './known/truth.ts'

const RUNS = 200
const RUNS_OF_REAL_CODE = 40

const findingsOf = (result: FuzzResult) => ({
  exitCode: campaignAnswer(result).exitCode,
  found: result.found
    .filter(({ repair, decides }) => decides || repair !== undefined)
    .map(({ guarantee, ending, repair, decides }) => [
      guarantee,
      ending?.way,
      repair?.brief,
      decides,
    ]),
  screen: answerIn(result).screen,
})

/** The tests, for these locks. */
export const describeBriefAnswers = (
  locks: readonly Pick<Truth, 'lock' | 'parameters'>[],
): void => {
  describe('the brief report', () => {
    it.each(locks)(
      'has the findings, repairs and exit code of the whole result for $lock',
      async ({ lock, parameters }) => {
        const algorithm = await lockNamed(lock)
        const runs = isRealCode(algorithm) ? RUNS_OF_REAL_CODE : RUNS
        const request = { runs, seed: 0, effort: 0, ...(parameters && { parameters }) }
        const brief = await fuzzEach([algorithm], request, { isBrief: true })
        const whole = await fuzzEach([algorithm], request)
        expect(brief.map(findingsOf)).toEqual(whole.map(findingsOf))
      },
    )
  })
}
