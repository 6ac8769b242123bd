/** exclusion/belief: no two clients believe at the same time that they hold the lock. */

import { BELIEF_KINDS, checkBelief } from './belief.ts'
import { defineChecker } from './checker.ts'

/**
 * A client believes that it holds the lock from the return of acquire until it calls release, learns that it has lost the lock, or
 * crashes. In an asynchronous system, no lock that becomes free after a crash can guarantee this: its lease must expire.
 */
export const exclusionBelief = defineChecker({
  guarantee: 'exclusion/belief',
  code: 'be',
  kind: 'safety',
  summary: 'no two clients believe at the same time that they hold the lock',
  violation: 'two clients held the lock at once',
  source: 'etcd, learning/why.md, on what a lock with a lease can guarantee; Hazelcast, FencedLock',
  fencingHelps: true,
  sees: BELIEF_KINDS,
  start: (header, history) =>
    checkBelief(
      history,
      false,
      ({ earlier, later }) =>
        `${earlier.client} and ${later.client} both believed that they held the lock.`,
      header,
    ),
})
