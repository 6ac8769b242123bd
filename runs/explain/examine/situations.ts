/** What has held in each situation of the first level, and what is broken. Versions are compared by this, because a plan fits only one. */

import type { Plan } from '../../engine/plan/plan.ts'
import type { LockProfile } from '../../plans/systematic/profile.ts'
import type { FixedRun } from '../../plans/systematic/search/fixed-run.ts'
import { situationName } from '../../plans/systematic/situation.ts'
import type { Situation } from '../../plans/systematic/situation.ts'
import { ASPECTS } from './aspects.ts'
import type { Aspect, AspectOutcomes } from './aspects.ts'

/** What a record keeps. */
export interface HeldSituations {
  /** The declared lease, with which the times of all scenes scale. */
  readonly leaseMs: number
  /** By name, the aspects that held in every run which tested them: `data belief`. */
  readonly situations: Readonly<Record<string, string>>
}

/** A run in which an aspect is broken. */
export interface BrokenSituation {
  readonly situation: Situation
  readonly aspect: Aspect
  readonly plan: Plan
}

export interface SituationResults extends HeldSituations {
  readonly broken: readonly BrokenSituation[]
}

/** Without a fault, no limit excuses a failure, so the names of defects already tell versions apart. */
export const isCompared = ({ situation, plan, only }: FixedRun): boolean =>
  situation !== undefined && plan.faults.length > 0 && only !== 'liveness'

export class SituationLog {
  private readonly held = new Map<string, Map<Aspect, boolean>>()
  private readonly broken: BrokenSituation[] = []

  add({ situation, plan }: FixedRun, outcomes: AspectOutcomes): void {
    if (situation === undefined) return
    const name = situationName(situation)
    const held = this.held.get(name) ?? new Map<Aspect, boolean>()
    this.held.set(name, held)
    for (const aspect of ASPECTS) {
      const outcome = outcomes[aspect]
      if (outcome !== undefined) held.set(aspect, outcome === 'held' && held.get(aspect) !== false)
      if (outcome === 'broken') this.broken.push({ situation, aspect, plan })
    }
  }

  results(leaseMs: number): SituationResults {
    const lines = [...this.held]
      .map(([name, held]) => [name, ASPECTS.filter((one) => held.get(one)).join(' ')] as const)
      .filter(([, aspects]) => aspects !== '')
      .sort(([one], [other]) => (one < other ? -1 : 1))
    return { leaseMs, situations: Object.fromEntries(lines), broken: this.broken }
  }
}

/** Such a run, in a situation in which that aspect used to hold. */
export interface SuspectSituation extends BrokenSituation {
  /** Whether the old version lost the lock there, too, but told its holder. */
  readonly wasTold: boolean
}

/** The runs that break what used to hold. */
export const newlyBroken = (
  { situations }: HeldSituations,
  { broken }: SituationResults,
): readonly SuspectSituation[] => {
  const held = ({ situation }: BrokenSituation, aspect: Aspect): boolean =>
    situations[situationName(situation)]?.includes(aspect) === true
  return broken
    .filter((one) => held(one, one.aspect))
    .map((one) => ({ ...one, wasTold: held(one, 'told') }))
}

/** A version as far as its lease is concerned. */
interface Leased {
  readonly leaseMs: number
  readonly profile?: LockProfile | undefined
}

/** Whether the lease has changed, or the lock of a dead holder has only now begun to end, before or after a renewal. */
export const hasOtherLease = (before: Leased, after: Leased): boolean =>
  before.leaseMs !== after.leaseMs ||
  (before.profile?.afterCrashMs === null && after.profile?.afterCrashMs !== null) ||
  (before.profile?.renewedLeaseMs === null && typeof after.profile?.renewedLeaseMs === 'number')
