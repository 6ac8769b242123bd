/** Compares two versions of a lock in this thread, also if they are in no file. */

import { compareRuns } from '../explore/diff/compare.ts'
import type { CampaignOptions } from '../explore/campaign.ts'
import type { Versions } from '../explore/diff/compare.ts'
import { explainJob } from './diff-jobs.ts'
import type { FoundDifference } from './diff-jobs.ts'
import { suspectGroupsOf } from './diff-versions.ts'
import type { DiffResult } from './diff-versions.ts'

/** The same as `diff`, but synchronous. It explains only the first guarantee that got worse, because each takes seconds. */
export const worseHere = (
  versions: Versions,
  { runs, ...options }: CampaignOptions & { readonly runs: number },
): DiffResult => {
  const { before, after } = versions
  const { guarantee, seed } = options
  const { sums, suspects } = compareRuns(versions, options, { from: 0, to: runs })
  let worse: FoundDifference | undefined
  for (const group of suspectGroupsOf(versions, guarantee, suspects)) {
    if (group.failing === 'before') continue
    worse = explainJob.work(after, { ...group, options, timeMs: undefined }, [before]).found
    if (worse !== undefined) break
  }
  const found = worse === undefined ? [] : [worse]
  return { versions, guarantee, seed, runs, sums, found, undecided: [], stopped: 'runs' }
}
