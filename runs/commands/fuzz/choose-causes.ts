/** Selects the failing runs that become counterexamples: one for each ending, and one for each other violated guarantee. */

import type { GuaranteeName } from '#checkers'
import { ENDING_NAMES, isDefect } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import type { HoldFailure } from '../../explain/diagnosis/hold-failures.ts'
import { HARMFUL } from '../../engine/endings/hold-readers.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import type { Violation } from './smallest.ts'
import type { CampaignSum, NamedRun } from './sum.ts'
import { withoutShadowed } from '../../engine/endings/job-endings.ts'

/** A run of the campaign or of a probe. */
export type Chosen = Omit<Violation, 'source'>

/** For a limit, the run that harms the data comes first. */
const rankOf = ({ guarantee, ending }: HoldFailure | NamedRun): number => {
  if (ending === 'repeated' && guarantee === 'once') return -2
  if (!isDefect(ending) && guarantee === 'exclusion/effect') return -1
  return HARMFUL.includes(guarantee) ? HARMFUL.indexOf(guarantee) : HARMFUL.length
}

/** The run that shows an ending best. For a limit the probe comes first, whose story is the well-known one. */
export const bestRunOf = (
  name: EndingName,
  { endings = [] }: CampaignSum,
  probed: readonly HoldFailure[],
): Chosen | undefined => {
  const [best] = (isDefect(name) ? [...endings, ...probed] : [...probed, ...endings])
    .filter(({ ending }) => ending === name)
    .sort((one, other) => rankOf(one) - rankOf(other))
  if (best === undefined) return undefined
  const { guarantee, ending } = best
  return 'plan' in best
    ? { guarantee, ending, plan: best.plan }
    : { guarantee, ending, run: best.run }
}

/** One run for each ending that the campaign or the probes have shown. */
export const runsOfEndings = (
  sum: CampaignSum,
  probed: readonly HoldFailure[],
): readonly Chosen[] => ENDING_NAMES.flatMap((name) => bestRunOf(name, sum, probed) ?? [])

/** The smallest run that violated each of these guarantees. */
export const smallestRuns = (
  sum: CampaignSum,
  guarantees: readonly GuaranteeName[],
): readonly Chosen[] =>
  guarantees.flatMap((guarantee) => {
    const smallest = sum.guarantees[guarantee]?.smallest
    return smallest === undefined ? [] : [{ guarantee, run: smallest.run }]
  })

const countTroubles = ({ plan }: HoldFailure): number =>
  plan.faults.length + Object.keys(plan.clocks).length

/** The simplest of these failures for each name. */
const simplestOfEach = (failures: readonly HoldFailure[]): readonly Chosen[] =>
  failures
    .toSorted((one, other) => countTroubles(one) - countTroubles(other))
    .filter((one, _index, all) => all.find(({ ending }) => ending === one.ending) === one)
    .map(({ guarantee, ending, plan }) => ({ guarantee, ending, plan }))

const lacking = (some: readonly Chosen[], others: readonly Chosen[]): readonly Chosen[] =>
  some.filter((one) => others.every(({ ending }) => ending !== one.ending))

/**
 * Adds the fixed runs to those that were chosen. For real code they show the defects, because it is
 * slow to shrink. Long work counts only beside another limit, so it never decides an exit code.
 */
export const withFixedRuns = (
  drawn: readonly Chosen[],
  { defects, limits }: Examined,
  { isRealCode, wantsLongWork }: Readonly<Record<'isRealCode' | 'wantsLongWork', boolean>>,
): readonly Chosen[] => {
  const fixed = simplestOfEach(defects)
  const named = isRealCode
    ? [...fixed, ...lacking(drawn, fixed)]
    : [...lacking(fixed, drawn), ...drawn]
  const counts = ({ ending, guarantee }: HoldFailure): boolean =>
    ending !== 'long-work' || (wantsLongWork && drawn.some((one) => one.guarantee === guarantee))
  return [...named, ...lacking(simplestOfEach(limits.filter(counts)), named)]
}

/** One run for each guarantee and name. Those of the sweep come first, because they need no shrinking. */
export const runsOfOperation = (
  { endings = [] }: CampaignSum,
  { defects, limits }: Examined,
): readonly Chosen[] => {
  const all = [
    ...[...defects, ...limits].map(({ guarantee, ending, plan }) => ({ guarantee, ending, plan })),
    ...endings.map(({ guarantee, ending, run }) => ({ guarantee, ending, run })),
  ]
  return withoutShadowed(all)
    .filter(
      (one) =>
        all.find(
          ({ guarantee, ending }) => guarantee === one.guarantee && ending === one.ending,
        ) === one,
    )
    .toSorted((one, other) => HARMFUL.indexOf(one.guarantee) - HARMFUL.indexOf(other.guarantee))
}
