/** keeps-invariant: the data of the servers satisfy the `invariant` of the model after each step. */

import { holdRecordsAt, stageOf } from '../hold-records.ts'
import type { Rule } from './rule.ts'

export const keepsInvariant: Rule = {
  name: 'keeps-invariant',
  demand: 'the data of the servers must satisfy the invariant',
  failedInvariant({ facts }, { node, by, why, atMs }) {
    const hasEntered = holdRecordsAt(facts, atMs).get(by?.hold ?? '')?.enteredMs !== undefined
    return {
      name: 'breaks-invariant',
      way: 'breaks-invariant',
      ...(by && { client: by.client }),
      hold: by?.hold,
      stage: by === undefined ? 'acquire' : stageOf(by, hasEntered),
      atMs,
      text: why?.replace(/\.$/, '') ?? `the function returns false after a step of ${node}`,
    }
  },
}
