/** Turns `mutual-exclusion` and `liveness` into the guarantee that a plan violates. */

import { isGroup, membersOf } from '#checkers'
import type { Plan } from '../../engine/plan/plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { breaks } from './shrink-plan.ts'

/** The first guarantee of a group that this plan violates. If it violates none, the first one. Any other name stays as it is. */
export const violatedMember = (runner: Runner, plan: Plan, name: string): string =>
  isGroup(name)
    ? (membersOf(name).find((one) => breaks(runner, one)(plan)) ?? membersOf(name)[0] ?? name)
    : name
