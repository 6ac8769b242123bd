/** The errors with which healthy servers refuse the requests of real code in the fixed runs. */

import type { AnyFaultPlan } from '#sim'
import { STORE } from '../../engine/plan/lock-setup.ts'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'
import { isRead } from '../../engine/requests/traced-requests.ts'
import type { TracedRequest, TracedRun } from '../../engine/requests/traced-requests.ts'
import { FIRST } from './scene.ts'
import type { Scene, SceneTimes } from './scene.ts'
import { outageMs } from './troubles.ts'
import type { AimedTrouble } from './troubles.ts'

/** The errors that this kind of request meets. `isStrict`: its lock asks for a snapshot. */
const errorsFor = (request: TracedRequest, isStrict: boolean): readonly string[] => {
  const { shape } = request
  if (!shape.startsWith('query ')) {
    if (isRead(request)) return ['LOADING']
    return shape.startsWith('evalsha ') ? ['MISCONF', 'NOSCRIPT'] : ['MISCONF']
  }
  // These never wait, so no timeout cancels them.
  if (/^query \s*(?:begin|start|rollback|set)\b|advisory_unlock/i.test(shape)) return []
  return [
    ...(/^query \s*(?:commit|end)\b/i.test(shape) ? [] : ['57014']),
    ...(isStrict ? ['40001'] : []),
  ]
}

/** One request of the first client is refused by these servers. */
export const refusalsAt = (
  request: TracedRequest,
  servers: readonly string[],
  alone: TracedRun,
): readonly AimedTrouble[] => {
  if (alone.result.algorithm.isRealCode !== true) return []
  const isStrict = alone.requests.some(({ shape }) => /serializable|repeatable read/i.test(shape))
  const at = request.atMs + 0.5
  return errorsFor(request, isStrict).map((error) => ({
    forMs: 0,
    faults: servers.map((node) => ({ kind: 'refuse', node, error, at, from: FIRST })),
  }))
}

/** So many attempts fail that a pool runs out, if each of them keeps its connection. */
const POLLS = 16

/** Two clients ask while the servers of the lock keep giving one error. And a host fails once during the work. */
export function* refusalScenes(times: SceneTimes, setup: LockSetup): Generator<Scene> {
  const {
    algorithm,
    parameters,
    groups: [group],
  } = setup
  if (algorithm.isRealCode !== true || group === undefined) return
  const { readyMs, heldMs, usualMs, leaseMs } = times
  const { definition, nodes, service } = group
  const jobs = [{ atMs: heldMs + 2, workMs: usualMs }]
  const options = {
    ...(definition.options as object),
    ...algorithm.services?.(parameters as never)[service],
  }
  // A server that has lost its scripts takes them again at once.
  for (const error of definition.refusals?.(options).filter((one) => one !== 'NOSCRIPT') ?? []) {
    const lasting = {
      kind: 'refuse',
      error,
      at: Math.ceil(heldMs),
      forMs: outageMs(leaseMs),
    } as const
    yield {
      scripts: [jobs, jobs],
      faults: nodes.map((node) => ({ ...lasting, node })),
      polls: POLLS,
    }
  }
  if ((algorithm.observedWork?.requests.length ?? 0) === 0) return
  const at = { node: FIRST, event: 'granted' } as const
  const fault: AnyFaultPlan = { kind: 'refuse', node: STORE, error: '500', at, from: FIRST }
  yield { scripts: [[{ atMs: readyMs }], jobs], faults: [fault] }
}
