/** Prepares the result of a campaign for its reports, which run nothing themselves. */

import { isRealCode } from '#algorithms'
import { sourceOf } from '../../runs/commands/fuzz/campaign-options.ts'
import type { AnsweredCampaign } from '../../runs/commands/fuzz/fuzz-outcome.ts'
import type { FuzzRequest } from '../../runs/commands/fuzz/fuzz-request.ts'
import { planOfRun } from '../../runs/commands/fuzz/campaign.ts'
import { referenceOf } from '../../runs/engine/plan/loaded.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import type { FuzzReportInput } from '../../runs/output/text/fuzz-text.ts'
import { runForStory } from '../../runs/explain/story/rerun.ts'
import type { Story } from '../../runs/explain/story/story.ts'
import { fuzzOptions } from '../options/ask-fuzz.ts'
import { DOCS } from '../terminal/docs.ts'
import { searchSimilar } from './search-similar.ts'

/** The input for the report: the result, the stories of its counterexamples, and the plans of failed runs. */
export const prepareReport = (
  result: AnsweredCampaign,
  request: FuzzRequest,
  story?: Story,
): FuzzReportInput => {
  const { algorithm, mishaps, neverReleased, processEnded } = result
  const told = result.answer.findings.slice(0, 1)
  const planOf = (failed: { readonly run: number } | undefined) =>
    failed === undefined ? undefined : planOfRun(algorithm, sourceOf(request), failed.run - 1)
  return {
    result,
    reference: referenceOf(algorithm),
    options: fuzzOptions(request),
    stories: new Map(
      told.map((one) => [one, story ?? runForStory(parsePlan(one.counterexample.plan), algorithm)]),
    ),
    docs: DOCS,
    failedPlan: planOf(mishaps[0]),
    stuckPlan: planOf(neverReleased.first),
    endedPlan: planOf(processEnded.first),
  }
}

/** The story for that report from the thread that has loaded real code, so that this one need not. */
export const storyFromThread = async ({
  algorithm,
  answer,
}: AnsweredCampaign): Promise<Story | undefined> => {
  const [first] = answer.findings
  if (first === undefined || !isRealCode(algorithm)) return undefined
  const ended = await searchSimilar(algorithm, 'story', parsePlan(first.counterexample.plan))
  return 'answer' in ended ? ended.answer : undefined
}
