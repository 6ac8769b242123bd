/** How long the clients of a plan work, round by round. */

import type { Plan, PlanInput } from './plan.ts'
import type { WithSettings } from './workload-settings.ts'

type Workload = Plan['workload']
type Work = Pick<Workload, 'workMs' | 'roundsWorkMs' | 'scripts'>

/** The work of one round, counted from 0. */
export const workMsOfRound = ({ workMs, roundsWorkMs }: Work, round: number): number =>
  roundsWorkMs?.[round] ?? workMs

/** The longest work that a workload names. */
export const longestWorkMs = ({ workMs, roundsWorkMs = [], scripts = [] }: Work): number =>
  [...roundsWorkMs, ...scripts.flat().map((turn) => turn.workMs ?? 0)].reduce(
    (longest, ms) => Math.max(longest, ms),
    workMs,
  )

/** The work of one client in so many rounds. */
export const totalWorkMs = ({ workMs, roundsWorkMs = [] }: Work, rounds: number): number =>
  roundsWorkMs.slice(0, rounds).reduce((sum, ms) => sum + ms - workMs, rounds * workMs)

/** The workload with the work of every round changed. */
export const withEachWork = (workload: Workload, change: (ms: number) => number): Workload => {
  const { workMs, roundsWorkMs } = workload
  return {
    ...workload,
    workMs: change(workMs),
    ...(roundsWorkMs === undefined ? {} : { roundsWorkMs: roundsWorkMs.map((ms) => change(ms)) }),
  }
}

/** The time that the settings give each round; undefined if a round follows the one before. */
export const roundMsOf = ({ due }: WithSettings): number | undefined => due?.everyMs

/** When the client with this index begins; the last time applies to all further clients. */
export const startOf = (startMs: readonly number[], index: number): number =>
  (startMs[index] ?? startMs.at(-1)) as number

/** Whether the clients of a plan follow scripts, as in the systematic runs of the examination. */
export const isScripted = ({ workload }: Pick<PlanInput, 'workload'>): boolean =>
  workload?.scripts !== undefined
