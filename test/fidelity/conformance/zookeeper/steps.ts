/** The drawn sequences for ZooKeeper: requests of three clients, lost connections, silence, and failing servers. */

import fc from 'fast-check'

export const CLIENTS = 3
export const TICK_MS = 200
export const SYNC_LIMIT = 25
export const CONTAINER_CHECK_MS = 600

/** The faults of an ensemble: of its first server, or of its leader, which is the last. */
export type Fault = 'follower is cut off' | 'leader is cut off' | 'leader is dead'

/** Actions of a client on its connection. Its session survives a silence, and expires in a long one. */
type Action = 'drop' | 'attach' | 'move' | 'close' | 'silence' | 'long silence'

const LONG_TIMEOUT_MS = 20 * TICK_MS
/** As short as possible, because some sequences wait until a session expires. */
const SHORT_TIMEOUT_MS = 5 * TICK_MS

/** The timeout of all sessions of a sequence, or of its recording. */
export const timeoutOf = (sequence: readonly Step[]): number =>
  sequence.some((step) => 'does' in step && step.does.endsWith('silence'))
    ? SHORT_TIMEOUT_MS
    : LONG_TIMEOUT_MS

export type Step =
  | { readonly client: number; readonly asks: readonly string[] }
  | {
      readonly client: number
      readonly does: Action
      /** The server to connect to. */
      readonly to?: number
      /** A request on the old connection, which arrives after the session has moved. */
      readonly late?: string
    }
  /** The fault of the ensemble from now on, or none. */
  | { readonly fault: Fault | 'none' }
  /** The leader searches for empty containers. */
  | { readonly passes: 'container check' }

const PATHS = ['/a', '/a', '/b', '/a/c', '/a/lock-0000000000', '/a/lock-0000000001']
const path = fc.constantFrom(...PATHS)
const version = fc.constantFrom('', '', '-v 0 ', '-v 1 ')
const text = (...parts: readonly fc.Arbitrary<string>[]): fc.Arbitrary<string> =>
  fc.tuple(...parts).map((words) => words.join(''))
const word = fc.constant

const anywhere = fc.constantFrom('/', ...PATHS)
const created = fc.constantFrom('/a', '/b', '/a/c')
const create = text(word('create '), created, fc.constantFrom('', ' x'))
const createNumbered = text(fc.constantFrom('create -e -s ', 'create -s '), word('/a/lock-'))
const createEphemeral = text(word('create -e '), created)
const remove = text(word('delete '), version, path)
const set = text(word('set '), version, anywhere, word(' y'))
const read = text(fc.constantFrom('stat ', 'get ', 'ls '), anywhere)
const watch = text(fc.constantFrom('stat -w ', 'get -w ', 'ls -w '), anywhere)
const check = text(word('check '), version, path)

const client = fc.nat(CLIENTS - 1)
const asking = (...requests: readonly fc.Arbitrary<string>[]): fc.Arbitrary<Step> =>
  fc.record({ client, asks: fc.array(fc.oneof(...requests), { minLength: 1, maxLength: 3 }) })

const to = fc.nat(CLIENTS - 1)
const connecting: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ client, does: fc.constantFrom('drop' as const, 'close' as const) }),
  {
    weight: 2,
    arbitrary: fc.record({ client, does: fc.constantFrom('attach' as const, 'move' as const), to }),
  },
  fc.record({ client, does: word('move' as const), to, late: fc.oneof(createNumbered, set) }),
)
const silent: fc.Arbitrary<Step> = fc.record({
  client,
  does: fc.constantFrom('silence' as const, 'long silence' as const, 'long silence' as const),
})

const parent: Step = { client: 0, asks: ['create /a'] }
const steps = (each: fc.Arbitrary<Step>, maxLength: number): fc.Arbitrary<readonly Step[]> =>
  fc.array(each, { minLength: 1, maxLength, size: 'max' })
/** Most sequences begin with a node that can have children. */
const withParent = (each: fc.Arbitrary<Step>, maxLength: number): fc.Arbitrary<readonly Step[]> =>
  fc
    .tuple(fc.constantFrom([parent], [parent], []), steps(each, maxLength))
    .map(([first, rest]) => [...first, ...rest])

const often = <Value>(weight: number, arbitrary: fc.Arbitrary<Value>) => ({ weight, arbitrary })

/** Nodes, their versions and numbers. */
export const nodes = withParent(
  asking(create, createNumbered, createEphemeral, remove, set, read),
  16,
)

/** Watches, and their order among the answers. */
export const watches = withParent(asking(create, createNumbered, remove, set, watch, watch), 16)

/** Sessions: their ephemeral nodes, and the events of their clients. */
export const sessions = withParent(
  fc.oneof(
    often(12, asking(createEphemeral, createNumbered, remove, read, watch)),
    often(5, connecting),
    often(1, silent),
  ),
  16,
)

/** Several changes, of which all or none are applied. */
export const transactions = withParent(
  asking(
    fc
      .array(fc.oneof(create, createNumbered, remove, set, check), { minLength: 2, maxLength: 4 })
      .map((parts) => parts.join('; ')),
    read,
    watch,
  ),
  10,
)

/** Containers, which are deleted after their last child. */
export const containers = fc
  .tuple(
    steps(
      fc.oneof(
        often(8, asking(word('create -c /a'), createNumbered, create, remove, watch)),
        often(1, word<Step>({ passes: 'container check' })),
      ),
      10,
    ),
    steps(asking(word('create -c /a'), createNumbered, read), 3),
  )
  .map(([first, last]) => [...first, { passes: 'container check' } as const, ...last])

const life = fc.oneof(
  often(6, asking(createEphemeral, createNumbered, remove, set, read, watch)),
  often(2, connecting),
)

/** A server is cut off, with requests before and during it. Then it returns, or crashes. */
export const failover = fc
  .tuple(
    steps(life, 6),
    fc.constantFrom(
      ['follower is cut off', 'none'] as const,
      ['leader is cut off', 'none'] as const,
      ['leader is cut off', 'leader is dead'] as const,
    ),
    steps(life, 5),
    steps(life, 6),
  )
  .map(([before, [first, then], during, after]): readonly Step[] => [
    parent,
    ...before,
    { fault: first },
    ...during,
    { fault: then },
    ...after,
  ])

/**
 * A step with its time, and what each client received until all were up to date again. Transactions are numbered by
 * their order in the recording.
 */
export type RecordedStep = Step & {
  readonly atMs: number
  /** When the clients synchronised with their servers (`sync`). */
  readonly syncsMs: readonly number[]
  readonly heard: Readonly<Record<number, readonly unknown[]>>
}

/** A change that fails. Its only effect is a new transaction number. */
export const FUTILE = 'delete /none'

/** Whether the server with this index can reach its leader, or is the leader of a majority. */
export const isInTouch = (fault: Fault | 'none', server: number): boolean =>
  fault === 'none' ||
  (fault === 'follower is cut off' && server !== 0) ||
  (fault === 'leader is dead' && server !== CLIENTS - 1)

/**
 * The certain part of what a client received in a step. Events right before the end of an expired session may still be
 * in the server's buffer when it closes the connection.
 */
export const certain = (step: Step, heard: readonly unknown[]): readonly unknown[] =>
  'does' in step && step.does === 'long silence' && heard.at(-1) === 'closed' ? ['closed'] : heard
