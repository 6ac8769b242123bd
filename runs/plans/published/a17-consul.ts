/** Sequences of the Consul lock that the article links to: its session has only a name, no TTL. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { GRANTED, ONE_MS, READ } from './timelines.ts'

const SERVERS = ['consul-1', 'consul-2', 'consul-3']

/** The process crashes, its machine keeps running. */
const processDies: SequencePlan = {
  clients: 2,
  network: ONE_MS,
  workload: { startMs: [0, 1_000], workMs: 1_000 },
  horizonMs: 90_000,
  faults: [{ kind: 'crash', node: 'client-1', at: READ }],
}

const tryLock = (destroyOnFailure: boolean): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { blocking: false, destroyOnFailure },
  workload: { startMs: [0, 500], workMs: 1_000, retryMs: 1_000 },
  progressWithinMs: 10_000,
  horizonMs: 60_000,
})

/** The holder's machine is cut off from Consul for ten seconds, and keeps working. */
const falseAlarm: SequencePlan = {
  clients: 2,
  network: ONE_MS,
  workload: { startMs: [0, 1_000], workMs: 40_000 },
  faults: [
    {
      kind: 'partition',
      groups: [['client-1'], SERVERS],
      at: { ...GRANTED, afterMs: 1_000 },
      forMs: 10_000,
    },
  ],
}

const paused: SequencePlan = {
  clients: 2,
  network: ONE_MS,
  parameters: { ttlMs: 10_000 },
  workload: { startMs: [0, 1_000], workMs: 1_000 },
  faults: [{ kind: 'pause', node: 'client-1', at: READ, forMs: 42_000 }],
}

const takeover = (lockDelayMs: number): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { ttlMs: 10_000, lockDelayMs },
  workload: { startMs: [0, 1_000], workMs: 1_000 },
  progressWithinMs: 25_000,
  faults: [{ kind: 'crash', node: 'client-1', at: READ }],
})

/** jianshu.com/p/67a2d8f18476 and the servers' documentation. */
export const a17 = defineSequences('A17', 'Consul sessions', [
  {
    row: 'A17.1',
    tells: 'the process crashes, but the agent on its machine lives, and the lock is held forever',
    lock: 'consul-session-published',
    plan: { ...processDies, parameters: { pauseMs: 100 } },
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'a session with a TTL that the process has to renew',
      lock: 'consul-session',
      plan: processDies,
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A17.2',
    tells:
      'a failed non-blocking attempt leaves its session in the object, which then reports "already locked" to every later attempt',
    lock: 'consul-session-published',
    plan: tryLock(false),
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'destroy the session of a failed attempt',
      plan: tryLock(true),
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'A17.3',
    tells:
      'a waiter retries without a delay, every few ms, and each retry goes through the log of all servers',
    lock: 'consul-session-published',
    plan: {
      clients: 2,
      network: ONE_MS,
      workload: { startMs: [0, 100], workMs: 5_000 },
    },
    shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    repaired: {
      how: 'wait with a blocking read, as api.Lock does',
      lock: 'consul-session',
      plan: { clients: 2, network: ONE_MS, workload: { startMs: [0, 100], workMs: 5_000 } },
      shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    },
    note: 'No guarantee differs, only the load: compare the numbers of requests of the two runs.',
  },
  {
    row: 'A17.4',
    tells:
      'a machine is cut off for ten seconds, and the gossip protocol takes it for dead: its session ends, another client gets the lock after the lock-delay, and the first one is not notified',
    lock: 'consul-session-published',
    plan: { ...falseAlarm, parameters: { pauseMs: 100 } },
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'a token that the store checks',
      lock: 'consul-session',
      plan: { ...falseAlarm, store: { fencing: 'all' } },
      shows: { 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'A17.5',
    tells:
      'with a TTL of 10 s the leader ends the session after 20 s, and the lock-delay adds 15 s: a holder that is paused for 42 s overlaps with the next one',
    lock: 'consul-session',
    plan: paused,
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'a token that the store checks',
      plan: { ...paused, store: { fencing: 'all' } },
      shows: { 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'A17.6',
    tells: 'a takeover after a real crash has to wait just as long: 20 s and 15 s',
    lock: 'consul-session',
    plan: takeover(15_000),
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'no lock-delay',
      plan: takeover(0),
      shows: { 'deadlock-freedom': 'held' },
    },
  },
])
