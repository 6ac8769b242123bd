/** What only one of two versions is suspected to show: the violation of a guarantee, or a defect or a limit by its name. */

import type { GuaranteeName } from '#checkers'
import { observe } from '../../explain/diagnosis/observe-run.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import type { Fails } from '../../explain/shrink/shrink-plan.ts'
import { disturbed } from './disturbed.ts'
import type { Disturbed } from './disturbed.ts'
import { planForVersion } from './version-plan.ts'
import type { ForBothVersions } from './version-plan.ts'

/** The versions of a difference, and the guarantee that only one of them violates. */
export interface Contrast extends ForBothVersions {
  readonly failing: Runner
  readonly other: Runner
  readonly guarantee: GuaranteeName
  /** If given, only violations count whose ending has this name. */
  readonly ending?: EndingName
  /** How many similar plans confirm the result, if not the usual number. */
  readonly thorough?: { readonly near: number; readonly far: number }
}

/** Whether a version shows it. A plan that it cannot run does not count. */
export const showing =
  (version: Disturbed, { guarantee, ending, ...asked }: Contrast): Fails =>
  (plan) => {
    const seen = observe(
      { ...version, guarantee },
      planForVersion(version.runner.algorithm, plan, asked),
    )
    return seen.verdict === 'violated' && (ending === undefined || seen.ending?.name === ending)
  }

/** The other version, also with one more request or wait. */
export interface OtherVersion {
  /** Whether any of its forms shows it with this plan. */
  readonly shows: Fails
  /** The same for one of many similar plans, with each form in turn. */
  readonly showsInTurn: (plan: Parameters<Fails>[0], index: number) => boolean
}

/** The version that is not suspected. */
export const otherVersionOf = (contrast: Contrast): OtherVersion => {
  const forms = disturbed(contrast.other).map((one) => showing(one, contrast))
  return {
    shows: (plan) => forms.some((shows) => shows(plan)),
    showsInTurn: (plan, index) =>
      (forms[(index + Math.floor(index / forms.length)) % forms.length] as Fails)(plan),
  }
}
