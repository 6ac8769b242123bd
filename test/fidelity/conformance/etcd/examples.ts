/** etcd: sequences that are always recorded, by what they show. */

import type { Request, Sequence, Step } from './steps.ts'

const put = (key: string, value = 'x', lease = 0) => ({ op: 'put', key, value, lease }) as const
const range = (key: string) => ({ op: 'range', key }) as const
const remove = (key: string) => ({ op: 'delete', key }) as const
const grant = { op: 'lease-grant', ttlMs: 1_000_000 } as const
const first = { op: 'range', key: 'a', prefix: true, only: 'first-created' } as const

/** Takes a lock as `concurrency.Mutex` does. */
const lock = (key: string, value: string, lease: number): Request => ({
  op: 'txn',
  compare: [{ key, target: 'createRevision', is: '=', to: 0 }],
  success: [put(key, value, lease)],
  failure: [range(key)],
})

const alone = (...requests: readonly Request[]): Sequence => ({
  servers: 1,
  steps: requests.map((ask) => ({ ask, at: 0 })),
})
const cluster = (...steps: readonly Step[]): Sequence => ({ servers: 3, steps })
const at = (server: number, ask: Request): Step => ({ ask, at: server })

export const examples: Readonly<Record<string, Sequence>> = {
  'revisions count for the whole store, and versions for each key': alone(
    put('a'),
    put('b'),
    put('a', 'y'),
    range('a'),
    remove('a'),
    remove('a'),
    put('a'),
    range('a'),
  ),
  'a transaction is one revision, and none if it changes nothing': alone(
    lock('a', 'x', 0),
    lock('a', 'y', 0),
    put('b'),
  ),
  'a transaction may change a key only once': alone(
    { op: 'txn', compare: [], success: [put('a'), put('a')], failure: [] },
    { op: 'txn', compare: [], success: [put('a'), remove('a')], failure: [] },
    { op: 'txn', compare: [], success: [remove('a'), remove('a')], failure: [] },
  ),
  'of keys that were created at once, the smaller one is first': alone(
    { op: 'txn', compare: [], success: [put('a/2'), put('a/1')], failure: [] },
    first,
    { ...first, only: 'last-created' },
  ),
  'the value of no key is not unequal': alone({
    op: 'txn',
    compare: [{ key: 'a', target: 'value', is: '!=', to: 'x' }],
    success: [put('a')],
    failure: [],
  }),
  'keys end with their lease, all at one revision': alone(
    { op: 'watch', key: 'a', prefix: true, fromRevision: 1 },
    grant,
    put('a/2', 'x', 1),
    put('a/1', 'x', 1),
    put('a', 'x', 1),
    put('a'),
    { op: 'lease-revoke', lease: 1 },
    { op: 'range', key: 'a', prefix: true },
    put('b', 'x', 1),
  ),
  'a new leader keeps the locks, and renews their leases': cluster(
    at(0, grant),
    at(1, { op: 'watch', key: 'a', prefix: false, fromRevision: 1 }),
    at(2, lock('a', 'x', 1)),
    { fault: 'killed', server: 0 },
    { wait: 'leader' },
    at(1, { op: 'lease-keepalive', lease: 1 }),
    at(2, lock('a', 'y', 1)),
    at(1, { op: 'lease-revoke', lease: 1 }),
    at(2, lock('a', 'y', 0)),
    { mend: 0 },
    at(0, range('a')),
  ),
  'a leader that is cut off grants no lock, and drops what it was asked': cluster(
    at(0, put('b')),
    { fault: 'cut off', server: 0 },
    at(0, lock('a', 'x', 0)),
    at(0, range('b')),
    at(0, { ...range('b'), serializable: true }),
    { wait: 'leader' },
    at(1, lock('a', 'y', 0)),
    at(0, { ...range('a'), serializable: true }),
    { mend: 0 },
    at(0, range('a')),
  ),
  'a leader that wakes up after a pause knows the new holder': cluster(
    at(0, lock('a', 'x', 0)),
    { fault: 'paused', server: 0 },
    { wait: 'leader' },
    at(1, remove('a')),
    at(2, lock('a', 'y', 0)),
    { mend: 0 },
    at(0, lock('a', 'z', 0)),
  ),
}
