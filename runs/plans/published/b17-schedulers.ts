/** Sequences of RedBeat and of Laravel's scheduler: work that is due every minute or two, and runs twice or not at all. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { HOLDER_DIES, ONE_MS } from './timelines.ts'

type Settings = NonNullable<SequencePlan['parameters']>

const MINUTE_MS = 60_000
const HORIZON_MS = 10 * MINUTE_MS

/** client-1 leads from the first due time on. Both tick at the same instant, as schedulers with good clocks do. */
const twoBeats = (
  parameters: Settings,
  faults: NonNullable<SequencePlan['faults']>,
): SequencePlan => ({
  clients: 2,
  rounds: 3,
  network: ONE_MS,
  parameters,
  workload: { retryMs: 5_000, due: { everyMs: 2 * MINUTE_MS, asks: 'always' } },
  faults,
  horizonMs: HORIZON_MS,
})

/** Longer than the lock lasts, so that the standby takes over. */
const LEADER_PAUSED = [{ kind: 'pause', node: 'client-1', at: 1_000, forMs: 40_000 }] as const

const LOST_REPLY = [
  { kind: 'message', action: 'lose', from: 'redis', to: 'client-2', at: 0 },
] as const

const twoServers = (parameters: Settings, more: Partial<SequencePlan>): SequencePlan => ({
  clients: 2,
  rounds: 3,
  network: ONE_MS,
  parameters,
  workload: { startMs: [0, 50], due: { everyMs: MINUTE_MS } },
  horizonMs: HORIZON_MS,
  ...more,
})

/** The filter of the second server has the key of the task just when the first one wants it. */
const CLOSE = { workload: { startMs: [0, 5], due: { everyMs: MINUTE_MS } } }

/** RedBeat's own defaults (docs/config.rst). */
const UNCONFIGURED = { lockTimeoutMs: 25 * MINUTE_MS, maxIntervalMs: 5 * MINUTE_MS }

const LEADER_DIES = [{ kind: 'crash', node: 'client-1', at: 30_000 }] as const

/** The task takes longer than the grace period. */
const DEPLOY: Partial<SequencePlan> = {
  workload: { startMs: [0, 50], workMs: 45_000, due: { everyMs: MINUTE_MS } },
  faults: [{ kind: 'stop', node: 'client-1', at: 1_000, restartMs: 1_000 }],
}

/** Issues 127 and 208 of RedBeat, and 15750, 29447 and 50330 of Laravel. */
export const b17 = defineSequences('B17', 'RedBeat and Laravel', [
  {
    row: 'B17.1',
    tells:
      'the leader is away for longer than its lock lasts, then extends the lock of its successor: from then on both send the task',
    lock: 'redbeat',
    plan: twoBeats({ extend: 'any' }, [...LEADER_PAUSED]),
    shows: { once: 'violated' },
    repaired: {
      how: 'an extension compares the owner, and the old leader exits',
      plan: twoBeats({}, [...LEADER_PAUSED]),
      shows: { once: 'held', 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'B17.2',
    tells:
      'the connection of the standby breaks while it asks for the lock; the error is swallowed, and both send the task',
    lock: 'redbeat',
    plan: twoBeats({ onError: 'go-on' }, [...LOST_REPLY]),
    shows: { once: 'violated' },
    repaired: {
      how: 'a scheduler without the lock exits',
      plan: twoBeats({}, [...LOST_REPLY]),
      shows: { once: 'held', 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'B17.3',
    tells:
      'one server has the minute; the other one takes the key of the task for a moment, only to see whether it exists; neither runs the task',
    lock: 'laravel-scheduler',
    plan: twoServers({}, CLOSE),
    shows: { once: 'violated' },
    repaired: {
      how: 'the filter reads the key',
      plan: twoServers({ exists: 'read' }, CLOSE),
      shows: { once: 'held' },
    },
  },
  {
    row: 'B17.4',
    tells: 'a server dies during the task, and its key stops the task on all servers for 24 hours',
    lock: 'laravel-scheduler',
    plan: twoServers({}, { faults: [HOLDER_DIES] }),
    shows: { once: 'violated' },
    repaired: {
      how: 'an expiry that is shorter than the time between two runs',
      plan: twoServers({ expiresAtMs: 30_000 }, { faults: [HOLDER_DIES] }),
      shows: { once: 'held' },
    },
  },
  {
    row: 'B17.5',
    tells:
      'Redis loses its keys, as when a deploy clears the cache, between the turns of two servers: both run the task',
    lock: 'laravel-scheduler',
    plan: twoServers(
      {},
      { faults: [{ kind: 'crash', node: 'redis', at: 20, forMs: 1, losesDisk: true }] },
    ),
    shows: { once: 'violated' },
  },
  {
    row: 'B17.6',
    tells:
      "the leader dies; with RedBeat's own defaults its lock lasts for 25 minutes, in which the standby sends no task",
    lock: 'redbeat',
    plan: twoBeats(UNCONFIGURED, [...LEADER_DIES]),
    shows: { once: 'violated' },
    repaired: {
      how: 'redbeat_lock_timeout = 25 and beat_max_loop_interval = 5',
      plan: twoBeats({}, [...LEADER_DIES]),
      shows: { once: 'held' },
    },
  },
  {
    row: 'B17.7',
    tells:
      'a deploy ends a task that has no handler for SIGTERM, and its key stops the task on all servers for 24 hours',
    lock: 'laravel-scheduler',
    plan: twoServers({ releaseOnTerminationSignals: false }, DEPLOY),
    shows: { once: 'violated' },
    repaired: {
      how: 'with pcntl and a task in the foreground, Laravel deletes the key on SIGTERM',
      plan: twoServers({}, DEPLOY),
      shows: { once: 'held' },
    },
  },
])
