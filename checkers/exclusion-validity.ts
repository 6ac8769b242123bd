/** exclusion/validity: no two clients hold the lock at the same time within the validity that each computed. */

import { BELIEF_KINDS, checkBelief } from './belief.ts'
import { defineChecker } from './checker.ts'
import { notOffered } from './verdict.ts'

/**
 * Like exclusion/belief, but a hold ends when the client's own clock passes the end of the validity that the client computed. It does
 * not cover a client that was paused past that end and continued without a check: exclusion/effect does.
 */
export const exclusionValidity = defineChecker({
  guarantee: 'exclusion/validity',
  code: 'va',
  kind: 'safety',
  summary:
    'no two clients hold the lock at the same time within the validity that each computed by its own clock',
  violation: 'two leases were valid at once, by the clocks of their holders',
  source: 'redis.io, "Distributed Locks with Redis": the lock validity time, safety arguments',
  offeredBy: 'let `gives` return `validity: true`, and `acquire` a `validUntilMs`',
  sees: BELIEF_KINDS,
  start: (header, history) =>
    header.offersValidity
      ? checkBelief(
          history,
          true,
          ({ earlier, later }) =>
            `${earlier.client} and ${later.client} both held the lock, and it was valid by their own clocks.`,
          header,
        )
      : {
          see() {},
          end: () => notOffered('the lock does not say until when a hold is valid'),
        },
})
