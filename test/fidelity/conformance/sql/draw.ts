/** The drawn sequences for relational servers. */

import fc from 'fast-check'
import type { Flavour, Isolation, Statement } from '../../../../sim/services/sql/statements.ts'
import { CLIENTS, KEYS, TABLE } from './steps.ts'
import type { Sequence, Step } from './steps.ts'
import { turns } from './turns.ts'

type Drawn = fc.Arbitrary<Statement>
interface Weighed {
  readonly weight: number
  readonly arbitrary: Drawn
}

const weigh = (weight: number, arbitrary: fc.Arbitrary<unknown>): Weighed => ({
  weight,
  arbitrary: arbitrary as Drawn,
})

/** Most sequences use one row, otherwise clients would rarely compete. */
const key = fc.constantFrom('b', 'b', 'b', 'b', 'c', 'c', 'c', 'a', 'd')
const table = fc.constant(TABLE)
const owner = fc.constantFrom('p', 'q')
const where = fc.option(fc.record({ owner: fc.constantFrom('-', 'p', 'q') }), {
  nil: undefined,
  freq: 2,
})
const ifLocked = fc.constantFrom('wait', 'wait', 'wait', 'wait', 'wait', 'nowait', 'skip locked')
const of = (kind: Statement['kind'], parts: Record<string, fc.Arbitrary<unknown>> = {}) =>
  fc.record({ kind: fc.constant(kind), ...parts })

const transactions = [weigh(3, of('begin')), weigh(3, of('commit')), weigh(2, of('rollback'))]
const rows = [
  ...transactions,
  weigh(
    3,
    of('insert', { table, key, columns: fc.record({ owner: fc.constantFrom('-', 'p', 'q') }) }),
  ),
  weigh(8, of('select for update', { table, key, ifLocked })),
  weigh(7, of('update', { table, key, set: fc.record({ owner }), where })),
  weigh(5, of('delete', { table, key, where })),
  weigh(1, of('select', { table, key })),
  weigh(1, of('select', { table })),
]
const scans = [
  ...rows,
  weigh(
    4,
    of('select for update', { table, ifLocked, where, limit: fc.constantFrom(undefined, 1) }),
  ),
  weigh(2, of('update', { table, set: fc.record({ owner }), where })),
  weigh(2, of('delete', { table, where })),
]
const name = fc.constantFrom('b', 'c')
const named = {
  postgres: [
    weigh(
      6,
      of('advisory lock', {
        key: name,
        scope: fc.constantFrom('session', 'transaction'),
        ifLocked: fc.constantFrom('wait', 'wait', 'nowait'),
      }),
    ),
    weigh(4, of('advisory unlock', { key: name })),
  ],
  innodb: [
    weigh(6, of('get lock', { key: name, timeoutMs: fc.constantFrom(-1, -1, 0, 1_000) })),
    weigh(4, of('release lock', { key: name })),
  ],
} satisfies Record<Flavour, readonly Weighed[]>
const anyKey = fc.constantFrom(...KEYS)
const insertAny = of('insert', {
  table,
  key: anyKey,
  columns: fc.constant({ owner: '-' }),
}) as Drawn
/** Searches for a row that may not exist, and inserts it. */
const absent = [
  weigh(3, of('commit')),
  weigh(1, of('rollback')),
  weigh(1, of('begin')),
  weigh(7, insertAny),
  weigh(6, of('select for update', { table, key: anyKey, ifLocked: fc.constant('wait') })),
  weigh(2, of('delete', { table, key: anyKey })),
]
/** The view of a transaction that had to wait for a named lock. */
const oneRow = fc.constant('b')
const seen = [
  weigh(4, of('update', { table, key: oneRow, set: fc.record({ owner }) })),
  weigh(4, of('select', { table, key: oneRow })),
  weigh(1, of('select for update', { table, key: oneRow, ifLocked })),
]
const autocommit = weigh(2, of('autocommit', { on: fc.boolean() }))

const client = fc.constantFrom(...CLIENTS)

/** In most sequences all clients begin with a transaction, otherwise they would rarely compete. */
const beginnings = fc.constantFrom([], [0, 1], CLIENTS, CLIENTS, CLIENTS, CLIENTS).map((clients) =>
  clients.map((each): Step => ({
    requests: [{ client: each, statements: [{ kind: 'begin' }] }],
  })),
)

/** Settings of a subject that replace the usual ones. */
interface Parts {
  readonly indexed?: fc.Arbitrary<boolean>
  readonly isolation?: fc.Arbitrary<Isolation>
  readonly rows?: fc.Arbitrary<readonly string[]>
  /** What the client that was answered last often does next. */
  readonly next?: Drawn
}

const anyIsolation = fc.constantFrom<Isolation>('read committed', 'repeatable read')
const anyRows = fc.constantFrom<readonly string[]>(['b', 'c'], ['b', 'c'], ['b'], KEYS, [])

const sequences = (
  flavour: Flavour,
  statements: readonly Weighed[],
  {
    indexed = fc.constant(true),
    isolation = anyIsolation,
    rows: present = anyRows,
    next,
  }: Parts = {},
): fc.Arbitrary<Sequence> => {
  const statement = fc.oneof(...statements)
  const step: fc.Arbitrary<Step> = fc.oneof(
    {
      weight: 30,
      arbitrary: fc.record({
        requests: fc.tuple(fc.record({ client, statements: fc.tuple(statement) })),
      }),
    },
    { weight: 1, arbitrary: fc.record({ closes: client }) },
    { weight: 1, arbitrary: fc.constant({ passes: true as const }) },
    ...(next === undefined
      ? []
      : [{ weight: 10, arbitrary: fc.record({ holder: fc.tuple(next) }) }]),
  )
  return fc
    .record({
      isolation,
      lockWaitMs:
        flavour === 'postgres'
          ? fc.constantFrom(0, 0, 500)
          : fc.constantFrom(50_000, 50_000, 1_000),
      indexed,
      rows: present,
      beginning: beginnings,
      rest: fc.array(step, { minLength: 4, maxLength: 14, size: 'max' }),
    })
    .map(({ beginning, rest, ...setting }) => ({ ...setting, steps: [...beginning, ...rest] }))
}

/** Several clients send at the same time, and some release their lock and request it again in one message. */
const races = (flavour: Flavour): fc.Arbitrary<Sequence> => {
  const message = fc.oneof(
    { weight: 3, arbitrary: fc.tuple(fc.oneof(...rows)) },
    {
      weight: 2,
      arbitrary: fc.constantFrom(...Object.values(turns[flavour])).map(({ again }) => again),
    },
    { weight: 1, arbitrary: fc.constant([{ kind: 'rollback' } as const]) },
  )
  const requests = fc.uniqueArray(fc.record({ client, statements: message }), {
    selector: (request) => request.client,
    minLength: 1,
    maxLength: 3,
    size: 'max',
  })
  return fc
    .record({
      isolation: anyIsolation,
      lockWaitMs: fc.constant(flavour === 'postgres' ? 0 : 50_000),
      indexed: fc.constant(true),
      rows: fc.constantFrom<readonly string[]>(['b', 'c'], ['b'], []),
      beginning: beginnings,
      rest: fc.array(fc.record({ requests }), { minLength: 2, maxLength: 8, size: 'max' }),
    })
    .map(({ beginning, rest, ...setting }) => ({ ...setting, steps: [...beginning, ...rest] }))
}

/** With a pooler, a setting of a session would affect the next client of its backend. */
const pooled = (statements: readonly Weighed[]): fc.Arbitrary<Sequence> =>
  sequences('postgres', statements).map((sequence) => ({
    ...sequence,
    isolation: 'read committed',
    lockWaitMs: 0,
  }))

export const pooledSubjects = {
  rows: pooled(rows),
  'named locks': pooled([...transactions, ...named.postgres, ...seen]),
}

/** The subjects of sequences, by name. */
export const subjects = (flavour: Flavour): Record<string, fc.Arbitrary<Sequence>> => ({
  rows: sequences(flavour, rows),
  races: races(flavour),
  scans: sequences(flavour, scans),
  'named locks': sequences(flavour, [...transactions, ...named[flavour], ...seen]),
  'absent rows': sequences(flavour, absent, {
    isolation: fc.constantFrom<Isolation>('repeatable read', 'repeatable read', 'read committed'),
    rows: fc.constantFrom<readonly string[]>([], [], ['a', 'd'], ['b']),
    next: insertAny,
  }),
  ...(flavour === 'innodb'
    ? {
        'no index': sequences(flavour, rows, { indexed: fc.constant(false) }),
        autocommit: sequences(flavour, [...rows, ...named[flavour], autocommit]),
      }
    : {}),
})
