/** Answers the two questions of `limit`: how long may a pause be, and which TTL do pauses of some length need? */

import { givesOf, isRealCode } from '#algorithms'
import { fencingOf } from '../../engine/plan/fencing.ts'
import { priceWarnings } from '../../engine/plan/priced-settings.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { ttlOf } from '../../engine/plan/ttl-parameter.ts'
import { assumedOf } from '../../explain/answer/answer.ts'
import { warningsOn } from '../../engine/run/unjudged-work.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { calculatedTtl } from './calculated-ttl.ts'
import { neededTtl } from './needed-ttl.ts'
import type { SearchWith } from './needed-ttl.ts'
import { pauseVerdict } from './pause-answer.ts'
import type { PauseAnswer, PauseFinding, TtlAnswer } from './pause-answer.ts'
import { findingOf } from './pause-finding.ts'
import { PauseRuns } from './pause-runs.ts'
import { pauseSetupOf } from './pause-setup.ts'
import type { PauseOptions, PauseSetup } from './pause-setup.ts'
import { shortestPause } from './shortest-pause.ts'

/** A question for `limit`. */
export interface PauseQuestion extends PauseOptions {
  /** Whether to look for the TTL that pauses of `longestMs` need. */
  readonly wantsTtl?: boolean
}

const ttlAnswer = (runs: PauseRuns, finding: PauseFinding, search: SearchWith): TtlAnswer => {
  const { lock, parameters, leaseMs } = runs.setup
  const { shortest, untested } = finding
  if (untested !== undefined) return { outcome: 'untested', why: untested }
  // Real code may keep the end of its lease in the value of its key.
  if (leaseMs === Infinity && isRealCode(lock) && (shortest?.ms ?? 0) > 0) {
    const why = 'its key has none; if it has a lease, add `export const locksim = { leaseMs: … }`'
    return { outcome: 'untested', why }
  }
  if (shortest === undefined || leaseMs === Infinity) {
    return { outcome: pauseVerdict(finding) === 'held' ? 'nothing-to-set' : 'none-helps' }
  }
  const ttl = ttlOf(lock, parameters)
  return ttl === undefined ? calculatedTtl(runs, shortest) : neededTtl(runs.setup, ttl, search)
}

const carefulWarnings = ({ lock, parameters, careful }: PauseSetup): readonly string[] => {
  if (!careful || givesOf(lock, parametersOf(lock, parameters)).validity) return []
  const how = isRealCode(lock) ? '; export validUntil from its module' : ''
  return [
    `${lock.name} does not say when its lease ends, so a careful client checks only whether it was told of a loss${how}`,
  ]
}

/**
 * Runs the searches for a question.
 *
 * @throws InputError for a commit protocol, and for options that do not fit the lock
 * @throws SimulationError if the lock's own code fails
 */
export const answerPause = (runner: Runner, question: PauseQuestion): PauseAnswer => {
  const setup = pauseSetupOf(runner, question)
  const { lock, kind, careful, parameters, fencing } = setup
  const runs = new PauseRuns(setup)
  const finding = findingOf(runs, shortestPause(runs, 'full'))
  let otherRuns = 0
  const search: SearchWith = (settings, effort) => {
    const changed = { ...question, parameters: { ...parameters, ...settings } }
    const others = new PauseRuns(pauseSetupOf(setup.runner, changed))
    const found = findingOf(others, shortestPause(others, effort))
    otherRuns += others.count
    return found
  }
  const ttl = question.wantsTtl === true ? ttlAnswer(runs, finding, search) : undefined
  return {
    name: lock.name,
    reference: referenceOf(lock),
    kind,
    careful,
    fencing: fencingOf(lock, parametersOf(lock, parameters), fencing),
    finding,
    ttl,
    runs: runs.count + otherRuns,
    warnings: [
      ...(assumedOf(lock).conditions ?? []),
      ...warningsOn(lock, finding.untested !== undefined),
      ...priceWarnings(lock, parameters),
      ...carefulWarnings(setup),
    ],
  }
}
