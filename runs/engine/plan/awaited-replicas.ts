/** Real code that runs on a primary with replicas in every plan, such as a lock that sends WAIT. */

import type { AnyAlgorithm } from '#algorithms'
import { countOf } from '#checkers'
import { InputError } from './errors.ts'
import type { LockSetup, ServerGroup } from './lock-setup.ts'
import type { Plan } from './plan.ts'
import { optionsInRun } from './service-options.ts'

/** Whether its usual servers are a primary and its replicas, and not a quorum. */
export const hasOwnReplicas = ({ realCode }: AnyAlgorithm): boolean =>
  realCode?.observed.awaitedReplicas !== undefined

const checkReadReplicas = (setup: LockSetup, plan: Plan): void => {
  const { name, realCode } = setup.algorithm
  const readReplicas = realCode?.observed.readReplicas
  if (readReplicas === undefined) return
  const group = setup.groups.find(({ nodes }) => readReplicas.every((node) => nodes.includes(node)))
  if (group !== undefined && optionsInRun(setup, plan, group)['replication'] !== 'none') return
  throw new InputError(
    `${name} has readReplicas, so it needs ${readReplicas.length + 1} servers with replication; leave out ${group ? 'replication=none' : '--servers'}`,
  )
}

/**
 * Refuses a plan in which nobody could get the lock.
 *
 * @throws InputError with the flags that give it enough replicas
 */
export const checkReplicas = (setup: LockSetup, plan: Plan): void => {
  const { name, realCode } = setup.algorithm
  const { awaitedReplicas = 0 } = realCode?.observed ?? {}
  checkReadReplicas(setup, plan)
  if (awaitedReplicas === 0) return
  const group = setup.groups[0] as ServerGroup
  const { replication } = optionsInRun(setup, plan, group)
  const replicas = replication === 'none' ? 0 : group.nodes.length - 1
  if (replicas >= awaitedReplicas) return
  const flags = [
    ...(group.nodes.length > awaitedReplicas ? [] : [`--servers ${awaitedReplicas + 1}`]),
    '--service replication=asynchronous',
  ]
  throw new InputError(
    `${name} waits for ${countOf(awaitedReplicas, 'replica')}, but its server has ${replicas || 'none'}; use ${flags.join(' ')}`,
  )
}
