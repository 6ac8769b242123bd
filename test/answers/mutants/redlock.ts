/** Mutants of Redlock, and of the store that checks tokens. */

import type { AnyMutant } from './mutant.ts'

/** Each omits one step of the algorithm. */
export const redlockMutants: readonly AnyMutant[] = [
  {
    fault: 'half of the servers count as a majority',
    file: 'algorithms/redis/redlock.ts',
    find: 'if (votes >= quorum && (',
    replace: 'if (votes >= quorum - 1 && (',
    probe: { lock: 'redlock', under: 'none', guarantee: 'exclusion/validity' },
  },
  {
    fault: 'no allowance for drift',
    file: 'algorithms/redis/redlock.ts',
    find: '(ttlMs * driftPerMille) / 1_000 + driftMs',
    replace: '0',
    probe: { sequence: 'B2.2d/repaired' },
  },
  {
    fault: 'the validity is counted from the reply',
    file: 'algorithms/redis/redlock.ts',
    find: 'const validUntilMs = startedMs + ttlMs - allowanceMs(parameters)',
    replace: 'const validUntilMs = startedMs + elapsedMs + ttlMs - allowanceMs(parameters)',
    probe: {
      lock: 'redlock',
      guarantee: 'exclusion/validity',
      plan: {
        clients: 2,
        workload: { startMs: [0, 5000], workMs: 9000 },
        faults: [
          {
            kind: 'pause',
            node: 'client-1',
            at: { node: 'client-1', event: 'acquiring', afterMs: 0.25 },
            forMs: 8000,
          },
        ],
      },
    },
  },
  {
    fault: 'uses the wall clock instead of the monotonic clock',
    file: 'algorithms/redis/redlock.ts',
    find: "parameters.clock === 'wall' ? clock() : monotonic()",
    replace: 'clock()',
    probe: {
      lock: 'redlock',
      scenario: 'client-clock-back',
      guarantee: 'exclusion/effect',
      parameters: { clock: 'monotonic' },
    },
  },
  {
    fault: 'does not check the elapsed time',
    file: 'algorithms/redis/redlock.ts',
    find: '(elapsedMs < ttlMs || !parameters.elapsedCheck)',
    replace: 'true',
    probe: { lock: 'redlock', scenario: 'pause-in-flight', guarantee: 'exclusion/effect' },
  },
  {
    fault: 'stores the client’s name, the same for each hold',
    file: 'algorithms/redis/redlock.ts',
    find: 'const value = me.token()',
    replace: 'const value = me.name',
    probe: { lock: 'redlock', under: 'partition', guarantee: 'exclusion/validity' },
  },
  {
    fault: 'a minority of extensions counts',
    file: 'algorithms/redis/redlock.ts',
    find: 'votes < majorityOf(me.session.length) || !isInTime',
    replace: 'false',
    probe: {
      lock: 'redlock',
      guarantee: 'exclusion/belief',
      plan: {
        clients: 2,
        parameters: { extensionsMax: 5 },
        workload: { startMs: [0, 100], workMs: 15000 },
        faults: [
          {
            kind: 'partition',
            groups: [['client-1'], ['redis-1', 'redis-2', 'redis-3']],
            at: 1000,
          },
        ],
      },
    },
  },
  {
    fault: 'a server that has lost its keys answers at once',
    file: 'sim/services/redis/redis.ts',
    find: 'state.clockMs + state.options.delayedRestartMs',
    replace: '-Infinity',
    probe: { sequence: 'B2.2b/repaired' },
  },
]
