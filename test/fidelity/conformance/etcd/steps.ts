/** The drawn sequences for etcd: requests to one server, and to a cluster of three with faults. */

import fc from 'fast-check'

/** One of the leases of a sequence, counted from 1; 0 for none, 9 for one that does not exist. */
type Lease = number

type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: string; readonly lease: Lease }
  | { readonly op: 'delete'; readonly key: string }
  | {
      readonly op: 'range'
      readonly key: string
      readonly prefix?: boolean
      readonly only?: 'first-created' | 'last-created'
      readonly maxCreateRevision?: number
    }

interface Comparison {
  readonly key: string
  readonly target: 'createRevision' | 'modRevision' | 'version' | 'value'
  readonly is: '=' | '!=' | '<' | '>'
  readonly to: number | string
}

/** A request. Revisions count from 1 in each sequence, as in the model. */
export type Request =
  | (Extract<Operation, { readonly op: 'range' }> & { readonly serializable?: boolean })
  | Exclude<Operation, { readonly op: 'range' }>
  | {
      readonly op: 'txn'
      readonly compare: readonly Comparison[]
      readonly success: readonly Operation[]
      readonly failure: readonly Operation[]
    }
  | { readonly op: 'lease-grant'; readonly ttlMs: number }
  | { readonly op: 'lease-revoke' | 'lease-keepalive'; readonly lease: Lease }
  /** The answer contains all events until the end of the sequence. */
  | {
      readonly op: 'watch'
      readonly key: string
      readonly prefix: boolean
      readonly fromRevision: number
    }

export type Fault = 'killed' | 'paused' | 'cut off'

/** One step. Server 0 leads when a sequence begins. */
export type Step =
  | { readonly ask: Request; readonly at: number }
  /** Sent right before the next step, without waiting for the answer. It puts the value `IN_FLIGHT`. */
  | { readonly send: Request; readonly at: number; readonly aheadMs: number }
  | { readonly fault: Fault; readonly server: number }
  /** Waits until the remaining servers have a leader. */
  | { readonly wait: 'leader' }
  /** The server has restarted or is reachable again, and is up to date. */
  | { readonly mend: number }
  | { readonly passMs: number }
  /** Waits until the lease of a key has ended, and the key with it. */
  | { readonly end: string }

/** A sequence for a lone server or for three. */
export interface Sequence {
  readonly servers: 1 | 3
  readonly steps: readonly Step[]
}

export const IN_FLIGHT = 'in flight'

const key = fc.oneof(
  { weight: 60, arbitrary: fc.constantFrom('a', 'a/1', 'a/2', 'b') },
  { weight: 1, arbitrary: fc.constant('') },
)
const value = fc.constantFrom('x', 'y', '')
const lease = fc.constantFrom(0, 0, 1, 2, 9)
const noLease = fc.constant(0)

const put = (leases: fc.Arbitrary<number>) =>
  fc.record({ op: fc.constant('put' as const), key, value, lease: leases })
const remove = fc.record({ op: fc.constant('delete' as const), key })
const one = fc.record({ op: fc.constant('range' as const), key })
const many = fc.record(
  {
    op: fc.constant('range' as const),
    key: fc.constantFrom('a', 'a/', 'b'),
    prefix: fc.constant(true),
    only: fc.constantFrom('first-created' as const, 'last-created' as const),
    maxCreateRevision: fc.nat(6),
  },
  { requiredKeys: ['op', 'key', 'prefix'] },
)

const transaction = (leases: fc.Arbitrary<number>): fc.Arbitrary<Request> => {
  const operations = fc.array(fc.oneof(put(leases), put(leases), remove, one, many), {
    maxLength: 3,
  })
  const is = fc.constantFrom('=' as const, '=' as const, '!=' as const, '<' as const, '>' as const)
  const comparison = fc.oneof(
    fc.record({
      key,
      target: fc.constantFrom(
        'createRevision' as const,
        'modRevision' as const,
        'version' as const,
      ),
      is,
      to: fc.nat(5),
    }),
    fc.record({ key, target: fc.constant('value' as const), is, to: value }),
  )
  return fc.record({
    op: fc.constant('txn' as const),
    compare: fc.array(comparison, { maxLength: 2 }),
    success: operations,
    failure: operations,
  })
}

/** A lease that does not expire during the sequence. */
const grant = fc.record({
  op: fc.constant('lease-grant' as const),
  ttlMs: fc.constantFrom(1_000_000, 1_000_001, 1_005_000),
})
const onLease = fc.record({
  op: fc.constantFrom('lease-revoke' as const, 'lease-keepalive' as const),
  lease: fc.constantFrom(1, 1, 2, 9),
})
const watch = fc.record({
  op: fc.constant('watch' as const),
  key: fc.constantFrom('a', 'b'),
  prefix: fc.boolean(),
  fromRevision: fc.integer({ min: 1, max: 8 }),
})

const alone = (request: fc.Arbitrary<Request>): fc.Arbitrary<Sequence> =>
  fc
    .array(request, { minLength: 1, maxLength: 16, size: 'max' })
    .map((asked) => ({ servers: 1, steps: asked.map((ask) => ({ ask, at: 0 })) }))

const keys = alone(fc.oneof(put(noLease), put(noLease), remove, one, many))
const transactions = alone(
  fc.oneof({ weight: 3, arbitrary: transaction(noLease) }, put(noLease), many),
)
const leaseCommands = alone(
  fc.oneof(grant, onLease, { weight: 2, arbitrary: put(lease) }, transaction(lease), remove, many),
)
const watches = alone(
  fc.oneof(watch, { weight: 3, arbitrary: put(noLease) }, remove, transaction(noLease)),
)

/** A lock like `concurrency.Mutex`: the client that creates the key has it. */
const lock = fc
  .record({ key: fc.constantFrom('a', 'b'), value, lease: fc.constantFrom(0, 1) })
  .map(({ key: name, value: text, lease: id }): Request => ({
    op: 'txn',
    compare: [{ key: name, target: 'createRevision', is: '=', to: 0 }],
    success: [{ op: 'put', key: name, value: text, lease: id }],
    failure: [{ op: 'range', key: name }],
  }))
const read = fc.record({
  op: fc.constant('range' as const),
  key: fc.constantFrom('a', 'b'),
  serializable: fc.boolean(),
})
const onCluster = fc.oneof(lock, lock, put(fc.constantFrom(0, 1)), remove, read, read, onLease)
const anywhere = fc.nat(2)

const asks = (maxLength: number, at: fc.Arbitrary<number>): fc.Arbitrary<readonly Step[]> =>
  fc.array(fc.record({ ask: onCluster, at }), { minLength: 1, maxLength })

/**
 * Requests to a leader right after it was cut off. It takes writes into its log, which must be removed later. A
 * follower would pass them on later.
 */
const toOldLeader: fc.Arbitrary<readonly Step[]> = fc.array(
  fc.record({ ask: fc.oneof(read, put(noLease), lock), at: fc.constant(0) }),
  { maxLength: 2 },
)
/** A server that is cut off answers only reads that may be outdated. */
const toCutOff = (server: number): fc.Arbitrary<readonly Step[]> =>
  fc.array(fc.record({ ask: read, at: fc.constant(server) }), { maxLength: 2 })

/** One of three servers fails and returns, with a request in flight. */
const failover: fc.Arbitrary<Sequence> = fc
  .record({
    fault: fc.constantFrom('killed' as const, 'paused' as const, 'cut off' as const),
    server: fc.constantFrom(0, 0, 0, 1),
  })
  .chain(({ fault, server }) => {
    const others = fc.constantFrom(...[0, 1, 2].filter((each) => each !== server))
    const sent = fc.record({
      send: lock.map((request) =>
        request.op === 'txn'
          ? { ...request, success: request.success.map((each) => ({ ...each, value: IN_FLIGHT })) }
          : request,
      ) as fc.Arbitrary<Request>,
      at: anywhere,
      aheadMs: fc.constantFrom(0, 0, 1, 2),
    })
    return fc
      .record({
        // A watch ends with its server; then the client would have to continue it.
        watched: fc.array(fc.record({ ask: watch, at: fault === 'killed' ? others : anywhere }), {
          maxLength: 1,
        }),
        before: asks(4, anywhere),
        sent: fc.array(sent, { maxLength: 1 }),
        during: asks(4, others),
        minority: fault === 'cut off' && server === 0 ? toOldLeader : fc.constant([]),
        later: fault === 'cut off' ? toCutOff(server) : fc.constant([]),
        after: asks(3, anywhere),
      })
      .map(({ watched, before, sent: inFlight, during, minority, later, after }) => ({
        servers: 3 as const,
        steps: [
          { ask: { op: 'lease-grant' as const, ttlMs: 1_000_000 }, at: 0 },
          ...watched,
          ...before,
          ...inFlight,
          { fault, server },
          // It is random whether this server has received the request that was in flight.
          ...(inFlight.length > 0 ? [] : minority),
          { wait: 'leader' as const },
          ...during,
          ...(inFlight.length > 0 ? [] : later),
          { mend: server },
          ...after,
        ],
      }))
  })

const short = (leased: number, named: string): readonly Step[] => [
  { ask: { op: 'lease-grant', ttlMs: 1_000 }, at: 0 },
  { ask: { op: 'put', key: named, value: 'x', lease: leased }, at: 0 },
]
const passing = fc.integer({ min: 50, max: 500 }).map((passMs): Step => ({ passMs }))
const renewal: Step = { ask: { op: 'lease-keepalive', lease: 1 }, at: 1 }

/** Leases that expire in real time: after a renewal, and under a new leader. */
const ends: fc.Arbitrary<Sequence> = fc.oneof(
  fc.tuple(passing, passing).map(([first, second]): Sequence => ({
    servers: 1,
    steps: [
      ...short(1, 'a'),
      first,
      ...short(2, 'b'),
      { ask: { op: 'lease-keepalive', lease: 1 }, at: 0 },
      second,
      { end: 'a' },
      { end: 'b' },
    ],
  })),
  fc
    .record({
      before: passing,
      isRenewed: fc.boolean(),
      fault: fc.constantFrom('killed' as const, 'cut off' as const),
    })
    .map(({ before, isRenewed, fault }): Sequence => ({
      servers: 3,
      steps: [
        ...short(1, 'a'),
        before,
        { fault, server: 0 },
        { wait: 'leader' },
        ...(isRenewed ? [renewal] : []),
        { end: 'a' },
        { mend: 0 },
      ],
    })),
)

/** Sequences that take seconds are drawn less often. */
const leases = fc.oneof({ weight: 7, arbitrary: leaseCommands }, { weight: 1, arbitrary: ends })

export const subjects = { keys, transactions, leases, watches, failover }
