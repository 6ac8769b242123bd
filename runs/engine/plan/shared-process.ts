/** Which clients of a plan are jobs of one process, in words. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { listOf, numberedNames } from '#sim'
import type { Plan } from './plan.ts'
import { KIND_WORDS } from './run-kinds.ts'
import type { RunKind } from './run-kinds.ts'

/** More clients than this are not named. */
const NAMED_MAX = 3

/** Whether clients of the plan share the memory of a process. A saved trace is shown without its lock. */
export const isProcessShared = (plan: Plan, algorithm: AnyAlgorithm | undefined): boolean =>
  Math.min(plan.clients, plan.workload.clientsPerProcess) > 1 &&
  (algorithm === undefined
    ? algorithms.every(({ name }) => name !== plan.algorithm)
    : algorithm.sharesProcess === true)

/** "client-1 and client-2 are jobs of one process"; nothing if each client has its own. */
export const sharingWords = (
  plan: Plan,
  algorithm: AnyAlgorithm | undefined,
  kind: RunKind = 'lock',
): readonly string[] => {
  if (!isProcessShared(plan, algorithm)) return []
  const jobs = Math.min(plan.clients, plan.workload.clientsPerProcess)
  const { sharing } = KIND_WORDS[kind]
  if (sharing !== undefined) return [sharing(jobs)]
  const first =
    jobs > NAMED_MAX ? `client-1 to client-${jobs}` : listOf(numberedNames('client', jobs))
  const rest = plan.clients - jobs
  const others =
    rest < 2
      ? ''
      : rest === 2
        ? `, as are client-${jobs + 1} and client-${jobs + 2}`
        : `, and the others share processes too`
  return [`${first} are jobs of one process${others}`]
}
