/** Runs real code as three jobs of one process that start at the same time. */

import type { TraceEvent } from '#sim'
import '../../../runs/user-code/load/node-host.ts'
import { loadRealLock } from '../../../runs/real-code/adapter/load-real-lock.ts'
import { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'

export const runJobs = (file: string, exportName?: string, input: Partial<PlanInput> = {}) => {
  const { lock: algorithm } = loadRealLock(file, file, exportName)
  const workload = { clientsPerProcess: 3, startMs: [0, 0, 0], workMs: 100, ...input.workload }
  const plan = {
    format: PLAN_FORMAT,
    algorithm: algorithm.name,
    clients: 3,
    rounds: 1,
    ...input,
    workload,
  }
  const events: TraceEvent[] = []
  const { verdicts } = run(parsePlan(plan), { algorithm, record: (one) => events.push(one) })
  const jobs = events.filter(({ kind }) => kind === 'acquiring')
  return {
    verdicts: Object.fromEntries(verdicts.map((one) => [one.guarantee, one.verdict])),
    writers: events.flatMap((one) => (one.kind === 'store-written' ? one.client : [])).sort(),
    notes: events.flatMap((one) => (one.kind === 'note' ? one.text : [])),
    /** For each request with the text `job-<n>`: whether it is attributed to the n-th call of acquire. */
    areOwn: events.flatMap((one) => {
      const found = one.kind === 'request-sent' && /job-(\d+)/.exec(JSON.stringify(one.body))
      return found ? jobs[Number(found[1]) - 1]?.node === one.node : []
    }),
  }
}
