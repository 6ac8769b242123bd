/** The drawn sequences for memcached: requests of two clients for two keys, and time that passes between them. */

import fc from 'fast-check'

/** A request. `seen` selects the "cas unique" for a `cas`: one that this client got, or none. */
export interface Request {
  readonly op: 'set' | 'add' | 'cas' | 'get' | 'gets' | 'delete'
  readonly key: string
  readonly value?: string
  readonly exptimeSeconds?: number
  readonly seen?: 'last' | 'before' | 'never'
}

export type Step =
  | { readonly client: number; readonly request: Request }
  | { readonly passMs: number }
  /** The cache is small, and full of other items. Only as the first step; `room` is recorded. */
  | { readonly isFull: true; readonly room?: number }
  /** Other clients store this many items. */
  | { readonly others: number }

export const CLIENTS = 2

const key = fc.constantFrom('a', 'b')
const value = fc.constantFrom('x', 'y', '', '12', 'é')

const requests = (exptimes: readonly number[]): fc.Arbitrary<Step> => {
  const exptimeSeconds = fc.constantFrom(...exptimes)
  const store = { key, value, exptimeSeconds }
  const request: fc.Arbitrary<Request> = fc.oneof(
    fc.record({ op: fc.constant('set' as const), ...store }),
    { weight: 2, arbitrary: fc.record({ op: fc.constant('add' as const), ...store }) },
    fc.record({
      op: fc.constant('cas' as const),
      ...store,
      seen: fc.constantFrom('last' as const, 'last' as const, 'before' as const, 'never' as const),
    }),
    fc.record({ op: fc.constantFrom('get' as const, 'gets' as const, 'gets' as const), key }),
    fc.record({ op: fc.constant('delete' as const), key }),
  )
  return fc.record({ client: fc.nat(CLIENTS - 1), request })
}

const DAYS_30 = 2_592_000
const passing = (...times: readonly number[]): fc.Arbitrary<Step> =>
  fc.record({ passMs: fc.constantFrom(...times) })

/** Sequences about items and their expiry. */
export const items: fc.Arbitrary<readonly Step[]> = fc.array(
  fc.oneof(
    {
      weight: 4,
      arbitrary: requests([0, 0, 1, 1, 2, 2, 3, 10, 100, -1, -100, DAYS_30, DAYS_30 + 1]),
    },
    { weight: 1, arbitrary: passing(1, 300, 999, 1_000, 1_001, 2_000, 10_000, 61_000) },
  ),
  { minLength: 1, maxLength: 20, size: 'max' },
)

/** Sequences about evictions from a full cache. */
export const eviction: fc.Arbitrary<readonly Step[]> = fc
  .array(
    fc.oneof(
      { weight: 4, arbitrary: requests([0]) },
      { weight: 3, arbitrary: fc.record({ others: fc.integer({ min: 1, max: 15 }) }) },
      { weight: 1, arbitrary: passing(1_000, 2_000, 10_000, 61_000) },
    ),
    { minLength: 1, maxLength: 20, size: 'max' },
  )
  .map((steps) => [{ isFull: true }, ...steps])
