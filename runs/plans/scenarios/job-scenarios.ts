/** Scenarios for an operation: a trouble hits a request of its first job. */

import type { Operation } from '#algorithms'
import type { ScenarioPlan, Skip } from '../../engine/plan/plan.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import { troublesOf } from '../../engine/workloads/operation/job-troubles.ts'
import type { JobTroubleName } from '../../engine/workloads/operation/job-troubles.ts'
import {
  longMsOf,
  overtakeMsOf,
  timesOf,
  withOperationLimits,
} from '../../engine/workloads/operation/operation-times.ts'

/** The plans of a scenario for an operation, one for each request that it may hit; or why it does not apply. */
export type JobPlans = (
  operation: Operation,
  stated: StatedOptions,
) => readonly ScenarioPlan[] | Skip

const REQUESTS_MAX = 48
/** Two clients cannot overfill a semaphore, so more are tried after them. */
const CROWD = 4

/** The requests of the first job, from its last but one backwards: that is mostly the write, and the last one the release. */
const aimsOf = ({ observed }: Operation) => {
  const requests = observed.jobs[0]?.requests ?? []
  const aims = requests.flatMap(({ nth, atMs }) => {
    const together = requests.filter((one) => one.atMs === atMs)
    return together[0]?.nth === nth
      ? { nth, atMs, to: [...new Set(together.map(({ to }) => to))] }
      : []
  })
  return [...aims.slice(-REQUESTS_MAX, -1).reverse(), ...aims.slice(-1)]
}

/** Plans with the last of these troubles that can happen. The other clients come while the job is held up. */
export const troubledJobs =
  (names: readonly JobTroubleName[], skip = 'it has no servers'): JobPlans =>
  (operation, stated) => {
    const trouble = troublesOf(operation, { stated }).findLast(({ name }) => names.includes(name))
    if (trouble === undefined) return { skip }
    const { clients = CROWD, observed } = operation
    const isLate = trouble.ending === 'late'
    const lengthsMs = isLate
      ? observed.waitsMs.map((ms) => longMsOf(operation, ms))
      : [timesOf(operation).raceMs]
    const plans = lengthsMs.flatMap((forMs) =>
      aimsOf(operation).map((aim) => {
        const startMs = Math.ceil(aim.atMs + (isLate ? forMs - overtakeMsOf(operation) : forMs / 4))
        return withOperationLimits(operation, {
          ...trouble.at({ ...aim, client: 'client-1', forMs }),
          clients: 2,
          workload: { startMs: [0, startMs] },
        })
      }),
    )
    return [...plans, ...plans.map((plan) => ({ ...plan, clients }))]
  }
