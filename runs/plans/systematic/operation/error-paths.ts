/** The deeper runs of an operation: faults at the requests that a job sends only after an earlier fault. */

import type { Operation } from '#algorithms'
import type { FactEvent } from '#sim'
import type { ScenarioPlan } from '../../../engine/plan/plan.ts'
import { jobsIn, onlyReads } from '../../../engine/requests/job-requests.ts'
import type {
  JobTroubleName,
  PossibleTrouble,
} from '../../../engine/workloads/operation/job-troubles.ts'
import { longMsOf, shortMsOf } from '../../../engine/workloads/operation/operation-times.ts'
import { laterStepsOf, overtakingAt, withFaults } from './job-scenes.ts'
import { kindOfJobRequest, shapesOfJob } from './swept-jobs.ts'

/** A further move in a finished run. */
interface JobMove {
  readonly trouble: PossibleTrouble
  /** The kind of the request that it hits, and the names of that site. */
  readonly kind: string
  readonly names: readonly string[]
  readonly cost: number
  readonly scene: ScenarioPlan
}

/** The faults that are tried there, the likeliest first. */
const TRIED: readonly JobTroubleName[] = ['race', 'crash', 'pause', 'reply-lost', 'stall']

/** The kinds of requests that jobs send without a fault. */
export const usualKindsOfJobs = ({ observed }: Operation): ReadonlySet<string> =>
  new Set(observed.jobs.flatMap(shapesOfJob))

/** Each move brings a rival that overtakes the job. */
export function* errorPathMoves(
  operation: Operation,
  troubles: readonly PossibleTrouble[],
  scene: ScenarioPlan,
  facts: readonly FactEvent[],
): Generator<JobMove> {
  const timeOf = (wanted: string) => facts.findLast(({ kind }) => kind === wanted)?.atMs
  const sinceMs = (timeOf('fault-began') ?? Infinity) - (timeOf('data-prepared') ?? 0)
  const { scripts = [] } = scene.workload ?? {}
  const usual = usualKindsOfJobs(operation)
  const paths = operation.observed.jobs.map((job) => job.requests.map(kindOfJobRequest).join())
  for (const job of jobsIn(facts)) {
    for (const step of laterStepsOf(job).filter(({ atMs }) => atMs > sinceMs)) {
      const kind = kindOfJobRequest(step)
      const pair = [job.requests.findLast(({ nth }) => nth < step.nth) ?? step, step]
        .map(kindOfJobRequest)
        .join()
      if (paths.some((path) => path.includes(pair))) continue
      for (const trouble of troubles.filter(({ name }) => TRIED.includes(name))) {
        if (trouble.kind === 'stall' && !/\bselect\b/i.test(step.text)) continue
        const longMs = longMsOf(operation, operation.observed.waitsMs[0] ?? 0)
        const forMs = trouble.ending === 'race' ? shortMsOf(operation) : longMs
        const rival = [{ atMs: Math.ceil(overtakingAt(operation, step, forMs)) }]
        const { faults } = trouble.at({ ...step, client: job.client, forMs })
        const workload = { ...scene.workload, scripts: [...scripts, rival] }
        yield {
          trouble,
          kind,
          names: [pair, `${pair} ${scene.faults?.at(-1)?.kind}`],
          cost: TRIED.indexOf(trouble.name) + Number(usual.has(kind)) + 2 * Number(onlyReads(step)),
          scene: withFaults({ ...scene, clients: scripts.length + 1, workload }, ...faults),
        }
      }
    }
  }
}
