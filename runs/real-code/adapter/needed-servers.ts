/** The servers on which real code is observed, if a single one with its default settings is not enough. */

import { countOf } from '#checkers'
import { SimulationError } from '#sim'
import { omitted } from '../../engine/plan/defaults.ts'
import type { CalmResult } from './calm-run.ts'
import { lineFor } from './module-exports.ts'
import type { Declared } from './module-exports.ts'
import type { RealLock } from './real-lock.ts'

/** Unless the module says how many there are, one replica more than it waits for may lack the lock. */
const replicasFor = (
  { backends }: RealLock,
  declared: Declared,
  { endpoints, events }: CalmResult,
  isGranted: boolean,
): RealLock['replicas'] => {
  const backend = Object.values(backends).find(({ service }) => endpoints[service].length > 0)
  const awaited = isGranted ? 0 : (backend?.replicasAwaitedIn?.(events) ?? 0)
  if (backend === undefined || (declared.replicas ?? awaited) === 0) return undefined
  const { service } = backend
  const { replicas: count = awaited + 1 } = declared
  if (backend.serversFor(endpoints[service]) > 1)
    throw new SimulationError(
      `replicas of several independent servers are not modelled; it connected to ${endpoints[service].join(', ')}`,
    )
  if (count < awaited)
    throw new SimulationError(
      `it waits for ${countOf(awaited, 'replica')}, but its server has ${count}; use ${lineFor(`replicas: ${awaited}`)}`,
    )
  return { service, count, awaited }
}

/**
 * The lock with the servers for another look; undefined if there is nothing to add. The facts in its module are added only if it needs
 * them, because a pooler may break the lock, and that is for the examination to report.
 */
export const withNeededServers = (
  lock: RealLock,
  declared: Declared,
  calm: CalmResult,
  isGranted: boolean,
): RealLock | undefined => {
  const replicas = lock.replicas ? undefined : replicasFor(lock, declared, calm, isGranted)
  if (replicas !== undefined) return { ...lock, endpoints: calm.endpoints, replicas }
  if (isGranted || lock.observedWith !== undefined || declared.service === undefined)
    return undefined
  return { ...lock, observedWith: omitted(declared.service, 'replication') }
}
