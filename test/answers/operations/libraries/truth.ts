/** The right answer for each application in this folder, known by reasoning or from real servers. */

interface OperationTruth {
  readonly file: string
  readonly export: 'faulty' | 'half' | 'repaired'
  /** The mildest failure. */
  readonly expected: 'race' | 'interrupted' | 'late' | 'forgets' | 'failover' | 'clock' | 'none'
  /** The guarantee that this failure violates. */
  readonly guarantee?: 'invariant' | 'progress'
  readonly why: string
}

export const LIBRARY_TRUTH: readonly OperationTruth[] = [
  {
    file: 'on-call.sim.mjs',
    export: 'faulty',
    expected: 'race',
    guarantee: 'invariant',
    why: 'Both doctors count two on call in their snapshots, and each changes another row.',
  },
  {
    file: 'on-call.sim.mjs',
    export: 'half',
    expected: 'race',
    guarantee: 'invariant',
    why: 'The statement that waits for the lock takes the snapshot, so the count is still old.',
  },
  {
    file: 'on-call.sim.mjs',
    export: 'repaired',
    expected: 'none',
    why: 'SERIALIZABLE aborts one of the two, and its retry counts again.',
  },
  {
    file: 'wallet.sim.mjs',
    export: 'faulty',
    expected: 'interrupted',
    guarantee: 'invariant',
    why: 'The reply to COMMIT is lost, and the retry credits the payment again.',
  },
  {
    file: 'wallet.sim.mjs',
    export: 'half',
    expected: 'interrupted',
    guarantee: 'invariant',
    why: 'After a crash between the two statements, the payment is recorded but never credited.',
  },
  {
    file: 'wallet.sim.mjs',
    export: 'repaired',
    expected: 'none',
    why: 'The id of the payment and the credit are committed together.',
  },
  {
    file: 'checkout.sim.mjs',
    export: 'faulty',
    expected: 'race',
    guarantee: 'invariant',
    why: 'An update with an old version changes no row, and the order is placed anyway.',
  },
  {
    file: 'checkout.sim.mjs',
    export: 'half',
    expected: 'race',
    guarantee: 'invariant',
    why: 'Two carts lock their products in opposite order, and PostgreSQL aborts one order.',
  },
  {
    file: 'checkout.sim.mjs',
    export: 'repaired',
    expected: 'none',
    why: 'One transaction locks all its products in the order of their ids.',
  },
  {
    file: 'tickets.sim.mjs',
    export: 'faulty',
    expected: 'race',
    guarantee: 'invariant',
    why: 'Shared locks do not exclude each other, so the third buyer can also count a free seat.',
  },
  {
    file: 'tickets.sim.mjs',
    export: 'half',
    expected: 'race',
    guarantee: 'progress',
    why: 'Ten buyers take all connections of the pool, and the holder needs another one.',
  },
  {
    file: 'tickets.sim.mjs',
    export: 'repaired',
    expected: 'none',
    why: 'The lock, the count and the ticket are in one transaction.',
  },
  {
    file: 'playlist.sim.mjs',
    export: 'faulty',
    expected: 'race',
    guarantee: 'invariant',
    why: 'Without `await`, the lock is released while the list is still being changed.',
  },
  {
    file: 'playlist.sim.mjs',
    export: 'half',
    expected: 'late',
    guarantee: 'invariant',
    why: 'A holder that outlasts its lease overwrites the list of the next one.',
  },
  {
    file: 'playlist.sim.mjs',
    export: 'repaired',
    expected: 'none',
    why: 'The write needs the revision that was read, so it does not depend on the lock.',
  },
  {
    file: 'price-sync.sim.mjs',
    export: 'faulty',
    expected: 'interrupted',
    guarantee: 'invariant',
    why: 'After a crash between the mark and the request, a price counts as published but is not.',
  },
  {
    file: 'price-sync.sim.mjs',
    export: 'half',
    expected: 'late',
    guarantee: 'invariant',
    why: 'A holder that is paused after its check of the signal overwrites a newer price.',
  },
  {
    file: 'price-sync.sim.mjs',
    export: 'repaired',
    expected: 'none',
    why: 'The index refuses older versions, and the mark follows its answer.',
  },
]
