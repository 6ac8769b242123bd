/** Answers `limit` for an operation: how long may a pause of a job be, until its invariant fails? */

import type { Operation } from '#algorithms'
import { countOf, numeral } from '#checkers'
import { acceptedBy } from '../../engine/run/accepted-limits.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { spokenDuration } from '../../engine/plan/fault-words.ts'
import { referenceOf } from '../../engine/plan/loaded.ts'
import type { RunRequest } from '../../engine/plan/repeat.ts'
import { jobsIn } from '../../engine/requests/job-requests.ts'
import { assumedOf } from '../../explain/answer/answer.ts'
import { warningsOn } from '../../engine/run/unjudged-work.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { JobPauseSearch } from './job-pause-search.ts'
import type { FailedScene } from './job-pause-search.ts'
import type { BreakingPause, PauseAnswer, PausedJob } from './pause-answer.ts'
import type { PauseOptions } from './pause-setup.ts'

type JobPauseOptions = PauseOptions & Pick<RunRequest, 'ttlMs' | 'settings'>

const ONLY_FOR_LOCKS = [
  ['workMs', '--work', 'its job does the work'],
  ['careful', '--careful', 'only its own code can check a lease'],
  ['ttlMs', '--ttl', 'its own code sets the TTL'],
  ['settings', '--set', 'it has no parameters'],
  ['fencing', '--fencing', 'its own statements check its tokens'],
] as const

const refuseLockOptions = ({ name }: Operation, options: JobPauseOptions): void => {
  for (const [field, flag, why] of ONLY_FOR_LOCKS) {
    if (options[field] === undefined) continue
    throw new InputError(
      `${flag} does not apply to the operation ${name}: ${why}; change the code instead`,
    )
  }
}

const pausedJobsIn = ({ plan, events }: FailedScene): readonly PausedJob[] =>
  plan.faults.flatMap(({ at, ...fault }) => {
    if (typeof at === 'number' || !('event' in at) || !('forMs' in fault)) return []
    return jobsIn(events).flatMap(({ n, client, requests }) =>
      requests
        .filter(({ nth }) => client === at.node && nth === at.nth)
        .map(({ text, to }) => ({
          job: n,
          ms: fault.forMs ?? 0,
          request: text,
          to,
          isSent: at.afterMs !== undefined,
        })),
    )
  })

const checkIn = ({ events }: FailedScene) => events.findLast((one) => one.kind === 'data-checked')

const breakingPauseOf = (failed: FailedScene, isRace: boolean): BreakingPause => {
  const [first] = pausedJobsIn(failed)
  return {
    ms: failed.ms,
    action: first && `sends ${first.request} to ${first.to}`,
    harm: checkIn(failed)?.why ?? '',
    how: isRace ? 'race' : 'other',
    plan: failed.plan,
  }
}

const whyUntested = ({ counts, shortest }: JobPauseSearch, longestMs: number) => {
  const { runs, unjudged, heldMs } = counts
  if (unjudged > 0)
    return `${numeral(unjudged)} of ${countOf(runs, 'run')} ended before the invariant`
  if (shortest !== undefined) return undefined
  if (heldMs === 0) return 'no job returned in a run with a pause'
  return heldMs < longestMs
    ? `no job returned in a run with a pause of more than ${spokenDuration(heldMs)}`
    : undefined
}

/**
 * Runs the search. No TTL is looked for, because the code sets it.
 *
 * @throws InputError for options that only locks have
 * @throws SimulationError if its own code fails
 */
export const answerJobPause = (runner: Runner, options: JobPauseOptions): PauseAnswer => {
  const operation = runner.algorithm as Operation
  refuseLockOptions(operation, options)
  const search = new JobPauseSearch(runner, options)
  search.run()
  const { counts, shortest, sweep, weakness, isRace } = search
  const { kind = 'pause', longestMs = Math.max(counts.heldMs, shortest?.ms ?? 0) } = options
  const { leasesMs, jobMs } = operation.observed
  return {
    name: operation.name,
    reference: referenceOf(operation),
    kind,
    careful: false,
    fencing: 'off',
    finding: {
      leaseMs: leasesMs[0] ?? Infinity,
      renews: false,
      workMs: jobMs,
      longestMs,
      shortest: shortest && breakingPauseOf(shortest, isRace),
      untested: whyUntested(search, longestMs),
      moments: search.moments.size,
    },
    ttl: undefined,
    operation: {
      paused: shortest === undefined ? [] : pausedJobsIn(shortest),
      forgetsUnknown: (shortest && checkIn(shortest)?.forgetsUnknown) ?? false,
      acceptsLate: acceptedBy(operation, undefined).includes('late'),
      clients: sweep.clients,
      jobs: counts.jobs,
      returned: counts.returned,
    },
    runs: counts.runs,
    warnings: [
      ...(assumedOf(operation).conditions ?? []),
      ...warningsOn(operation, false),
      ...(shortest === undefined && weakness !== undefined ? [weakness] : []),
      ...(isRace ? [] : sweep.leftOut.map((what) => `left out: ${what}`)),
    ],
  }
}
