/** Models that need the rules and faults which real code has, a service of their own, or shared holds. */

import type { Truth } from './truth.ts'

const OF_SESSION = { limits: 'late cut-off forgets', may: 'clock' }
const OF_KEY = { limits: 'late cut-off forgets failover', may: 'clock' }

const ROWS: readonly Truth[] = [
  { lock: 'consul-leader.mjs#leadsOn', rule: 'is-told', shows: /me\.lost.* reportsLoss: false/ },
  { lock: 'consul-leader.mjs#declaredToTell', rule: 'is-told' },
  {
    lock: 'consul-leader.mjs#stepsDown',
    ...OF_SESSION,
    shows: /failover +untested: .* three servers/,
  },
  {
    lock: 'consul-leader.mjs#silent',
    ...OF_SESSION,
    shows: /loss reported +untested: .* me\.lost/,
  },
  { lock: 'consul-leader.mjs#declaredSilent', ...OF_SESSION, shows: /loss reported +not offered/ },
  { lock: 'consul-renewal.mjs', rule: 'hold-lasts' },
  { lock: 'counted-failures.mjs#ignoresRefusal', rule: 'is-told' },
  { lock: 'counted-failures.mjs#correct', ...OF_KEY },
  { lock: 'dsync.mjs#correct', limits: 'late cut-off forgets', may: 'clock' },
  { lock: 'dsync.mjs#countsErrors', rule: 'one-holder' },
  { lock: 'dsync.mjs#halfQuorum', rule: 'one-holder' },
  { lock: 'dsync.mjs#partialRefresh', rule: 'is-told' },
  { lock: 'dsync.mjs#readersStay', rule: 'dead-holder' },
  { lock: 'dsync.mjs#stubRefresh', rule: 'hold-lasts' },
  { lock: 'hazelcast-backup.mjs#published', rule: 'keeps-invariant' },
  {
    lock: 'hazelcast-backup.mjs#repaired',
    limits: 'late long-work',
    may: 'failover forgets clock',
  },
  {
    lock: 'paxos-lease.mjs#waits',
    limits: 'late long-work',
    may: 'clock',
    shows: /after a restart +other clients stay out/,
  },
  {
    lock: 'paxos-lease.mjs#noWait',
    limits: 'late long-work forgets',
    may: 'clock',
    shows: /acceptor restarts and forgets the lock +→ a delayed restart/,
  },
  { lock: 'paxos-lease.mjs#lateTimer', rule: 'honest-validity' },
  { lock: 'zk-shared.mjs#correct', ...OF_SESSION },
  {
    lock: 'zk-shared.mjs#predecessor',
    rule: 'one-holder',
    shows: /gets the lock as a reader, while/,
  },
  {
    lock: 'zk-shared.mjs#undeclared',
    rule: 'one-holder',
    shows: /If readers are meant to hold it together/,
  },
  { lock: 'redisson-read-write.mjs#published', rule: 'hold-lasts' },
  { lock: 'redisson-read-write.mjs#repaired', ...OF_KEY },
  { lock: 'zk-read-write', limits: 'late cut-off', may: 'forgets clock' },
]

export const OF_MODELS: readonly Truth[] = ROWS.map((row) => ({ ...row, byExamination: true }))
