/** reads-latest: the holder's transaction sees everything that earlier holders have committed, or else the transaction is retried. */

import { HINTS } from '../hints.ts'
import type { Rule } from './rule.ts'

export const readsLatest: Rule = {
  name: 'reads-latest',
  demand: 'a holder must see what earlier holders have committed',
  staleRead: (_run, { node, hold, atMs }) => ({
    name: 'stale-snapshot',
    way: 'stale-snapshot',
    client: node,
    hold,
    stage: 'work',
    atMs,
    text: `${node} works on a snapshot from before it got the lock, and fails`,
    hint: HINTS.freshSnapshot,
  }),
}
