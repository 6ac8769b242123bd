/** Sequences of the DynamoDB lock client: a lease that each observer measures with its own monotonic clock. */

import { defineSequences } from './sequence.ts'
import type { SequencePlan } from './sequence.ts'
import { GRANTED, ONE_MS, lost } from './timelines.ts'

// The lease and the heartbeat of the README's example.
const LEASE = { leaseMs: 10_000, heartbeatMs: 3_000 } as const

/** The holder is paused right after it got the lock, for longer than the lease. */
const paused: SequencePlan = {
  clients: 2,
  network: ONE_MS,
  parameters: LEASE,
  workload: { startMs: [0, 1_000], workMs: 500 },
  faults: [
    {
      kind: 'pause',
      node: 'client-1',
      at: { node: 'client-1', event: 'read-returned', afterMs: 100 },
      forMs: 24_000,
    },
  ],
}

const fastClock = (heartbeatMs: number): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { leaseMs: 10_000, heartbeatMs },
  workload: { startMs: [0, 500], workMs: 9_000 },
  clocks: { 'client-2': { driftPpm: 3_000_000 } },
})

/** The first conditional put is applied, but its reply is lost; the SDK repeats it. */
const lostPut = (adoptOwn: boolean): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { ...LEASE, adoptOwn },
  workload: { startMs: [0, 100], workMs: 500 },
  progressWithinMs: 5_000,
  faults: [lost('put', 'dynamodb', 'client-1')],
})

/** The reply to one heartbeat is lost, and the SDK does not try again. */
const lostHeartbeat = (acceptAttempted: boolean): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { ...LEASE, sdkAttempts: 1, acceptAttempted },
  workload: { startMs: [0, 100], workMs: 25_000 },
  faults: [
    {
      kind: 'message',
      from: 'dynamodb',
      to: 'client-1',
      operation: 'update',
      action: 'lose',
      at: GRANTED,
    },
  ],
})

const shortLived = (remembers: boolean): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { ...LEASE, skipWait: true, remembers },
  workload: { startMs: [0, 100], workMs: 1_000, retryMs: 500 },
  progressWithinMs: 30_000,
  horizonMs: 120_000,
  faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'read-returned' } }],
})

/** A heartbeat is in flight when the release begins, and its reply is late. */
const releaseBesideHeartbeat = (serialised: boolean): SequencePlan => ({
  clients: 2,
  network: ONE_MS,
  parameters: { ...LEASE, serialised },
  workload: { startMs: [0, 100], workMs: 3_100 },
  progressWithinMs: 5_000,
  faults: [
    {
      kind: 'message',
      from: 'dynamodb',
      to: 'client-1',
      operation: 'update',
      action: 'delay',
      byMs: 500,
      at: GRANTED,
    },
  ],
})

/** awslabs AmazonDynamoDBLockClient, its issues, and what follows from them. */
export const b10 = defineSequences('B10', 'DynamoDB lock client', [
  {
    row: 'B10.1',
    tells:
      'the holder is paused for longer than its lease; another client sees that the version does not change and takes the item; the first one resumes and writes',
    lock: 'dynamodb-lease',
    plan: paused,
    shows: {
      'exclusion/belief': 'violated',
      'exclusion/effect': 'violated',
      'exclusion/validity': 'held',
    },
    repaired: {
      how: 'call isExpired before the write; a pause between this check and the write would still do harm',
      plan: { ...paused, workload: { ...paused.workload, careful: true } },
      shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'B10.2',
    tells:
      'the waiter’s clock runs four times as fast: on it the lease expires between two heartbeats, and the waiter takes the lock of a live holder',
    lock: 'dynamodb-lease',
    plan: fastClock(3_000),
    shows: { 'exclusion/validity': 'violated', 'exclusion/belief': 'violated' },
    repaired: {
      how: 'a heartbeat every 2 s, more often than the 2.5 s of the lease on the fast clock',
      plan: fastClock(2_000),
      shows: { 'exclusion/validity': 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B10.3',
    tells:
      'the put is applied but its reply is lost; the SDK repeats it and fails on its own version, and everybody waits a whole lease for nobody',
    lock: 'dynamodb-lease',
    plan: lostPut(false),
    shows: { 'deadlock-freedom': 'violated', 'exclusion/belief': 'held' },
    repaired: {
      how: 'remember the versions that the client has tried to write',
      plan: lostPut(true),
      shows: { 'deadlock-freedom': 'held', 'exclusion/belief': 'held' },
    },
  },
  {
    row: 'B10.3b',
    tells:
      'the same with a heartbeat (cirello-io/dynamolock#280): it is applied, its reply is lost, and the next one fails on the version that the holder itself has written',
    lock: 'dynamodb-lease',
    plan: lostHeartbeat(false),
    shows: { 'exclusion/belief': 'violated', 'exclusion/effect': 'violated' },
    repaired: {
      how: 'a heartbeat accepts every version that the client has tried to write',
      plan: lostHeartbeat(true),
      shows: { 'exclusion/belief': 'held', 'exclusion/effect': 'held' },
    },
  },
  {
    row: 'B10.4',
    tells:
      'the holder crashes; processes that live for only one attempt never see the version unchanged for a whole lease',
    lock: 'dynamodb-lease',
    plan: shortLived(false),
    shows: { 'deadlock-freedom': 'violated' },
    repaired: {
      how: 'one process remembers what it saw from attempt to attempt',
      plan: shortLived(true),
      shows: { 'deadlock-freedom': 'held' },
    },
  },
  {
    row: 'B10.5',
    tells:
      'the holder resumes after the item was taken, and releases: owner and version do not match',
    lock: 'dynamodb-lease',
    plan: paused,
    shows: { ownership: 'held' },
    note: 'A heartbeat after a release cannot bring the item back: its condition names owner and version, and a deleted item has none. With isReleased the version stays, so the heartbeat is accepted, but the mark stays as well. Pull request #116 fixes only the holder’s own view of its item.',
  },
  {
    row: 'B10.5b',
    tells:
      'a release begins while a heartbeat is in flight (tristanls/dynamodb-lock-client#21): it names the previous version and fails, and the item stays until the lease expires',
    lock: 'dynamodb-lease',
    plan: releaseBesideHeartbeat(false),
    shows: { 'deadlock-freedom': 'violated', ownership: 'held' },
    repaired: {
      how: 'heartbeat and release exclude each other',
      plan: releaseBesideHeartbeat(true),
      shows: { 'deadlock-freedom': 'held', ownership: 'held' },
    },
  },
])
