/** `diff`: runs two versions of a lock with the same random plans, and explains what only one of them violates. */

import { runsRealCode } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { partsOf } from '../explore/campaign.ts'
import type { CampaignOptions, RunRange } from '../explore/campaign.ts'
import { comparedGuarantees, comparedPlans, runOfBeat, SIDES } from '../explore/diff/compare.ts'
import type { Comparison, Side, Suspect, Versions } from '../explore/diff/compare.ts'
import { addSum, bySize, emptySum } from '../explore/sum.ts'
import type { CampaignSum, LockError } from '../explore/sum.ts'
import { InputError } from '../plan/errors.ts'
import { campaignOptionsOf } from './campaign-options.ts'
import { compareJob, explainJob } from './diff-jobs.ts'
import type { FoundDifference, SuspectGroup } from './diff-jobs.ts'
import { inOrder, LOST_MAX, sumOfLost } from './schedule.ts'
import { openWorkers } from './workers.ts'
import type { Workers } from './workers.ts'

/** The progress of a comparison. */
interface DiffProgress {
  /** Finished runs of each version. */
  readonly runs: number
  /** The finished share, by runs or by time, whichever is more. */
  readonly share: number
}

/** The request for a comparison. Without a time limit, the same request gives the same result. */
export interface DiffRequest extends CampaignOptions {
  /** Maximum number of plans. */
  readonly runs: number
  /** Time limit in ms of real time. */
  readonly timeMs?: number
  /** Number of threads; 1 by default. */
  readonly workers?: number
  /** If aborted, no further runs begin, and the result covers the finished ones. */
  readonly signal?: AbortSignal
  readonly progress?: (progress: DiffProgress) => void
}

/** The result of a comparison. */
export interface DiffResult {
  readonly versions: Versions
  /** The only guarantee that was compared; all that decide if undefined. */
  readonly guarantee: GuaranteeName | undefined
  readonly seed: number
  /** The number of plans with which both versions were run. */
  readonly runs: number
  /** What each version did in these runs. */
  readonly sums: Readonly<Record<Side, CampaignSum>>
  /** At most one for each version and guarantee; those of the new version first. */
  readonly found: readonly FoundDifference[]
  /** Guarantees that only the new version violated in some runs, without time to find out whether by chance. */
  readonly undecided: readonly GuaranteeName[]
  readonly stopped: 'runs' | 'time' | 'interrupted' | 'mishaps'
}

/** Suspects of one guarantee that are examined. Coincidences are recognised after a few runs. */
const SUSPECTS_MAX = 100
/** The share of the time for the search; the rest is for explaining what it found. */
const SEARCH_SHARE = 0.5

/** Runs of real code per part. A part that has begun is finished when the time is over. */
const SLOW_PART_RUNS = 50

const countBy = (suspects: readonly Suspect[]): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>()
  for (const { signature } of suspects) counts.set(signature, (counts.get(signature) ?? 0) + 1)
  return counts
}

/**
 * The runs to examine. First come the combinations of faults with which this version fails more often than the other one:
 * coincidences are about as frequent on both sides. Of each combination the simplest run comes first.
 */
const likelyFirst = (
  suspects: readonly Suspect[],
  opposite: readonly Suspect[],
): readonly Suspect[] => {
  const own = countBy(suspects)
  const others = countBy(opposite)
  const excessOf = ({ signature }: Suspect): number =>
    (own.get(signature) ?? 0) - (others.get(signature) ?? 0)
  const turns = new Map<string, number>()
  return suspects
    .toSorted(bySize)
    .map((suspect) => {
      const turn = turns.get(suspect.signature) ?? 0
      turns.set(suspect.signature, turn + 1)
      return { suspect, turn }
    })
    .sort((one, other) => one.turn - other.turn || excessOf(other.suspect) - excessOf(one.suspect))
    .map(({ suspect }) => suspect)
    .slice(0, SUSPECTS_MAX)
}

/** What to examine: the suspects of each version and guarantee. */
export const suspectGroupsOf = (
  versions: Versions,
  guarantee: GuaranteeName | undefined,
  suspects: readonly Suspect[],
): readonly Pick<SuspectGroup, 'failing' | 'guarantee' | 'runs'>[] =>
  SIDES.flatMap((failing) =>
    comparedGuarantees(versions, guarantee).flatMap((name) => {
      const ofGuarantee = suspects.filter((one) => one.guarantee === name)
      const [own, opposite] = [true, false].map((isOwn) =>
        ofGuarantee.filter((one) => (one.failing === failing) === isOwn),
      ) as [Suspect[], Suspect[]]
      const examined = likelyFirst(own, opposite).map(({ run }) => run)
      return own.length === 0 ? [] : [{ failing, guarantee: name, runs: examined }]
    }),
  )

/** Each version can violate the same guarantee with plans on which the other one holds. That is no improvement. */
export const withoutDoubtfulPraise = (
  found: readonly FoundDifference[],
): readonly FoundDifference[] =>
  found.filter(
    ({ failing, guarantee }) =>
      failing === 'after' ||
      !found.some((other) => other.failing === 'after' && other.guarantee === guarantee),
  )

/** A running comparison. */
class DiffState {
  readonly sums = { before: emptySum(), after: emptySum() }
  readonly suspects: Suspect[] = []
  runs = 0
  stopped: DiffResult['stopped'] = 'runs'
  private readonly beganMs = performance.now()
  private readonly request: DiffRequest

  constructor(request: DiffRequest) {
    this.request = request
  }

  get leftMs(): number | undefined {
    const { timeMs } = this.request
    return timeMs === undefined ? undefined : timeMs - (performance.now() - this.beganMs)
  }

  /** Whether no further part should begin. The first part always runs, because a result needs runs. */
  isSearchOver(): boolean {
    const { signal, timeMs = Infinity } = this.request
    if (signal?.aborted === true) this.stopped = 'interrupted'
    else if (this.runs > 0 && (this.leftMs ?? Infinity) < timeMs * (1 - SEARCH_SHARE)) {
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
    progress?.({ runs: this.runs, share: Math.min(0.99, Math.max(bySearch, byTime || 0)) })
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
  const sums = (): Comparison['sums'] => ({
    before: sumOfLost(lost.before),
    after: sumOfLost(lost.after),
  })
  while (skip.length < LOST_MAX) {
    const ended = await workers.run(compareJob, after, { ...part, skip }, [before])
    if ('answer' in ended) {
      const { answer } = ended
      for (const side of SIDES) addSum(answer.sums[side], sums()[side])
      return answer
    }
    const { beat, message } = ended.mishap
    if (beat === undefined) throw new InputError(`${after.name}: its module ${message}`)
    const { number: run, side } = runOfBeat(beat)
    const { seed } = comparedPlans({ before, after }, part)(run)
    lost[side].push({ run, seed, message: `its code ${message}` })
    skip.push(run)
  }
  return { sums: sums(), suspects: [] }
}

/**
 * Compares two versions of a lock. The number of threads does not affect the result.
 *
 * @throws InputError for an invalid request
 */
export const diff = async (versions: Versions, request: DiffRequest): Promise<DiffResult> => {
  const { before, after } = versions
  const { seed, runs, guarantee, signal } = request
  const options = campaignOptionsOf(request)
  comparedPlans(versions, options)
  const isSlow = [before, after].some(runsRealCode)
  const state = new DiffState(request)
  const workers = openWorkers([after, before], request.workers ?? 1)
  const found: FoundDifference[] = []
  const undecided: GuaranteeName[] = []
  const close = (): void => void workers.close()
  try {
    state.report()
    await inOrder(
      partsOf({ from: 0, to: runs }, isSlow ? { length: SLOW_PART_RUNS } : {}),
      (part) => comparisonOf(workers, versions, { ...options, ...part }),
      { lanes: workers.lanes, isOver: () => state.isSearchOver(), taken: state.take.bind(state) },
    )
    // Some explanations take long, so they are given up.
    signal?.addEventListener('abort', close)
    await inOrder(
      suspectGroupsOf(versions, guarantee, state.suspects),
      (group) =>
        workers.run(explainJob, after, { ...group, options, timeMs: state.leftMs }, [before]),
      {
        lanes: workers.lanes,
        isOver: () => signal?.aborted === true,
        taken(ended, { failing, guarantee: name }) {
          const answer = 'answer' in ended ? ended.answer : undefined
          if (answer?.found !== undefined) found.push(answer.found)
          if (answer?.isDecided !== true && failing === 'after') undecided.push(name)
          state.report()
        },
      },
    )
  } finally {
    signal?.removeEventListener('abort', close)
    await workers.close()
  }
  const { sums } = state
  const stopped = signal?.aborted === true ? 'interrupted' : state.stopped
  return {
    versions,
    guarantee,
    seed,
    runs: state.runs,
    sums,
    found: withoutDoubtfulPraise(found),
    undecided,
    stopped,
  }
}
