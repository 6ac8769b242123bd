/** Compares two versions of a lock in this thread, also if they are in no file. */

import type { AnyAlgorithm } from '#algorithms'
import { probe } from '../diagnosis/probes.ts'
import { examine } from '../examination/examine.ts'
import { examiningOf } from './compare-profiles.ts'
import { comparedPlans, compareRuns, refuseMixed } from './compare.ts'
import type { CampaignOptions } from '../explore/campaign.ts'
import type { Side, Versions } from './compare.ts'
import { explainJob } from './diff-jobs.ts'
import { suspectGroupsOf } from './diff-suspects.ts'
import { diffResultOf, probingOf } from './diff-versions.ts'
import type { DiffResult } from './diff-versions.ts'
import { isRegression } from '../endings/endings.ts'

/** The same as `diff`, but synchronous. It explains only the first thing that got worse, because each takes seconds. */
export const worseHere = (
  versions: Versions,
  { runs, ...options }: CampaignOptions & { readonly runs: number },
): DiffResult => {
  refuseMixed(versions)
  const { before, after } = versions
  const examinedIn = (lock: AnyAlgorithm) => examine(lock, examiningOf(lock, options))
  const examined = { before: examinedIn(before), after: examinedIn(after) }
  const comparison = compareRuns(versions, options, { from: 0, to: runs })
  const { sums } = comparison
  const probedIn = (side: Side) => {
    const probing = probingOf(versions[side], options, sums[side])
    return probing === undefined ? [] : probe(versions[side], probing).failures
  }
  const probed = { before: probedIn('before'), after: probedIn('after') }
  const done = { runs, sums, examined, prepared: comparedPlans(versions, options).prepared }
  for (const group of suspectGroupsOf(versions, options, { ...comparison, examined, probed })) {
    const { failing, ending, wasHidden = false } = group
    if (failing === 'before') break
    if (wasHidden || (ending !== undefined && !isRegression(ending))) continue
    const difference = explainJob.work(after, { ...group, options, timeMs: undefined }, [before])
    const result = difference && diffResultOf(versions, options, done, [difference])
    if (result !== undefined && result.found.length > 0) return result
  }
  return diffResultOf(versions, options, done)
}
