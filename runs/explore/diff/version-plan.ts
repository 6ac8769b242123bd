/** The plan of a comparison as one version runs it. */

import type { AnyAlgorithm, Fencing } from '#algorithms'
import type { Plan } from '../../plan/plan.ts'
import { statedFor } from '../../plan/service-options.ts'
import { onStatedServers } from '../../scenarios/stated-servers.ts'
import { fencingFor } from './tokens.ts'

/**
 * The plan with the store that this version can use, and on the servers that its module describes: a change of the servers is a change of
 * the lock. `asked` is what the user wants the store to check.
 */
export const planForVersion = (
  algorithm: AnyAlgorithm,
  common: Plan,
  asked: Fencing | undefined,
): Plan => {
  const plan =
    algorithm.statedOptions === undefined
      ? common
      : onStatedServers(common, statedFor(algorithm, common.statedOptions))
  return asked === undefined
    ? plan
    : { ...plan, store: { fencing: fencingFor(algorithm, { ...plan, fencing: asked }) } }
}
