/** Mistakes planted in the Redis model: half of them only show when servers fail. */

import type { Mistake } from '../comparison.ts'

const FOLDER = 'sim/services/redis'

export const mistakes: readonly Mistake[] = [
  {
    fault: 'a key expires a millisecond early',
    file: `${FOLDER}/keys.ts`,
    find: 'entry.expiresAtMs < state.nowMs ? undefined : entry',
    replace: 'entry.expiresAtMs <= state.nowMs ? undefined : entry',
  },
  {
    fault: 'BLPOP serves the last client first',
    file: `${FOLDER}/blocking.ts`,
    find: 'state.blocked.push({ ...blocked, body })',
    replace: 'state.blocked.unshift({ ...blocked, body })',
  },
  {
    fault: 'GETSET keeps the time to live',
    file: `${FOLDER}/strings.ts`,
    find: 'store(state, key, value, Infinity, keepsOwner',
    replace: 'store(state, key, value, old?.expiresAtMs ?? Infinity, keepsOwner',
  },
  {
    fault: 'a replica lets scripts write',
    file: `${FOLDER}/script.ts`,
    find: 'refusal !== undefined',
    replace: 'false',
  },
  {
    fault: 'a master does not notice that a replica has closed its connection',
    file: `${FOLDER}/replication.ts`,
    find: 'replica.isConnected = false',
    replace: 'void replica',
  },
  {
    fault: 'a silent replica stays connected forever',
    file: `${FOLDER}/replicas.ts`,
    find: 'isConnected && nowMs - heardAtMs <= REPLICATION_TIMEOUT_MS',
    replace: 'isConnected',
  },
  {
    fault: 'a former master resumes although it wrote on its own',
    file: `${FOLDER}/replication.ts`,
    find: 'after === formerHistory && from <= formerOffset',
    replace: 'after === formerHistory',
  },
  {
    fault: 'WAIT counts replicas that have not acknowledged',
    file: `${FOLDER}/replicas.ts`,
    find: 'acknowledged >= offset',
    replace: 'true',
  },
]
