/** The line of a report that says which eviction policy it assumes. */

import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import { hasUnknownPolicy } from '../../engine/plan/eviction-policy.ts'

/** Empty with a stated policy, or with the fault `evict`. */
export const evictionNotes = ({
  algorithm,
  answer,
  coverage,
}: AnsweredCampaign): readonly string[] =>
  hasUnknownPolicy(algorithm, answer.assumed.service) && coverage.landed.evict.planned === 0
    ? ['assumes Redis never evicts keys; if yours does, add --service eviction=<policy>']
    : []
