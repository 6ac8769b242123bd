/** serves-all: if a lock claims to be free of starvation, every client that keeps asking eventually gets it. */

import { UNTESTED_HINTS } from '../hints.ts'
import type { Rule } from './rule.ts'

export const servesAll: Rule = {
  name: 'serves-all',
  demand: 'a client that keeps asking must get the lock',
  starvedClient({ setup, facts }, { node, hold, atMs }, untilMs) {
    if (!setup.algorithm.claims.some(({ guarantee }) => guarantee === 'starvation'))
      return undefined
    const others = facts.filter(
      (one) => one.kind === 'granted' && one.atMs > atMs && one.atMs <= untilMs,
    )
    return {
      name: 'starves',
      way: 'starves',
      client: node,
      hold,
      stage: 'acquire',
      atMs: untilMs,
      text: `${node} keeps waiting, while other clients get the lock ${others.length} times`,
      hint: UNTESTED_HINTS.serveInOrder,
    }
  },
}
