/** Runs a draft of an operation without faults. */

import type { TraceEvent } from '#sim'
import { relativeReference } from '../../../files/module-path.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { isClient } from '../../../engine/plan/lock-setup.ts'
import { runCalm } from '../../adapter/calm-run.ts'
import { inspectModule } from '../../adapter/module.ts'
import { refusing, unobservedLock } from '../../adapter/observe.ts'
import { ONE_JOB, unobservedOperation } from '../../adapter/operation/observe-operation.ts'
import { whyFailing } from '../../adapter/operation/unfit-operation.ts'
import { jobRequestsIn } from '../../../engine/requests/job-requests.ts'
import type { JobRequest } from '../../../engine/requests/job-requests.ts'
import { serverErrorsIn } from '../search/trial-run.ts'
import { tablesOf } from './schema.ts'

export interface JobTrial extends Pick<InputError, 'code'> {
  readonly events: readonly TraceEvent[]
  /** Those of the process of the job. */
  readonly requests: readonly JobRequest[]
  readonly serverErrors: readonly string[]
  /** The addresses of the Redis servers, in their order. */
  readonly redisEndpoints: readonly string[]
  /** The SQL that has created the tables. */
  readonly schema: string
  /** Why `setup` or the job does not work. */
  readonly problem: string | undefined
  /** Whether locksim has ended the run, for example at a statement that it does not model. */
  readonly isRefused?: true
}

/** @param jobs how many run, one after the other */
export const tryJob = (module: string, jobs = 1): JobTrial => {
  const path = relativeReference(module)
  let events: TraceEvent[] = []
  let schema = ''
  // A run that ends with an error returns no events.
  const watch = () => {
    events = []
    return [{ look: () => undefined, see: (event: TraceEvent) => void events.push(event) }]
  }
  const seen = () => ({
    events,
    schema,
    requests: jobRequestsIn(events).filter(({ asked }) => isClient(asked.node)),
    serverErrors: serverErrorsIn(events),
  })
  try {
    return refusing(path, () => {
      const { declared, form, functions, settings } = inspectModule(path, module)
      const exported = { name: 'job', exportName: undefined, form, functions, settings }
      const lock = unobservedOperation(unobservedLock(module, declared, exported))
      // This throws if that SQL fails, and nothing later may read it then.
      tablesOf(lock.tables)
      schema = lock.tables
      const workload = { scripts: [Array.from({ length: jobs }, () => ({}))] }
      const calm = runCalm(lock, watch, { plan: { ...ONE_JOB, workload } })
      return { ...seen(), redisEndpoints: calm.endpoints.redis, problem: whyFailing(lock, calm) }
    })
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    return {
      ...seen(),
      redisEndpoints: [],
      problem: error.message,
      code: error.code,
      isRefused: true,
    }
  }
}
