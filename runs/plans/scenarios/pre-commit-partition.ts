/** `pre-commit-partition`: the last participant is partitioned after all votes, and the coordinator crashes on the other side. */

import { lastOf, twoTransactions } from './coordinator-crash.ts'
import { defineScenario } from './scenario.ts'

/** The participants that know of the unanimous vote, and the one that does not, decide separately. */
export const preCommitPartition = defineScenario({
  name: 'pre-commit-partition',
  summary:
    'the last participant is cut off after its vote; the others get the next message, then the coordinator crashes',
  source:
    'Skeen and Stonebraker, A Formal Model of Crash Recovery in a Distributed System (1983), on partitions; 聂鹏程 (Nie Pengcheng), Geekbang, questions and answers no. 14',
  about: 'commits',
  plan(setup) {
    const last = lastOf(setup)
    const voted = { node: last, event: 'voted' as const }
    return {
      ...twoTransactions(setup),
      faults: [
        {
          kind: 'partition',
          groups: [['client-1', ...setup.servers.slice(0, -1)], [last]],
          // The vote has been sent by then, and must arrive.
          at: { ...voted, afterMs: 2 },
          forMs: setup.leaseMs * 5,
        },
        {
          kind: 'crash',
          node: 'client-1',
          at: { ...voted, afterMs: setup.leaseMs / 5 },
          forMs: setup.leaseMs * 10,
        },
      ],
      // The partition must begin between the last vote and the next message.
      network: { latencyMs: { minMs: 1.5, maxMs: 1.5 } },
    }
  },
})
