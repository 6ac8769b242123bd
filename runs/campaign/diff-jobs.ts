/** The work of threads for `diff`: comparing runs, and explaining what only one version violates. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import type { CampaignOptions, RunRange } from '../explore/campaign.ts'
import { comparedPlans, compareRuns } from '../explore/diff/compare.ts'
import type { Comparison, Side } from '../explore/diff/compare.ts'
import { differenceOf } from '../explore/diff/difference.ts'
import type { VersionDifference } from '../explore/diff/difference.ts'
import { currentHost } from '../plan/host.ts'
import { beginRun } from '../run/heartbeat.ts'
import { withoutTraps } from '../sandbox/traps.ts'
import type { Counterexample } from '../shrink/counterexample.ts'
import { counterexampleOf } from '../shrink/explain.ts'
import type { Job } from './workers.ts'

/** A guarantee that only one version violates, with the smallest plan that shows it. */
export interface FoundDifference {
  /** The version that violates it. */
  readonly failing: Side
  readonly guarantee: GuaranteeName
  readonly counterexample: Counterexample
  readonly similar: VersionDifference['similar']
}

/** Some runs of both versions. */
export const compareJob: Job<CampaignOptions & RunRange, Comparison> = {
  module: import.meta.url,
  name: 'compareJob',
  work: (after, { from, to, skip, ...options }, [before = after]) =>
    compareRuns({ before, after }, options, { from, to, ...(skip === undefined ? {} : { skip }) }),
}

/** Suspects that violated the same guarantee. */
export interface SuspectGroup {
  readonly options: CampaignOptions
  readonly failing: Side
  readonly guarantee: GuaranteeName
  /** The numbers of their runs, the simplest first. */
  readonly runs: readonly number[]
  /** Time for all of them. */
  readonly timeMs: number | undefined
}

/** Share of the time for making a plan smaller. The rest is for checking the result. */
const SHRINKING_SHARE = 0.5

/** With so many of the likeliest suspects examined, the others hardly matter. */
const EXAMINED_MIN = 10

/** The result of examining suspects. */
interface Examined {
  readonly found: FoundDifference | undefined
  /** Whether the time was enough to tell a difference from coincidences. */
  readonly isDecided: boolean
}

const explain = (
  after: AnyAlgorithm,
  { options, failing, guarantee, runs, timeMs }: SuspectGroup,
  [before = after]: readonly AnyAlgorithm[],
): Examined => {
  const versions = { before, after }
  const nowMs = (): number => withoutTraps(() => performance.now())
  const endsAtMs = nowMs() + SHRINKING_SHARE * (timeMs ?? Infinity)
  const isOver = (): boolean => nowMs() > endsAtMs
  const planOf = comparedPlans(versions, options)
  const contrast = {
    guarantee,
    failing: versions[failing],
    other: failing === 'after' ? before : after,
  }
  return currentHost().guarded(() => {
    for (const [examined, number] of runs.entries()) {
      beginRun(number)
      const difference = differenceOf(contrast, planOf(number), isOver)
      if (difference === undefined) {
        if (isOver()) return { found: undefined, isDecided: examined >= EXAMINED_MIN }
        continue
      }
      const { similar, plan, minimal } = difference
      const counterexample = counterexampleOf({
        algorithm: contrast.failing,
        guarantee,
        plan,
        minimal,
      })
      const found = { failing, guarantee, counterexample, similar }
      return { found, isDecided: true }
    }
    return { found: undefined, isDecided: true }
  })
}

/** Finds the first suspect that is no coincidence. */
export const explainJob: Job<SuspectGroup, Examined> = {
  module: import.meta.url,
  name: 'explainJob',
  work: explain,
}
