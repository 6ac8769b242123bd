/** `diff`: runs two versions of a lock with the same random plans, and explains what only one of them violates. */

import { isRealCode } from '#algorithms'
import type { AskedGuarantee, GuaranteeName } from '#checkers'
import { isGroup } from '#checkers'
import type { TokenChange } from '../../explain/answer/compare-answers.ts'
import { NOT_EXAMINED } from '../../explain/examine/examined.ts'
import type { SearchSummary } from '../../explain/examine/examined.ts'
import type { ProfileChange } from '../../plans/systematic/profile.ts'
import { partsOf } from '../fuzz/campaign.ts'
import type { CampaignOptions, RunRange } from '../fuzz/campaign.ts'
import { comparedProfiles, examiningOf, ranksToCatchUp } from './compare-profiles.ts'
import { bySide, comparedPlans, hasOwnPlans, runOfBeat, SIDES } from './compare.ts'
import type { Comparison, Side, Suspect, Versions } from './compare.ts'
import type { DiffEvidence } from './diff-suspects.ts'
import { preparedAmong } from './plan-order.ts'
import { addSum, emptySum } from '../fuzz/sum.ts'
import type { CampaignSum, LockError } from '../fuzz/sum.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { campaignOptionsOf } from '../fuzz/campaign-options.ts'
import { compareTask, explainTask } from './diff-tasks.ts'
import type { FoundDifference } from './diff-tasks.ts'
import { sortedDifferences } from './diff-outcome.ts'
import { hadSafeData, suspectGroupsOf } from './diff-suspects.ts'
import { examinedBy, inOrder, LOST_MAX, sumOfLost } from '../fuzz/schedule.ts'
import { openWorkers, searchKeptOrFresh } from '../fuzz/workers.ts'
import type { IsolateOption, Workers } from '../fuzz/workers.ts'
import { given } from '../../engine/plan/defaults.ts'
import { refuseMixed } from '../../engine/plan/only-locks.ts'
import type { Keeping } from '../../engine/runner/kept-packages.ts'
import { searchedOperation } from './job-failures.ts'
import type { SearchedOperation } from './job-failures.ts'

/** The progress of a comparison. */
interface DiffProgress {
  /** Finished runs of each version. */
  readonly runs: number
  /** The finished share, by runs or by time, whichever is more. */
  readonly share: number
  /** False once the runs have ended, and their failures are examined. */
  readonly isSearching: boolean
}

/** The request for a comparison. Without a time limit, the same request gives the same result. */
export interface DiffRequest extends CampaignOptions, IsolateOption {
  /** Maximum number of plans. */
  readonly runs: number
  /** Time limit in ms of real time. The likeliest differences are examined to the end, even if that takes longer. */
  readonly timeMs?: number
  /** If given, the time limit ends the search only after all prepared plans and so many random ones. */
  readonly randomRunsMin?: number
  /** Number of threads; 1 by default. */
  readonly workers?: number
  /** If aborted, no further runs begin, and the result covers the finished ones. */
  readonly signal?: AbortSignal
  readonly progress?: (progress: DiffProgress) => void
}

/** The result of a comparison. */
export interface DiffResult {
  readonly versions: Versions
  /** What the request has named as its guarantee, if anything. */
  readonly asked?: AskedGuarantee
  /** The same, unless it is a group such as `mutual-exclusion`. */
  readonly guarantee: GuaranteeName | undefined
  readonly seed: number
  /** The number of plans with which both versions were run. */
  readonly runs: number
  /** The number of prepared plans that were not among them. */
  readonly preparedLeftOut: number
  /** What each version did in these runs. */
  readonly sums: Readonly<Record<Side, CampaignSum>>
  /** What makes the new version worse, then what only the old one has: at most one for each defect, limit and other guarantee. */
  readonly found: readonly FoundDifference[]
  /** What only the new version shows without being worse: a new limit, or a defect that another one hid before. */
  readonly changes: readonly FoundDifference[]
  /** How its fencing tokens have changed. It is worse unless they are new. */
  readonly tokens: TokenChange | undefined
  /** How its lease, its renewal and its hand-over have changed. */
  readonly profileChanges: readonly ProfileChange[]
  /** Defects, limits and guarantees that only the new version showed in some runs, and whose examination was cut off. */
  readonly undecided: readonly string[]
  /** What the systematic runs of the new version have tried. */
  readonly search?: SearchSummary
  /** What its code does, and the verdicts do not cover. */
  readonly caveats?: readonly string[]
  /** Only for operations: the sweep and all failures of each version. */
  readonly operations?: Readonly<Record<Side, SearchedOperation>>
  readonly stopped: 'runs' | 'time' | 'interrupted' | 'mishaps'
}

/** The result of these runs and differences, if nothing was cut off. */
export const diffResultOf = (
  versions: Versions,
  options: CampaignOptions,
  done: Pick<DiffResult, 'runs' | 'sums'> & Partial<DiffEvidence> & { readonly prepared: number },
  found: readonly FoundDifference[] = [],
): DiffResult => {
  const { runs, sums, prepared, examined } = done
  const { guarantee: asked, seed } = options
  const guarantee = isGroup(asked) ? undefined : asked
  const preparedLeftOut = prepared - preparedAmong(runs, prepared)
  const counted = { versions, guarantee, seed, runs, preparedLeftOut, sums }
  const operations =
    examined && hasOwnPlans(versions)
      ? bySide((side) => searchedOperation(versions[side], examined[side], sums[side].endings))
      : undefined
  const hadSafe = examined && hadSafeData({ sums, examined })
  const sorted = sortedDifferences(found, versions, options, hadSafe)
  return {
    ...counted,
    ...given({
      asked,
      operations,
      search: examined?.after.search,
      caveats: examined?.after.caveats,
    }),
    ...sorted,
    profileChanges:
      examined === undefined ? [] : comparedProfiles(versions, examined, options, sorted.found),
    undecided:
      operations || examined?.after.whyIncomplete === undefined ? [] : ['its systematic runs'],
    stopped: 'runs',
  }
}

/** The share of the time for the search; the rest is for explaining what it found. */
const SEARCH_SHARE = 0.5

/** Runs of real code per part. A part that has begun is finished when the time is over. */
const SLOW_PART_RUNS = 50

/** A running comparison. */
class DiffState {
  readonly sums = { before: emptySum(), after: emptySum() }
  readonly suspects: Suspect[] = []
  runs = 0
  isSearching = true
  stopped: DiffResult['stopped'] = 'runs'
  private readonly beganMs = performance.now()
  private readonly request: DiffRequest
  /** So many runs are made even if the time is over. */
  private readonly runsMin: number

  constructor(request: DiffRequest, prepared: number) {
    this.runsMin = request.randomRunsMin === undefined ? 1 : prepared + request.randomRunsMin
    this.request = request
  }

  get leftMs(): number | undefined {
    const { timeMs } = this.request
    return timeMs === undefined ? undefined : timeMs - (performance.now() - this.beganMs)
  }

  /** Whether no further part should begin. */
  isSearchOver(): boolean {
    const { signal, timeMs = Infinity } = this.request
    if (signal?.aborted === true) this.stopped = 'interrupted'
    else if (this.runs >= this.runsMin && (this.leftMs ?? Infinity) < timeMs * (1 - SEARCH_SHARE)) {
      this.stopped = 'time'
    }
    return this.stopped !== 'runs'
  }

  take({ sums, suspects }: Comparison, { from, to }: RunRange): void {
    for (const side of SIDES) addSum(this.sums[side], sums[side])
    if (SIDES.some((side) => this.sums[side].lost >= LOST_MAX)) this.stopped = 'mishaps'
    this.suspects.push(...suspects)
    this.runs += to - from
    this.report()
  }

  report(): void {
    const { runs: of, timeMs = Infinity, progress } = this.request
    const bySearch = (this.runs / of) * SEARCH_SHARE
    const byTime = 1 - (this.leftMs ?? timeMs) / timeMs
    progress?.({
      runs: this.runs,
      isSearching: this.isSearching,
      share: Math.min(0.99, Math.max(bySearch, byTime || 0)),
    })
  }
}

/**
 * Compares some runs. A run that crashes or hangs its thread counts as an error of the version that did it, and the
 * others continue without it.
 *
 * @throws InputError if a thread is lost while it loads a version
 */
const comparisonOf = async (
  workers: Workers,
  { before, after }: Versions,
  part: CampaignOptions & RunRange,
): Promise<Comparison> => {
  const lost: Record<Side, LockError[]> = { before: [], after: [] }
  const skip: number[] = []
  const sums = () => bySide((side) => sumOfLost(lost[side]))
  while (skip.length < LOST_MAX) {
    const ended = await workers.run(compareTask, after, { ...part, skip }, [before])
    if ('answer' in ended) {
      const { answer } = ended
      for (const side of SIDES) addSum(answer.sums[side], sums()[side])
      return answer
    }
    const { beat, message } = ended.lockError
    if (beat === undefined) throw new InputError(`${after.name}: its module ${message}`)
    const { number: run, side } = runOfBeat(beat)
    const { seed } = comparedPlans({ before, after }, part).planOf(run, side)
    lost[side].push({ run, seed, message: `its code ${message}` })
    skip.push(run)
  }
  return { sums: sums(), suspects: [] }
}

const compareVersions = async (
  versions: Versions,
  request: DiffRequest,
  keeping: Keeping,
): Promise<DiffResult> => {
  refuseMixed(versions)
  const { before, after } = versions
  const { runs, signal } = request
  const options = campaignOptionsOf(request)
  const { prepared } = comparedPlans(versions, options)
  const isSlow = [before, after].some((one) => isRealCode(one))
  const state = new DiffState(request, prepared)
  const workers = openWorkers([after, before], request.workers ?? 1).within({ keeping })
  const found: FoundDifference[] = []
  const undecided: string[] = []
  const close = (): void => void workers.close()
  const examined = { before: NOT_EXAMINED, after: NOT_EXAMINED }
  const examineSide = async (side: Side, throughRank?: number): Promise<void> => {
    const limited = workers.within({ interrupt: signal })
    examined[side] = await examinedBy(limited, versions[side], {
      ...examiningOf(versions[side], options),
      throughRank,
    })
  }
  try {
    state.report()
    await Promise.all(SIDES.map((side) => examineSide(side)))
    await Promise.all(ranksToCatchUp(examined).map(([side, rank]) => examineSide(side, rank)))
    await inOrder(
      partsOf({ from: 0, to: runs }, isSlow ? { length: SLOW_PART_RUNS } : {}),
      (part) => comparisonOf(workers, versions, { ...options, ...part }),
      { lanes: workers.lanes, isOver: () => state.isSearchOver(), taken: state.take.bind(state) },
    )
    state.isSearching = false
    state.report()
    // Some explanations take long, so they are given up.
    signal?.addEventListener('abort', close)
    const { sums, suspects } = state
    await inOrder(
      suspectGroupsOf(versions, options, { sums, suspects, examined }),
      (group) =>
        workers.run(explainTask, after, { ...group, options, timeMs: state.leftMs }, [before]),
      {
        lanes: workers.lanes,
        isOver: () => signal?.aborted === true,
        taken(ended, { failing, about }) {
          if ('lockError' in ended && failing === 'after') undecided.push(about)
          if ('answer' in ended && ended.answer !== undefined) found.push(ended.answer)
          state.report()
        },
      },
    )
  } finally {
    signal?.removeEventListener('abort', close)
    await workers.close()
  }
  const stopped = signal?.aborted === true ? 'interrupted' : state.stopped
  const done = { runs: state.runs, sums: state.sums, prepared, examined }
  const result = diffResultOf(versions, options, done, found)
  return { ...result, undecided: [...result.undecided, ...undecided], stopped }
}

/**
 * Compares two versions of a lock. The number of threads does not affect the result.
 *
 * @throws InputError for an invalid request
 */
export const diff = (versions: Versions, request: DiffRequest): Promise<DiffResult> =>
  searchKeptOrFresh(request, (keeping) => compareVersions(versions, request, keeping))
