/** Notices an invariant that accepts data which no serial order of the jobs gives. That is a warning, because a semaphore allows such data. */

import type { Operation } from '#algorithms'
import type { TraceEvent } from '#sim'
import { INVARIANT_NODE } from '../../engine/plan/lock-setup.ts'
import type { Plan, ScenarioPlan } from '../../engine/plan/plan.ts'
import { jobRequestsIn, jobsIn } from '../../engine/requests/job-requests.ts'
import type { JobOfRun } from '../../engine/requests/job-requests.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { renumbered } from '../../engine/workloads/operation/renumbered.ts'
import { jobScene } from '../../plans/systematic/operation/job-scenes.ts'
import { shapesOfJob } from '../../plans/systematic/operation/swept-jobs.ts'

/** The values in a reply of Redis, PostgreSQL or a service. */
const valuesIn = (reply: unknown): readonly string[] => {
  if (typeof reply !== 'object' || reply === null || ArrayBuffer.isView(reply))
    return [String(reply)]
  if ('answers' in reply)
    return (reply.answers as readonly { cells?: unknown }[]).flatMap(({ cells = [] }) =>
      valuesIn(cells),
    )
  if ('status' in reply && 'body' in reply) return valuesIn(reply.body)
  return Object.values(reply).flatMap(valuesIn)
}

/** Dates, random ids and the names of machines. */
const VARYING = /\d{4}-\d\d-\d\d[\d T:.+Z-]*|client-\d+|[\w-]{20,}|(?=[\w-]*\d)[\w-]{10,}/g

/** The values that the invariant has read, in any order. */
const readIn = (events: readonly TraceEvent[]): readonly string[] =>
  jobRequestsIn(events.slice(events.findLastIndex(({ kind }) => kind === 'jobs-over')))
    .filter(({ asked }) => asked.node === INVARIANT_NODE)
    .flatMap(({ answered }) => valuesIn((answered?.body as { value?: unknown } | undefined)?.value))
    .flatMap((value) => value.replaceAll(VARYING, '…').match(/[\p{L}\p{N}_.…-]+/gu) ?? [])
    .sort()

/** Whether the invariant has waited or tried to write. */
export const hasActedIn = (events: readonly TraceEvent[]): boolean =>
  events.findLast((one) => one.kind === 'data-checked')?.actedUntilMs !== undefined

export const READS_NOTHING = 'the invariant reads no data, so it judges only what the jobs return'

const SHOWN_MAX = 4

/** The values that the other list lacks. */
const surplusText = (values: readonly string[], others: readonly string[]): string => {
  const left = [...others]
  const own = values.filter(
    (value) => !left.includes(value) || left.splice(left.indexOf(value), 1).length === 0,
  )
  return own.slice(0, SHOWN_MAX).join(', ') || 'less'
}

/** Returns a function that gives the warning for the full trace of a run in which the invariant held. */
export const watchWeakness = (runner: Runner, planOf: (scene: ScenarioPlan) => Plan) => {
  const operation = runner.algorithm as Operation
  const serial = (order: readonly number[], seed = 0) => {
    const plan = {
      ...planOf(jobScene(1, [2 * operation.observed.jobMs + 1_000 * (1 + seed)])),
      seed,
    }
    const inOrder = new Runner(renumbered(operation, order), runner)
    const { events } = inOrder.run(plan, 'trace', { checkers: [], lines: 'none' })
    const jobs = jobsIn(events).map((job) => ({ ...job, n: order[job.n - 1] }))
    return { read: readIn(events), jobs }
  }
  const orders = [serial([1, 2]), serial([2, 1])] as const
  const [{ read: usual }] = orders
  const isComparable = usual.join() === serial([1, 2], 1).read.join()

  /** A job that has given up may return, too. */
  const didItsWork = (job: JobOfRun): boolean =>
    job.hasReturned &&
    orders
      .flatMap(({ jobs }) => jobs)
      .some(
        (one) =>
          one.n === job.n &&
          one.text.replaceAll(VARYING, '') === job.text.replaceAll(VARYING, '') &&
          shapesOfJob({ ...job, requests: one.requests }).every((shape) =>
            shapesOfJob(job).includes(shape),
          ),
      )

  return (events: readonly TraceEvent[]): string | undefined => {
    const [jobs, read] = [jobsIn(events), readIn(events)]
    if (!operation.observed.readsData) return READS_NOTHING
    // What it reads while it polls or recovers work is not what it judges.
    if (hasActedIn(events)) return undefined
    if (!events.some(({ kind, node }) => kind === 'job-asks' && node === INVARIANT_NODE))
      return undefined
    if (!isComparable || jobs.length !== 2 || !jobs.every(didItsWork)) return undefined
    if (orders.some((order) => order.read.join() === read.join())) return undefined
    return `the invariant may be too weak: after two jobs it read ${surplusText(read, usual)} and passed, but if they run one after the other it reads ${surplusText(usual, read)}`
  }
}
