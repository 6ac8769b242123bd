/** What a comparison examines: the defects and limits of each version by name, and guarantees that only one version violated. */

import { ENDING_NAMES, isDefect, isRegression } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import { compareFailures } from '../../explain/answer/compare-answers.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { NO_FAULT } from '../../explain/diagnosis/defect-keys.ts'
import { defectsOnlyIn, keysOf } from '../../explain/examine/examined.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import { hasOtherLease, newlyBroken } from '../../explain/examine/situations.ts'
import type { SuspectSituation } from '../../explain/examine/situations.ts'
import type { EarlierFailures } from '../../explain/answer/worse-situation.ts'
import { longWorkChange } from '../../plans/systematic/profile.ts'
import {
  bySide,
  comparedPlans,
  guaranteesComparedWhole,
  hasOwnPlans,
  otherSide,
  SIDES,
} from './compare.ts'
import type { Comparison, Side, Suspect, Versions } from './compare.ts'
import type { CampaignOptions } from '../fuzz/campaign.ts'
import { bySize } from '../fuzz/sum.ts'
import { bestRunOf, failingRunsIn, firstOfEachName } from '../fuzz/choose-causes.ts'
import { mildestFirst } from './job-failures.ts'

/** Runs in which only one version had the same ending, or violated the same guarantee. */
export interface SuspectGroup {
  readonly failing: Side
  /** The name of the ending, or else of the guarantee. */
  readonly about: string
  readonly ending?: EndingName | undefined
  /** The run that shows the ending best, if no run of the other version has it. */
  readonly own?: FailingRun | undefined
  /** A systematic run with a failure that the other version does not have in any. */
  readonly fixed?: FailingRun
  /** Whether the lock of a dead holder ends in the other version, so that a missing renewal would have done harm there, too. */
  readonly otherExpires?: boolean
  /** The runs of the new version that break what held in their situation. */
  readonly situations?: {
    readonly broken: readonly SuspectSituation[]
    readonly earlier: Omit<EarlierFailures, 'accepts'>
    readonly isOtherLease: boolean
  }
  /** For an operation: whether the other version has a race that may hide it. */
  readonly wasHidden?: boolean
  /** Whether the old version kept the data safe, so that any new limit can be a regression. */
  readonly wasSafe?: boolean
  /** The likeliest first. */
  readonly suspects: readonly Pick<Suspect, 'run' | 'guarantee'>[]
}

/** Suspects of one group that are examined. Coincidences are recognised after a few runs. */
const SUSPECTS_MAX = 100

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

type FailuresBySide = Readonly<Record<Side, readonly FailingRun[]>>

/** What the fixed and the random runs of both versions have shown. */
export interface DiffEvidence extends Comparison {
  readonly examined: Readonly<Record<Side, Examined>>
}

/** Whether no run of the old version has harmed the data. As in a record, long work and special settings do not count. */
export const hadSafeData = ({ sums, examined }: Pick<DiffEvidence, 'sums' | 'examined'>): boolean =>
  (sums.before.guarantees['exclusion/effect']?.counts.violated ?? 0) === 0 &&
  [...examined.before.defects, ...examined.before.limits].every(
    ({ guarantee, ending }) =>
      guarantee !== 'exclusion/effect' || ending === 'long-work' || ending === 'setting',
  )

/** Whether a limit of the old version must not be called gone: the new one still shows it, or now ends its process, which hides the harm. */
const mayRemain = (
  { sums, examined }: DiffEvidence,
  failures: FailuresBySide,
  group: SuspectGroup,
): boolean => {
  const ending = group.ending ?? group.own?.ending
  if (group.failing !== 'before' || ending === undefined || isDefect(ending)) return false
  const ends = bySide(
    (side) =>
      sums[side].processEnded > 0 || typeof examined[side].profile?.endsProcess === 'string',
  )
  // Operations have one failure for each guarantee and fault.
  const shown = group.ending === undefined ? [] : [...failures.after, ...examined.after.limits]
  return (ends.after && !ends.before) || shown.some((one) => one.ending === ending)
}

const suspectsIn = (
  { suspects }: DiffEvidence,
  failing: Side,
  isAbout: (one: Suspect) => boolean,
) => {
  const about = suspects.filter(isAbout)
  return likelyFirst(
    about.filter((one) => one.failing === failing),
    about.filter((one) => one.failing !== failing),
  ).map(({ run, guarantee }) => ({ run, guarantee }))
}

/** The long job that only the new version loses, unless a defect explains that. */
const newLongWork = ({ before, after }: DiffEvidence['examined']): readonly FailingRun[] => {
  const lost = after.limits.find(({ ending }) => ending === 'long-work')
  const isNew = before.profile && after.profile && longWorkChange(before.profile, after.profile)
  return lost === undefined || isNew === undefined ? [] : [{ ...lost, key: NO_FAULT }]
}

const expires = ({ profile }: Examined): boolean => typeof profile?.afterCrashMs === 'number'

const groupsOfFixedRuns = ({ examined }: DiffEvidence, failing: Side): readonly SuspectGroup[] =>
  [
    ...defectsOnlyIn(examined[failing], examined[otherSide(failing)]),
    ...(failing === 'after' ? newLongWork(examined) : []),
  ].map((fixed) => ({
    failing,
    about: fixed.ending ?? fixed.guarantee,
    ending: fixed.ending,
    fixed,
    otherExpires: expires(examined[otherSide(failing)]),
    suspects: [],
  }))

const groupsOfEndings = (evidence: DiffEvidence, failures: FailuresBySide, failing: Side) =>
  ENDING_NAMES.flatMap((ending): readonly SuspectGroup[] => {
    const other = otherSide(failing)
    const own = bestRunOf(ending, failures[failing])
    const others = bestRunOf(ending, [...failures[other], ...evidence.examined[other].defects])
    const isShown = groupsOfFixedRuns(evidence, failing).some((one) => one.ending === ending)
    // The profiles tell whether long work has become worse.
    if (own === undefined || isShown || ending === 'long-work') return []
    // Both versions may have a defect of this name, and one of them another.
    const suspects = isRegression(ending)
      ? suspectsIn(evidence, failing, (one) => one.ending === ending)
      : []
    const wasSafe = hadSafeData(evidence)
    return [
      {
        failing,
        about: ending,
        ending,
        own: others === undefined ? own : undefined,
        suspects,
        wasSafe,
      },
    ]
  })

const groupsOfSituations = ({ examined }: DiffEvidence): readonly SuspectGroup[] => {
  const { before, after } = bySide((side) => examined[side].situations)
  if (before === undefined || after === undefined) return []
  const situations = {
    broken: newlyBroken(before, after),
    earlier: {
      had: examined.before.limits.map(({ ending }) => ending),
      defects: keysOf(examined.before),
    },
    isOtherLease: hasOtherLease({ ...examined.before, ...before }, { ...examined.after, ...after }),
  }
  return situations.broken.length === 0
    ? []
    : [{ failing: 'after', about: 'its situations', situations, suspects: [] }]
}

/** Versions that share no plan have no suspects, but one group for each failure of only one. */
const groupsByName = ({ examined }: DiffEvidence, failures: FailuresBySide) => {
  const listOn = (side: Side) => firstOfEachName(examined[side], failures[side]).sort(mildestFirst)
  const { added, hidden, gone } = compareFailures(listOn('before'), listOn('after'))
  return [...added, ...gone].map((own): SuspectGroup => ({
    failing: added.includes(own) ? 'after' : 'before',
    about: own.ending ?? own.guarantee,
    own,
    wasHidden: hidden.includes(own),
    suspects: [],
  }))
}

/** The groups to examine, those of the new version first. */
export const suspectGroupsOf = (
  versions: Versions,
  options: CampaignOptions,
  evidence: DiffEvidence,
): readonly SuspectGroup[] => {
  const { guarantee: asked } = options
  const { planOf } = comparedPlans(versions, options)
  const failures = bySide((side) => [
    ...failingRunsIn(evidence.sums[side], (run) => planOf(run, side)),
    ...(asked === undefined ? evidence.examined[side].limits : []),
  ])
  const isOpen = (group: SuspectGroup): boolean => !mayRemain(evidence, failures, group)
  if (hasOwnPlans(versions)) return groupsByName(evidence, failures).filter(isOpen)
  return SIDES.flatMap((failing) => [
    ...(asked === undefined ? groupsOfFixedRuns(evidence, failing) : []),
    ...groupsOfEndings(evidence, failures, failing),
    ...guaranteesComparedWhole(versions, asked).map((about): SuspectGroup => ({
      failing,
      about,
      suspects: suspectsIn(
        evidence,
        failing,
        (one) => one.ending === undefined && one.guarantee === about,
      ),
    })),
    ...(failing === 'after' ? groupsOfSituations(evidence) : []),
    // A requested guarantee is shown once, and a run that can be shrunk shows it best.
    ...(asked === undefined ? [] : groupsOfFixedRuns(evidence, failing)),
  ])
    .filter(isOpen)
    .filter(
      ({ own, fixed, situations, suspects }) =>
        (own ?? fixed ?? situations) !== undefined || suspects.length > 0,
    )
}
