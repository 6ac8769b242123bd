/** The data of the page of a campaign: its locks, the worst first, and one sentence on all of them. */

import type { AnyAlgorithm } from '#algorithms'
import { countOf } from '#checkers'
import { isDefectFound } from '../../explain/answer/answer.ts'
import { isAccepted } from '../../commands/fuzz/fuzz-outcome.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import type { CampaignPage } from './campaign-page.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import { wordsFor } from '../../engine/workloads/index.ts'
import type { Picture } from '../../explain/story/picture/picture.ts'
import type { FuzzReportInput } from '../text/fuzz-report-input.ts'
import { lockSection, untestedSection, withSign } from './lock-section.ts'

/** The campaign of one lock, with the picture of its first counterexample. */
interface PicturedCampaign {
  readonly input: FuzzReportInput
  readonly picture: Picture | undefined
}

/** A campaign of one or several locks. */
export interface CampaignPageInput {
  readonly campaigns: readonly PicturedCampaign[]
  /** Locks whose campaign never began. */
  readonly unreached: readonly AnyAlgorithm[]
  /** Locks without the tokens that the store was to check. */
  readonly skipped: readonly AnyAlgorithm[]
  /** Whether no lock was named. Those that are wrong on purpose do not count then. */
  readonly everyLock: boolean
  readonly again: string | undefined
}

/** How a lock did, from the worst to the best. */
const STANDINGS = {
  defect: 'with a defect',
  failed: 'whose own code failed',
  violated: 'with a violation but no defect found',
  inconclusive: 'inconclusive',
  untested: 'untested',
  aside: 'with only undocumented guarantees violated',
  accepted: 'with only accepted limitations',
  held: 'without a violation (evidence, not proof)',
  canary: 'wrong on purpose',
} as const

type Standing = keyof typeof STANDINGS

const standingOf = (result: AnsweredCampaign, everyLock: boolean): Standing => {
  if (everyLock && result.algorithm.canary === true) return 'canary'
  if (result.answer.findings.some((one) => isDefectFound(one) && !isAccepted(result, one)))
    return 'defect'
  const { exitCode, undocumented } = result.answer
  if (exitCode === EXIT.broken) return 'violated'
  if (exitCode === EXIT.input || exitCode === EXIT.bug) return 'failed'
  if (exitCode === EXIT.inconclusive || result.stopped === 'interrupted') return 'inconclusive'
  if (result.answer.findings.some((one) => isAccepted(result, one))) return 'accepted'
  return undocumented.length > 0 ? 'aside' : 'held'
}

/** The page of a campaign. */
export const campaignPageOf = (input: CampaignPageInput): CampaignPage => {
  const { campaigns, unreached, skipped, everyLock, again } = input
  const untested = (locks: readonly AnyAlgorithm[], why: string) =>
    locks.map(({ name }) => ({ standing: 'untested', section: untestedSection(name, why) }))
  const all = [
    ...campaigns.map(({ input: one, picture }) => ({
      standing: standingOf(one.result, everyLock),
      section: lockSection(one, picture),
    })),
    ...untested(unreached, 'the campaign was interrupted'),
    ...untested(skipped, 'it gives no fencing tokens'),
  ]
  const groups = Object.entries(STANDINGS)
    .map(([name, words]) => ({ words, own: all.filter(({ standing }) => standing === name) }))
    .filter(({ own }) => own.length > 0)
  const locks = groups.flatMap(({ own }) => own.map(({ section }) => section))
  const counts = groups.map(({ words, own }) => `${own.length} ${words}`).join(', ')
  const { sign, isHarm } = locks[0]?.headline ?? withSign('unsure', '')
  const nouns = campaigns.map((one) => wordsFor(one.input.result.algorithm).noun)
  const noun = nouns.every((one) => one === 'lock') ? 'lock' : 'module'
  const summary = { sign, isHarm, text: `${countOf(locks.length, noun)}: ${counts}` }
  return { summary: locks.length === 1 ? undefined : summary, locks, again }
}
