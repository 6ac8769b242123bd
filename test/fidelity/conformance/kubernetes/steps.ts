/** The drawn sequences for Kubernetes: candidates get and write one Lease, each with the version that it saw last. */

import fc from 'fast-check'

/** What a candidate writes. `repeat`: the record that it saw last, unchanged. */
export type Write = 'create' | 'renew' | 'take-over' | 'release' | 'repeat'

/** A step of a candidate. Nobody but an administrator deletes a Lease. */
export type Step =
  | { readonly client: number; readonly does: 'get' | 'delete' }
  | { readonly client: number; readonly does: Write; readonly leaseDurationMs: number }

export type Sequence = readonly Step[]

const WRITES: readonly Write[] = ['create', 'renew', 'take-over', 'release', 'repeat']

const sequences = (
  clients: number,
  durationsMs: readonly number[],
  deletes: number,
): fc.Arbitrary<Sequence> => {
  const client = fc.nat(clients - 1)
  const leaseDurationMs = fc.constantFrom(...durationsMs)
  const step = fc.oneof(
    { weight: 3, arbitrary: fc.record({ client, does: fc.constant('get' as const) }) },
    {
      weight: 7,
      arbitrary: fc.record({ client, does: fc.constantFrom(...WRITES), leaseDurationMs }),
    },
    { weight: deletes, arbitrary: fc.record({ client, does: fc.constant('delete' as const) }) },
  )
  return fc.array(step, { minLength: 3, maxLength: 16, size: 'max' })
}

export const subjects: Readonly<Record<string, fc.Arbitrary<Sequence>>> = {
  versions: sequences(3, [15_000], 0),
  durations: sequences(2, [0, 500, 999, 1_000, 1_500, 10_900, 15_000], 0),
  deletions: sequences(2, [0, 1_000, 15_000, 15_000], 2),
}
