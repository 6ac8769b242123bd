/** A run without faults of code whose lock is not known yet, or not completely. */

import type { AnyLock } from '#algorithms'
import { sleep } from '#sim'
import type { TraceEvent } from '#sim'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { runTrial } from '../../engine/runner/trial.ts'
import { byService } from './backends/backend.ts'
import { realLock } from './real-lock.ts'
import type { RealLock } from './real-lock.ts'
import { EndpointSearch, usualBackend } from './backends/endpoints.ts'
import type { Endpoints, BackendViews, BackendWatch } from './backends/backend.ts'
import { isClient } from '../../engine/plan/lock-setup.ts'
import { Runner } from '../../engine/runner/runner.ts'

/** More servers than any lock uses. */
const SERVERS_MAX = 9
const HORIZON_MS = 120_000
/** Some locks refuse until they are connected. */
const RETRY_MS = 1_000
/** Time for a request that `release` does not wait for, even on a new connection. */
const LATE_RELEASE_MS = 20

/** A first round that is not observed, and time to connect after it. */
const WARM_UP = { roundsWorkMs: [0], thinkMs: RETRY_MS }

/** How the clients of such a run behave. */
export interface CalmWorkload {
  readonly workMs?: number
  /** When each client starts; by default there is one. */
  readonly startMs?: number[]
  readonly seed?: number
  /** Replaces the whole plan. */
  readonly plan?: Partial<PlanInput>
  /** Ends the run early. It gets the events so far, after each fact. */
  readonly until?: (events: readonly TraceEvent[]) => boolean
}

/** What such a run has shown. */
export interface CalmResult<Watches = unknown> {
  readonly endpoints: Endpoints
  readonly events: readonly TraceEvent[]
  readonly watches: Watches
}

/** Each client takes the lock once, works and releases it. `watch` is called again if the run has to be repeated. */
export const runCalm = <Watches extends readonly BackendWatch[]>(
  lock: RealLock,
  watch: () => Watches,
  workload: CalmWorkload = {},
): CalmResult<Watches> => {
  const { workMs = 100, startMs, seed } = workload
  const search = new EndpointSearch(lock)
  const { service: usual } = usualBackend(lock)
  const watches = watch()
  const events: TraceEvent[] = []
  const plain = realLock(lock, search.find)
  const watched = {
    ...plain,
    semaphore: undefined,
    needs: { ...plain.needs, ...(lock.replicas?.service !== usual && { [usual]: SERVERS_MAX }) },
    *release(...given: Parameters<AnyLock['release']>) {
      const outcome = yield* plain.release(...given)
      if (lock.freesLate === true) yield* sleep(LATE_RELEASE_MS)
      return outcome
    },
    holders: (used: Partial<BackendViews>) => {
      const views = { ...byService(lock.backends, () => []), ...used }
      // A full trace also asks about each server alone.
      if (views[usual][0]?.node === views[usual][1]?.node) return []
      for (const one of watches) one.look(views, events.at(-1)?.atMs ?? 0)
      return []
    },
  } as unknown as AnyLock
  const skipsFirst = lock.skipsFirstLock === true
  const warm = new Set<string>()
  const plan: Partial<PlanInput> = {
    clients: startMs?.length ?? 1,
    seed,
    rounds: skipsFirst ? 2 : 1,
    workload: { workMs, retryMs: RETRY_MS, startMs, ...(skipsFirst && WARM_UP) },
    horizonMs: HORIZON_MS + workMs + (startMs?.at(-1) ?? 0),
  }
  runTrial(new Runner(watched), workload.plan ?? plan, {
    ...(workload.plan && { lines: 'none' }),
    until: () => search.isOutdated || workload.until?.(events) === true,
    record(event) {
      if (skipsFirst && isClient(event.node) && !warm.has(event.node)) {
        if (event.kind === 'released') warm.add(event.node)
        return
      }
      events.push(event)
      for (const one of watches) one.see(event)
    },
  })
  if (!search.isOutdated) return { endpoints: search.endpoints, events, watches }
  const endpoints = { ...search.endpoints, [usual]: lock.endpoints[usual] }
  return runCalm({ ...lock, endpoints }, watch, workload)
}
