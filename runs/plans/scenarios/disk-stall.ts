/** `disk-stall`: the disk of the leader hangs while its process is alive, a "gray failure". */

import { defineScenario, durable, ensembleOf, pivot, serversWithDisk } from './scenario.ts'

/** Longer than the minute within which a free lock must be granted. */
const STALL_MS = 90_000

/**
 * The followers elect another leader only if the first one no longer sends heartbeats. In etcd the goroutine that writes the log also sends
 * them. In Consul another one does, so nobody can write until the disk works again.
 */
export const diskStall = defineScenario({
  name: 'disk-stall',
  summary:
    'the disk of the leader, or of the only server, hangs for 90 s; its process is alive and may still send heartbeats',
  source: 'hashicorp/raft#503, etcd-io/etcd#15247, redis.io latency.md',
  plan(setup) {
    const { leaseMs } = setup
    if (serversWithDisk(setup).length === 0) return { skip: 'its servers do not wait for a disk' }
    return {
      clients: 2,
      rounds: 2,
      workload: { startMs: [0, leaseMs / 10], workMs: leaseMs / 5, retryMs: leaseMs / 100 },
      services: durable(setup),
      faults: [
        {
          kind: 'disk',
          node: ensembleOf(setup)?.leader ?? pivot(setup),
          at: { node: 'client-1', event: 'granted' },
          forMs: STALL_MS,
        },
      ],
    }
  },
})
