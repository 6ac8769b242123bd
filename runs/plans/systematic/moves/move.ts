/** The contract of a move, and the edits of a scene that moves consist of. */

import { givesOf } from '#algorithms'
import type { AnyFaultPlan } from '#sim'
import type { LockSetup, MeasuredLock, ServerGroup } from '../../../engine/plan/lock-setup.ts'
import { ownOptionsOf } from '../../../engine/plan/lock-setup.ts'
import type { ScriptTurn } from '../../../engine/plan/plan.ts'
import type { StatedOptions } from '../../../engine/plan/service-options.ts'
import type { Scene, SceneTimes } from '../scene.ts'
import type { MoveName } from '../situation-words.ts'
import type { FixedRun } from '../search/fixed-run.ts'
import type { AttemptSite, HoldSite, Sites } from '../search/sites.ts'

/** An edit must leave the run as it is up to its site, or the move would miss. */
export type SceneEdit = (scene: Scene) => Scene

/** A fault or a change of the workload, together with the clients that would suffer from it. */
export interface Move extends Pick<FixedRun, 'seeks' | 'testsWakeUp' | 'only'> {
  readonly name: MoveName
  /** Tells apart the moves of one name at one site. */
  readonly variant?: string | number | undefined
  /** Beyond the first level, it comes so many ranks after the likeliest moves. */
  readonly cost: number
  readonly edits: readonly SceneEdit[]
  /** Whether its run gets no children. */
  readonly isLeaf?: boolean
  /** A pause or a delay. Its run shows where else it can end. */
  readonly holdUp?: {
    readonly fromMs: number
    readonly forMs: number
    faults(forMs: number): readonly AnyFaultPlan[]
  }
}

/** The lock that is searched. */
export interface SearchedLock {
  readonly setup: LockSetup
  readonly measured: MeasuredLock
  readonly times: SceneTimes
  /** What the user has stated about its servers. */
  readonly stated?: StatedOptions
}

/** The run whose sites get the moves. */
export interface ParentRun extends SearchedLock {
  readonly scene: Scene
  readonly sites: Sites
}

/** The options with which these servers start in its runs. */
export const optionsOf = ({ setup, stated }: SearchedLock, group: ServerGroup) => ({
  ...ownOptionsOf(setup, group),
  ...stated,
})

/** The errors with which these servers can refuse a request while they are healthy. */
export const errorsOf = (lock: SearchedLock, group: ServerGroup): readonly string[] =>
  group.definition.refusals?.(optionsOf(lock, group)) ?? []

/** Whether the lock tells its holder until when it may work. */
export const givesValidity = ({ setup }: SearchedLock): boolean =>
  givesOf(setup.algorithm, setup.parameters).validity

export const moveOf = (name: MoveName, cost: number, ...edits: readonly SceneEdit[]): Move => ({
  name,
  cost,
  edits,
})

export const leaf = (move: Move): Move => ({ ...move, isLeaf: true })

/** These moves rarely show more in a deeper run than in the first level. */
export const FIRST_LEVEL_COST = 12

/** Such a move, whose run gets no children. */
export const firstLevelMove = (
  name: MoveName,
  variant: string | undefined,
  ...edits: readonly SceneEdit[]
): Move => leaf({ ...moveOf(name, FIRST_LEVEL_COST, ...edits), variant })

export const inject =
  (faults: readonly AnyFaultPlan[]): SceneEdit =>
  (scene) => ({ ...scene, faults: [...(scene.faults ?? []), ...faults] })

/** The scene after a move, with the full length of its hold-up. */
export const applied = (scene: Scene, { edits, holdUp }: Move): Scene =>
  [...edits, ...(holdUp ? [inject(holdUp.faults(holdUp.forMs))] : [])].reduce(
    (one, edit) => edit(one),
    scene,
  )

export const amend =
  (fields: Partial<Scene>): SceneEdit =>
  (scene) => ({ ...scene, ...fields })

/** A further client asks. */
export const arrive =
  (job: ScriptTurn): SceneEdit =>
  (scene) => ({ ...scene, scripts: [...scene.scripts, [job]] })

const editScript =
  ({ who, turn }: AttemptSite, edit: (jobs: ScriptTurn[]) => ScriptTurn[]): SceneEdit =>
  (scene) => {
    const jobs = scene.scripts[who] ?? []
    const length = Math.max(jobs.length, turn + 1)
    const filled = Array.from({ length }, (_, index) => jobs[index] ?? {})
    return { ...scene, scripts: scene.scripts.with(who, edit(filled)) }
  }

export const changeJob = (attempt: AttemptSite, fields: ScriptTurn): SceneEdit =>
  editScript(attempt, (jobs) => jobs.with(attempt.turn, { ...jobs[attempt.turn], ...fields }))

/** After this job, its client does these and no others. */
export const followWith = (attempt: AttemptSite, ...next: readonly ScriptTurn[]): SceneEdit =>
  editScript(attempt, (jobs) => [...jobs.slice(0, attempt.turn + 1), ...next])

/** The read and the write of the work take a round trip each. */
const STORE_MS = 4

/** The holder begins to release at this time. */
export const endWorkAt = (hold: HoldSite, atMs: number): SceneEdit =>
  changeJob(hold, { workMs: Math.max(1, atMs - hold.enteredMs - STORE_MS) })

/** The next client has the lock by then, and still works. */
export const beyondLease = ({ leaseMs }: SceneTimes): number => Math.ceil(1.3 * leaseMs)

/** Longer than the usual timeouts. */
export const outageMs = (times: SceneTimes): number => Math.max(beyondLease(times), 15_000)

/** Longer than all retries of a client with its default settings. */
export const LONG_OUTAGE_MS = 100_000

/** More than a pool has connections by default. */
export const MANY_HOLDS = 12
