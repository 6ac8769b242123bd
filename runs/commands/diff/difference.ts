/** A difference between two versions of a lock: a plan with which only one of them violates a guarantee, and not by chance. */

// One run cannot show that: if a version sends one more request, each later fault hits another
// step. So that version must also fail with similar plans, and the other one must not.

import { isRealCode } from '#algorithms'
import type { Plan } from '../../engine/plan/plan.ts'
import { shrink } from '../../explain/shrink/shrink-plan.ts'
import type { Fails, ShrinkOptions, Shrunk } from '../../explain/shrink/shrink-plan.ts'
import { otherVersionOf, showing } from './contrast.ts'
import type { Contrast } from './contrast.ts'
import { withExtraRequest } from './disturbed.ts'
import { planForVersion } from './version-plan.ts'
import { similarPlans } from '../../explain/shrink/similar-plans.ts'
import type { Similar } from '../../explain/shrink/similar-plans.ts'

/** The similar plans that are tried for each step of shrinking, and for the result. */
interface Effort {
  readonly quick: { readonly near: number; readonly far: number }
  readonly thorough: { readonly near: number; readonly far: number }
}
const EFFORT: Effort = { quick: { near: 12, far: 0 }, thorough: { near: 300, far: 200 } }
/** Real code takes about ten times as long. */
const EFFORT_OF_REAL_CODE: Effort = {
  quick: { near: 12, far: 0 },
  thorough: { near: 100, far: 60 },
}
const TRIES_MAX = 1_500

/** A smaller plan must keep this share of the similar plans with which the version fails. */
const SHARE_KEPT = 0.5
/** If the failing version violates the guarantee in a smaller share of similar runs, this one was a coincidence. */
const SHARE_MIN = 0.1
/** With the faults at other moments, the other version may fail too, but this many times less often. */
const TIMES_LESS = 4

/** A plan with which only one version violates the guarantee. */
export interface VersionDifference extends Pick<Shrunk, 'plan' | 'minimal'> {
  /** The number of similar plans, and with how many of them the failing version violates the guarantee. The other one never does. */
  readonly similar: { readonly runs: number; readonly violated: number }
}

/** How many similar plans are tried for these versions. */
export const effortOf = ({ failing, other, thorough }: Contrast): Effort => ({
  ...([failing, other].some(({ algorithm }) => isRealCode(algorithm))
    ? EFFORT_OF_REAL_CODE
    : EFFORT),
  ...(thorough && { thorough }),
})

/** The limits for making a plan smaller. A store that the user asked for stays. */
export const shrinkOptionsOf = ({ fencing }: Contrast): ShrinkOptions => ({
  triesMax: TRIES_MAX,
  keep: fencing === undefined ? [] : ['store'],
})

/** Whether so many of the plans fail. Tries no more of them than it must. */
const hasAtLeast = (least: number, plans: readonly Plan[], fails: Fails): boolean => {
  let failed = 0
  for (const [tried, plan] of plans.entries()) {
    if (failed >= least || failed + plans.length - tried < least) break
    if (fails(plan)) failed++
  }
  return failed >= least
}

/**
 * Shrinks a plan while only one version violates the guarantee. Returns undefined if this is a coincidence: the other
 * version violates it as well if the faults begin a little earlier, or with another seed.
 *
 * Coincidences are the rule: if a version sends one request more, everything after it happens later, and a fault hits another step.
 */
export const confirmDifference = (
  contrast: Contrast,
  drawn: Plan,
): VersionDifference | undefined => {
  const { failing } = contrast
  const plan = planForVersion(failing.algorithm, drawn, contrast)
  const effort = effortOf(contrast)
  const fails = showing({ runner: failing }, contrast)
  const stillFails = withExtraRequest(failing).map((one) => showing(one, contrast))
  const { shows, showsInTurn: otherFails } = otherVersionOf(contrast)
  const holds = (candidate: Plan, { near }: Similar): boolean =>
    !shows(candidate) && !near.some(otherFails)
  const countOf = (similar: readonly Plan[]): number => similar.filter(fails).length
  const isDifference = (candidate: Plan, similar: Similar): boolean =>
    holds(candidate, similar) && stillFails.every((violates) => similar.near.some(violates))

  if (!fails(plan)) return undefined
  const first = similarPlans(plan, failing, effort.quick)
  if (!isDifference(plan, first)) return undefined
  // Otherwise the smallest plan would be one that fails only by luck.
  const strength = countOf(first.varied) * SHARE_KEPT
  const isAsStrong = (candidate: Plan): boolean => {
    if (!fails(candidate)) return false
    const few = similarPlans(candidate, failing, effort.quick)
    return hasAtLeast(strength, few.varied, fails) && isDifference(candidate, few)
  }
  const shrunk = shrink(failing, plan, isAsStrong, shrinkOptionsOf(contrast))
  const similar = similarPlans(shrunk.plan, failing, effort.thorough)
  const { near, far } = similar
  const violated = countOf(near)
  if (violated < near.length * SHARE_MIN || !holds(shrunk.plan, similar)) return undefined
  const opposite = far.filter(otherFails).length
  if (opposite > 0 && opposite * TIMES_LESS > countOf(far)) return undefined
  return { plan: shrunk.plan, minimal: shrunk.minimal, similar: { runs: near.length, violated } }
}
