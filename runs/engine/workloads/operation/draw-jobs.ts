/** Random plans for an operation: several clients, and up to three troubles at their requests. */

import type { ObservedRequest, Operation } from '#algorithms'
import { pickMs, pickOne } from '#sim'
import type { AnyFaultPlan, Stream } from '#sim'
import { isDefect } from '../../endings/endings.ts'
import type { ScenarioPlan, Skip } from '../../plan/plan.ts'
import { stallsIn } from '../aimed-faults.ts'
import type { Shape } from '../workload.ts'
import { troublesOf } from './job-troubles.ts'
import type { PossibleTrouble, TroubleLimits } from './job-troubles.ts'
import {
  briefWaitsOf,
  longMsOf,
  shortMsOf,
  timesOf,
  withOperationLimits,
} from './operation-times.ts'

const CALM_ONE_IN = 4

/** Clients whose jobs overlap. */
export const drawCrowd = ({ observed, clients: most = 4 }: Operation, stream: Stream) => {
  const { jobMs } = observed
  const clients = pickOne(stream, [2, 2, 3, 3, most])
  const withinMs = pickOne(stream, [0, jobMs / 4, jobMs, 2 * jobMs])
  return {
    clients,
    rounds: pickOne(stream, [1, 1, 1, 2]),
    workload: {
      startMs: Array.from({ length: clients }, (_, index) => index && pickMs(stream, 0, withinMs)),
      thinkMs: pickOne(stream, [0, jobMs]),
    },
    network: { latencyMs: { minMs: 0.5, maxMs: pickOne(stream, [1.5, 1.5, 5]) } },
  } satisfies Shape
}

/** A supervisor starts a crashed client again, so that it does its further jobs. */
const withRestart = (fault: AnyFaultPlan, forMs: number): AnyFaultPlan =>
  fault.kind === 'crash' ? { forMs, ...fault } : fault

/** Only the first trouble may be a limit, so that a failure never needs two of them for its name. */
const drawTroubled = (
  operation: Operation,
  stream: Stream,
  troubles: readonly PossibleTrouble[],
  clientsPerProcess: number,
): ScenarioPlan => {
  const { jobs, jobMs } = operation.observed
  const crowd = drawCrowd(operation, stream)
  const [shortMs, { raceMs }] = [shortMsOf(operation), timesOf(operation)]
  const longMs = longMsOf(operation, pickOne(stream, briefWaitsOf(operation)))
  const requests = jobs.slice(0, crowd.rounds).flatMap((job) => job.requests)
  const aim = (trouble: PossibleTrouble, client: number, retries: number) => {
    const { nth, to, stallPoints }: ObservedRequest = pickOne(stream, requests)
    const forMs = trouble.ending === 'late' ? longMs : pickOne(stream, [shortMs, shortMs, raceMs])
    const inside = trouble.kind === 'stall' &&
      stallPoints && { point: pickOne(stream, stallsIn([{ stallPoints }])) }
    return trouble.at({
      client: `client-${client}`,
      nth: nth + retries,
      to: [to],
      forMs,
      ...inside,
    })
  }
  const main = pickOne(stream, troubles)
  const first = aim(main, 1, 0)
  // With a replica, the servers have other names.
  const mild = troubles.filter(({ ending, name }) =>
    first.servers === undefined
      ? isDefect(ending) || (ending === 'late' && main.ending === 'late')
      : name === 'race',
  )
  // The first client of a process states all its requests.
  const drawClient = () =>
    1 + clientsPerProcess * stream.pick(Math.ceil(crowd.clients / clientsPerProcess))
  const others = Array.from({ length: mild.length && pickOne(stream, [0, 0, 1, 1, 2]) }, () =>
    aim(pickOne(stream, mild), drawClient(), pickOne(stream, [0, 0, 1, 2])),
  )
  // Most rivals of a job that is gone for long come when its lease is over, and need not poll.
  const isLater = (main.ending === 'late' || main.name === 'crash') && stream.pick(4) !== 0
  const laterMs = isLater ? longMs - pickMs(stream, 0, 3 * jobMs) : 0
  const startMs = crowd.workload.startMs.map((ms, index) => index && ms + laterMs)
  return {
    ...crowd,
    ...first,
    workload: { ...crowd.workload, startMs },
    faults: [first, ...others].flatMap(({ faults }) =>
      faults.map((one) => withRestart(one, shortMs)),
    ),
  }
}

/** A function that draws a plan, or the reason why the class of faults `under` does not apply. */
export const jobPlanDrawer = (
  operation: Operation,
  { under, ...limits }: TroubleLimits & { readonly under?: string | undefined },
): ((stream: Stream) => ScenarioPlan) | Skip => {
  // Stalls are drawn only by name, so that each seed keeps its plan.
  const troubles = troublesOf(operation, limits).filter((one) =>
    under ? one.under === under : one.kind !== 'stall' || limits.kinds !== undefined,
  )
  if (troubles.length === 0 && under !== undefined && under !== 'none')
    return { skip: 'it is an operation, for which this fault is not tried' }
  return (stream) => {
    const isCalm = troubles.length === 0 || (!under && stream.pick(CALM_ONE_IN) === 0)
    const clientsPerProcess =
      operation.sharesProcess === true && stream.pick(isCalm ? 3 : 6) === 0 ? 2 : 1
    const plan = isCalm
      ? drawCrowd(operation, stream)
      : drawTroubled(operation, stream, troubles, clientsPerProcess)
    return withOperationLimits(operation, {
      ...plan,
      workload: { ...plan.workload, clientsPerProcess },
    })
  }
}
