/** Mutants of Consul and of the locks on it. */

import type { AnyMutant } from './mutant.ts'

/** First of the service, then of each lock. */
export const consulMutants: readonly AnyMutant[] = [
  {
    fault: 'a session expires after its TTL, not after twice the TTL',
    file: 'sim/services/consul/apply.ts',
    find: 'TTL_MULTIPLIER = 2',
    replace: 'TTL_MULTIPLIER = 1',
    probe: { sequence: 'B9.1b' },
  },
  {
    fault: 'there is no lock-delay',
    file: 'sim/services/consul/apply.ts',
    find: 'if (delayMs > 0)',
    replace: 'if (false)',
    probe: { sequence: 'B9.1b' },
  },
  {
    fault: 'the lock-delay is stored but not checked',
    file: 'sim/services/consul/consul.ts',
    find: '(data.delays.get(body.key) ?? -Infinity) > nowMs',
    replace: 'false',
    probe: { sequence: 'B9.1b' },
  },
  {
    fault: 'a release does not check the owner',
    file: 'sim/services/consul/apply.ts',
    find: 'found?.session !== session',
    replace: 'found === undefined',
    probe: {
      lock: 'consul-session',
      scenario: 'pause-after-check',
      guarantee: 'ownership',
      fencing: 'all',
    },
  },
  {
    fault: 'LockIndex does not count',
    file: 'sim/services/consul/apply.ts',
    find: '(found?.lockIndex ?? 0) + 1',
    replace: '1',
    probe: { sequence: 'B9.1' },
  },
  {
    fault: 'a new leader starts no timers for the sessions',
    file: 'sim/services/consul/consul.ts',
    find: 'for (const session of data.sessions.values())',
    replace: 'for (const session of [])',
    probe: { lock: 'consul-session', under: 'server-crash', guarantee: 'deadlock-freedom' },
  },
  {
    fault: 'a crashed client machine keeps its sessions',
    file: 'sim/services/consul/apply.ts',
    find: 'session.node === node',
    replace: 'false',
    probe: { sequence: 'B9.3' },
  },
  {
    fault: 'a second session can acquire a locked key',
    file: 'sim/services/consul/apply.ts',
    find: "found.session !== '' && found.session !== session",
    replace: 'false',
    probe: { lock: 'consul-session', scenario: 'calm', guarantee: 'exclusion/effect' },
  },
  {
    fault: 'blocking reads are not woken by changes',
    file: 'sim/services/consul/reads.ts',
    find: 'index > watcher.index',
    replace: 'false',
    probe: { sequence: 'A17.6/repaired' },
  },
  {
    fault: 'the monitor only checks whether the key exists',
    file: 'algorithms/consul/consul-session.ts',
    find: 'read.value.pair?.session !== session',
    replace: 'read.value.pair === undefined',
    equivalent:
      'another session has the key only when the own one is over, and then renewing it says so first',
  },
  {
    fault: 'the session of a failed attempt is not destroyed',
    file: 'algorithms/consul/consul-session-published.ts',
    find: 'if (destroyOnFailure)',
    replace: 'if (false)',
    probe: { sequence: 'A17.2/repaired' },
  },
]
