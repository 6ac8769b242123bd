/** Holders that are paused, machines that sleep, and work that takes too long. */

import { after, IN_SECTION, pause, suspend } from './faults.ts'
import type { Situation } from './situation.ts'

/** Redlock with a counter for tokens, which a store can check. */
const WITH_TOKENS = { lock: 'redlock', parameters: { tokenCounter: true } } as const
const CAREFUL = { lock: 'redlock', workload: { careful: true } } as const

/** Wakes the holder while the next one, which got the lock 10 s after it, is still at work. */
const WAKES_IN_NEXT_SECTION = {
  workload: { workMs: 3_000 },
  faults: [pause('client-1', after('client-1 read-returned', 2_000), 10_000)],
}

export const pauses: readonly Situation[] = [
  {
    when: 'a holder is paused past its lease between its read and its write, and the next holder comes and goes meanwhile',
    violated: ['exclusion/effect', 'lost-update', 'exclusion/belief'],
    held: ['exclusion/service', 'ownership', 'deadlock-freedom'],
    because:
      'nothing tells a paused client that its lease has expired, and this store accepts every write',
    exits: 1,
    faults: [pause('client-1', IN_SECTION, 15_000)],
    shows: ['client-1 store-read', 'client-2 store-written', 'client-1 store-written'],
  },
  {
    when: 'a holder is paused for less than its lease',
    held: ['exclusion/belief', 'exclusion/effect', 'lost-update'],
    because: 'the key outlives the pause, so nobody else gets in',
    exits: 0,
    faults: [pause('client-1', IN_SECTION, 5_000)],
    shows: ['client-1 paused', 'client-2 denied', 'client-1 store-written', 'client-2 granted'],
  },
  {
    when: 'a holder is paused past its lease before it reads anything',
    violated: ['exclusion/belief'],
    held: ['exclusion/effect', 'lost-update'],
    because:
      'two believe in the lock at once, but the late section reads and writes after the other one has ended',
    exits: 0,
    // The step behind `granted`, in which it would send its first request to the store.
    faults: [pause('client-1', { node: 'client-1', step: 4 }, 15_000)],
    shows: ['client-1 granted', 'client-1 paused', 'client-2 store-written', 'client-1 store-read'],
  },
  {
    when: 'a paused holder wakes up and writes in the middle of the next holder’s section',
    violated: ['exclusion/effect', 'lost-update'],
    because: 'the next holder has read the old value and writes over the late write',
    ...WAKES_IN_NEXT_SECTION,
    shows: ['client-2 store-read', 'client-1 store-written', 'client-2 store-written'],
  },
  {
    when: 'the late write of a paused holder meets a store that checks tokens',
    violated: ['exclusion/belief'],
    held: ['exclusion/effect', 'lost-update', 'fencing'],
    because: 'the store has seen a higher token and refuses the write',
    exits: 0,
    ...WITH_TOKENS,
    rounds: 2,
    store: { fencing: 'writes' },
    faults: [pause('client-1', IN_SECTION, 15_000)],
    shows: ['client-2 store-written', 'client-1 store-refused'],
  },
  {
    when: 'the store checks the tokens of writes only, and the late write comes before the first write of the next holder',
    violated: ['exclusion/effect', 'lost-update'],
    held: ['fencing'],
    because: 'the store has not seen the higher token yet, as reads do not carry it there',
    ...WITH_TOKENS,
    ...WAKES_IN_NEXT_SECTION,
    store: { fencing: 'writes' },
    shows: ['client-2 store-read', 'client-1 store-written', 'client-2 store-written'],
  },
  {
    when: 'the same late write comes, and the store checks the tokens of reads too',
    held: ['exclusion/effect', 'lost-update', 'fencing'],
    because: 'the next holder’s read has shown the store the higher token',
    ...WITH_TOKENS,
    ...WAKES_IN_NEXT_SECTION,
    rounds: 2,
    store: { fencing: 'all' },
    shows: ['client-2 store-read', 'client-1 store-refused', 'client-2 store-written'],
  },
  {
    when: 'the lock gives tokens, but the store does not look at them',
    violated: ['exclusion/effect', 'lost-update'],
    held: ['fencing'],
    because: 'a token protects nothing unless the store checks it; the tokens themselves increase',
    ...WITH_TOKENS,
    faults: [pause('client-1', IN_SECTION, 15_000)],
    shows: ['client-2 store-written', 'client-1 store-written'],
  },
  {
    when: 'a client is paused between taking the lock and asking for its token, until the next one has its own',
    violated: ['fencing'],
    because: 'the older grant gets the higher token',
    exits: 0,
    ...WITH_TOKENS,
    // The step behind its second look at the clock.
    faults: [pause('client-1', { node: 'client-1', step: 5 }, 15_000)],
    shows: ['client-1 service-granted', 'client-2 granted', 'client-1 resumed', 'client-1 granted'],
  },
  {
    when: 'the store has no tokens, but accepts a write only if nobody has written since its writer read',
    held: ['exclusion/effect', 'lost-update'],
    because:
      'the late write is refused because the next holder has written, and its client starts over',
    exits: 0,
    store: { fencing: 'compare' },
    faults: [pause('client-1', IN_SECTION, 15_000)],
    shows: ['client-2 store-written', 'client-1 store-refused', 'client-1 store-written'],
  },
  {
    when: 'a paused holder looks at its clock before it writes',
    violated: ['exclusion/belief'],
    held: ['exclusion/effect', 'exclusion/validity'],
    because: 'it sees that its validity has ended and does not write',
    ...CAREFUL,
    faults: [pause('client-1', IN_SECTION, 15_000)],
    shows: ['client-2 store-written', 'client-1 write-skipped'],
  },
  {
    when: 'a holder is paused between the look at its clock and its write',
    violated: ['exclusion/effect', 'lost-update'],
    held: ['exclusion/validity'],
    because: 'what it saw was true when it looked, and the write follows 15 s later',
    ...CAREFUL,
    // The step behind its look at the clock.
    faults: [pause('client-1', { node: 'client-1', step: 10 }, 15_000)],
    shows: [
      'client-2 store-written',
      'client-1 resumed',
      'client-1 write-sent',
      'client-1 store-written',
    ],
  },
  {
    when: 'the work takes longer than the lease, without any fault',
    violated: ['exclusion/belief', 'exclusion/effect', 'lost-update'],
    because: 'the key expires while its holder works, and nobody renews it',
    exits: 1,
    workload: { workMs: 15_000 },
    shows: ['client-1 service-revoked', 'client-2 store-read', 'client-1 store-written'],
  },
  {
    when: 'a watchdog renews the lease of a holder that works for three leases',
    held: ['exclusion/belief', 'exclusion/effect', 'lost-update'],
    because: 'each renewal comes long before the lease expires',
    lock: 'redisson-lock',
    parameters: { watchdogMs: 10_000 },
    workload: { workMs: 30_000 },
    shows: ['client-1 store-read', 'client-1 store-written', 'client-2 granted'],
  },
  {
    when: 'the process with the watchdog is paused as a whole',
    violated: ['exclusion/belief', 'exclusion/effect'],
    because: 'the watchdog is paused too, so the lease expires',
    lock: 'redisson-lock',
    parameters: { watchdogMs: 10_000 },
    faults: [pause('client-1', IN_SECTION, 15_000)],
    shows: ['client-1 service-revoked', 'client-2 store-written', 'client-1 store-written'],
  },
  {
    when: 'Redis is paused for 5 s while somebody holds the lock',
    held: ['exclusion/belief', 'exclusion/effect', 'deadlock-freedom'],
    because:
      'a server that answers nobody grants nothing to a second client, and afterwards it goes on',
    faults: [pause('redis', IN_SECTION, 5_000)],
    shows: ['redis paused', 'client-1 store-written', 'redis resumed', 'client-2 granted'],
  },
  {
    when: 'the store is paused, and receives the holder’s write before the next holder’s read',
    violated: ['exclusion/belief'],
    held: ['exclusion/effect', 'lost-update'],
    because:
      'requests wait in the order in which they were sent, so the sections are applied one after the other',
    faults: [pause('store', IN_SECTION, 15_000)],
    shows: ['client-2 granted', 'store resumed', 'client-1 store-written', 'client-2 store-read'],
  },
  {
    when: 'a client is paused while the answer to its request for the lock is under way, and wakes up after its lease',
    violated: ['exclusion/belief', 'exclusion/effect'],
    because: 'the answer says OK, however old it is',
    workload: { workMs: 3_000 },
    faults: [pause('client-1', after('redis service-granted'), 12_000)],
    shows: [
      'client-2 store-read',
      'client-1 granted',
      'client-1 store-read',
      'client-2 store-written',
    ],
  },
  {
    when: 'the same pause affects a client of Redlock',
    held: ['exclusion/belief', 'exclusion/effect'],
    because: 'it subtracts the time that the answers took, and nothing is left of the lease',
    lock: 'redlock',
    workload: { workMs: 3_000 },
    faults: [pause('client-1', after('client-1 acquiring', 0.25), 12_000)],
    shows: [
      'client-1 service-granted',
      'client-2 store-read',
      'client-1 resumed',
      'client-1 store-written',
    ],
  },
  {
    when: 'the work takes longer than the lease, and every client looks at its clock before it writes',
    untested: ['exclusion/effect', 'lost-update'],
    because: 'nobody ever writes, so nothing could go wrong',
    exits: 4,
    lock: 'redlock',
    workload: { workMs: 15_000, careful: true },
    shows: ['client-1 write-skipped', 'client-2 write-skipped'],
    never: ['client-1 store-written', 'client-2 store-written'],
  },
  {
    when: 'the holder’s machine sleeps past the lease, and the holder looks at its monotonic clock before it writes',
    violated: ['exclusion/validity', 'exclusion/effect'],
    because: 'the monotonic clock does not count the sleep, so the lease seems to be young',
    ...CAREFUL,
    parameters: { clock: 'monotonic' },
    faults: [suspend('client-1', IN_SECTION, 15_000)],
    shows: ['client-2 store-written', 'client-1 resumed', 'client-1 store-written'],
  },
  {
    when: 'the holder’s machine sleeps past the lease, and the holder looks at its wall clock before it writes',
    held: ['exclusion/validity', 'exclusion/effect'],
    because: 'the wall clock counts the sleep, so the holder sees that its lease has expired',
    ...CAREFUL,
    faults: [suspend('client-1', IN_SECTION, 15_000)],
    shows: ['client-2 store-written', 'client-1 resumed', 'client-1 write-skipped'],
  },
]
