/** What a workload brings to the search: its roots, its own moves, and how its scenes become plans. */

import type { Plan } from '../../../engine/plan/plan.ts'
import type { TracedRun } from '../../../engine/requests/traced-requests.ts'
import type { Move, ParentRun, SearchedLock } from '../moves/move.ts'
import type { Scene } from '../scene.ts'
import type { MoveName, RootName } from '../situation-words.ts'
import type { HoldSite, RequestPhase, RequestSite } from '../search/sites.ts'

export type SiteKind = RequestPhase | 'hold' | 'end' | 'job'

/** A scene to which no single move leads. */
export interface SearchRoot {
  readonly name: RootName
  readonly scene: Scene
  /** The moves of the first level, by kind of site. All other pairs compete for the budget. A root without it has no children. */
  readonly first?: { readonly [Kind in SiteKind]?: readonly string[] | 'all' }
  /** Those for the requests of a successful attempt that are not the first of their kind. */
  readonly repeated?: readonly MoveName[]
  /** The indexes of the client and the job at whose sites they apply; 0 if left out. */
  readonly focus?: number
  readonly turn?: number
  /** Whether its faults only bring about the state in which a hold begins, so that its work is tried even if they are ruled out. */
  readonly isState?: boolean
  /** A further root, if its run shows that this one was too small. */
  larger?(run: TracedRun): SearchRoot | undefined
}

export interface WorkloadSearch extends SearchedLock {
  readonly roots: readonly SearchRoot[]
  planOf(scene: Scene): Plan
  /** The job that belongs to a time, if clients do not simply do one after the other. */
  readonly turnAt?: (ms: number) => number
  /** The usual moves that its clients cannot follow. */
  readonly without?: readonly string[]
  atRequest?(site: RequestSite, parent: ParentRun): Iterable<Move>
  atHold?(hold: HoldSite, parent: ParentRun): Iterable<Move>
}
