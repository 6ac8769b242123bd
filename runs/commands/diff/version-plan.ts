/** The plan of a comparison as one version runs it. */

import type { AnyAlgorithm, Fencing } from '#algorithms'
import { whyNoFencing } from '../../engine/plan/fencing.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { RunRequest } from '../../engine/plan/repeat.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import type { ClassOverrides } from '../../plans/scenarios/index.ts'
import { onStatedServers } from '../../plans/scenarios/stated-servers.ts'

/** What the user has asked for both versions. */
export type ForBothVersions = Pick<RunRequest, 'fencing' | 'service'>

/**
 * The plan with the store that this version can use, and on the servers that its module describes: a change of the servers is a change of
 * the lock. What the plan states about them is dropped, because it may have been made for the other version.
 */
export const planForVersion = (
  algorithm: AnyAlgorithm,
  { statedOptions: _stated, ...common }: Plan,
  { fencing, service }: ForBothVersions,
): Plan => {
  const plan = onStatedServers(common, statedFor(algorithm, service))
  return fencing === undefined
    ? plan
    : { ...plan, store: { fencing: fencingFor(algorithm, { ...plan, fencing }) } }
}

/** What the store checks for this version, if the user asked for this: nothing if the version gives no tokens. */
export const fencingFor = (
  algorithm: AnyAlgorithm,
  { parameters = {}, fencing }: ClassOverrides,
): Fencing | undefined => {
  if (fencing === undefined) return undefined
  const why = whyNoFencing(algorithm, parametersOf(algorithm, parameters), fencing)
  return why === undefined ? fencing : 'off'
}
