/** etcd: keys, transactions, leases and watches of a lone server, and a cluster that loses a server. */

import { defineComparison } from '../comparison.ts'
import { covers } from './covers.ts'
import { examples } from './examples.ts'
import { replay } from './replay.ts'
import { start } from './server.ts'
import type { Recording } from './server.ts'
import { subjects } from './steps.ts'
import type { Sequence } from './steps.ts'

/** Compares the etcd model with etcd, through its JSON gateway. */
export const etcd = defineComparison<Sequence, Recording>({
  name: 'etcd',
  server: 'etcd 3.4',
  needs: { etcd: 'etcd-server' },
  subjects,
  examples,
  lanes: 5,
  known: [],
  mistakes: [
    {
      fault: 'a new leader does not count for the leases that others granted',
      file: 'sim/services/etcd/machine.ts',
      find: 'arm(lessor, id, ttlMs, electionTimeoutMs, nowMs)',
      replace: 'continue',
    },
    {
      fault: 'a leader that is cut off answers reads as if it still led',
      file: 'sim/services/raft/requests.ts',
      find: 'const confirmed = confirmedAppend(raft.mode)',
      replace: 'const confirmed = Infinity',
    },
    {
      fault: 'a server that comes back keeps what it had written alone',
      file: 'sim/services/raft/replication.ts',
      find: 'log.length = index',
      replace: 'continue',
    },
  ],
  start,
  replay,
  lines: ({ steps }) => steps.map((step) => JSON.stringify(step)),
  covers,
})
