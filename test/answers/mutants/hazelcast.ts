/** Mutants of Hazelcast's CP sessions and of its FencedLock. */

import type { AnyMutant } from './mutant.ts'

/** First of the service, then of the lock. */
export const hazelcastMutants: readonly AnyMutant[] = [
  {
    fault: 'any session counts as the holder',
    file: 'sim/services/hazelcast/lock.ts',
    find: 'isSameEndpoint(this.owner, key)) {',
    replace: 'true) {',
    probe: { lock: 'hazelcast-fenced-lock', scenario: 'calm', guarantee: 'exclusion/effect' },
  },
  {
    fault: 'the inner unlock releases the lock',
    file: 'sim/services/hazelcast/lock.ts',
    find: '--this.count > 0',
    replace: 'false',
    probe: { sequence: 'B16.1' },
  },
  {
    fault: 'a repeated call counts twice',
    file: 'sim/services/hazelcast/lock.ts',
    find: 'of.uid === call.uid &&',
    replace: 'false &&',
    probe: {
      lock: 'hazelcast-fenced-lock',
      guarantee: 'deadlock-freedom',
      plan: {
        clients: 2,
        workload: { startMs: [0, 500], workMs: 1_000 },
        progressWithinMs: 20_000,
        faults: ['hazelcast-1', 'hazelcast-2', 'hazelcast-3'].map((from) => ({
          kind: 'message',
          from,
          to: 'client-1',
          operation: 'lock',
          action: 'lose',
          at: 0,
          forMs: 100,
        })),
      },
    },
  },
  {
    fault: 'the last of the queue is served first',
    file: 'sim/services/hazelcast/lock.ts',
    find: 'this.queue.shift()',
    replace: 'this.queue.pop()',
    probe: { lock: 'hazelcast-fenced-lock', under: 'none', guarantee: 'fairness' },
  },
  {
    fault: 'an unlock without a reply leaves the call in the queue',
    file: 'sim/services/hazelcast/lock.ts',
    find: 'answer: undefined, granted: NO_KEYS, cancelled: this.cancelWaits(caller)',
    replace: 'answer: undefined, granted: NO_KEYS, cancelled: NO_KEYS',
    probe: { sequence: 'B16.3/repaired' },
  },
  {
    fault: 'any session can unlock',
    file: 'sim/services/hazelcast/lock.ts',
    find: 'this.owner === undefined || !isSameEndpoint(this.owner, caller)',
    replace: 'this.owner === undefined',
    probe: {
      lock: 'hazelcast-fenced-lock',
      guarantee: 'exclusion/belief',
      plan: {
        clients: 3,
        parameters: { interruptMs: 2_000, unlockOnInterrupt: true },
        workload: { startMs: [0, 500, 1_000], workMs: 5_000, retryMs: 1_000 },
      },
    },
  },
  {
    fault: 'every hold has the same fence',
    file: 'sim/services/hazelcast/apply.ts',
    find: 'fence: index,',
    replace: 'fence: 1,',
    probe: { lock: 'hazelcast-fenced-lock', under: 'none', guarantee: 'fencing' },
  },
  {
    fault: 'an expired session keeps its lock',
    file: 'sim/services/hazelcast/apply.ts',
    find: 'lock.closeSessions(ids)',
    replace: 'lock.closeSessions([])',
    probe: { lock: 'hazelcast-fenced-lock', under: 'client-crash', guarantee: 'deadlock-freedom' },
  },
  {
    fault: 'a heartbeat does not extend the session',
    file: 'sim/services/hazelcast/apply.ts',
    find: 'Math.max(session.expiresAtMs, data.wallMs() + data.options.sessionTtlMs)',
    replace: 'session.expiresAtMs',
    probe: {
      lock: 'hazelcast-fenced-lock',
      scenario: 'slow-holder',
      guarantee: 'exclusion/belief',
    },
  },
  {
    fault: 'expired sessions are not detected',
    file: 'sim/services/hazelcast/hazelcast.ts',
    find: 'expired.length > 0',
    replace: 'false',
    probe: { lock: 'hazelcast-fenced-lock', under: 'client-crash', guarantee: 'deadlock-freedom' },
  },
  {
    fault: 'treats a reply without a grant as a fence',
    file: 'algorithms/hazelcast/hazelcast-fenced-lock.ts',
    find: 'locked?.ok === true && locked.value > 0',
    replace: 'locked?.ok === true',
    probe: { lock: 'hazelcast-fenced-lock', under: 'client-crash', guarantee: 'fencing' },
  },
  {
    fault: 'an interrupted call is not cancelled, even if it should be',
    file: 'algorithms/hazelcast/hazelcast-fenced-lock.ts',
    find: 'values.unlockOnInterrupt',
    replace: 'false',
    probe: { sequence: 'B16.3/repaired' },
  },
]
