/** The functions that use the server: its clock, its advisory locks, its sessions (manual, functions-admin, functions-info). */

import { giveUpAdvisory, releaseAdvisory, takeAdvisory } from '../../../services/sql/advisory.ts'
import { blockersOf } from '../../../services/sql/deadlocks.ts'
import type { Session } from '../../../services/sql/memory.ts'
import { MODE } from '../../../services/sql/named-locks.ts'
import type { LockRequest } from '../../../services/sql/named-locks.ts'
import type { Value } from '../../../services/sql/values.ts'
import { beginWait, untilEnded } from '../../../services/sql/waits.ts'
import type { Obstacle } from '../../../services/sql/waits.ts'
import { backendIn, backendOf, databaseOf, warn } from './backend.ts'
import type { Running } from './backend.ts'
import { raiseFor } from './errors.ts'
import { notify } from './notifications.ts'
import { passPoint } from './request-notes.ts'
import { SERVER_VERSION, TERMINATED } from '../../../services/sql/client-requests.ts'
import { SEQUENCE_FUNCTIONS } from './sequence-functions.ts'
import { nextTimestamp, timeAt } from './server-clock.ts'
import { isUnknownSetting, settingOf, setVariable } from './settings.ts'
import { searchPath } from './storage/catalog.ts'
import { relationOid } from './value-context.ts'
import { showTransactionId } from './storage/transaction-ids.ts'
import { packed } from './values/arrays.ts'
import type { Overload } from './values/overloads.ts'
import type { Datum, Type } from './values/types.ts'
import { cancel } from '../../../services/sql/idle.ts'

const asking = (
  takes: readonly Type[],
  gives: Type,
  ask: (running: Running, ...values: never[]) => Datum,
): readonly Overload[] => [{ takes, gives, ask }]

const clock = (read: (running: Running) => number): readonly Overload[] =>
  asking([], 'timestamptz', (running) => timeAt(running.state, read(running)))

/** The key of an advisory lock is one number or two. */
const KEYS: readonly (readonly Type[])[] = [['int8'], ['int4', 'int4']]

const locking = (kind: Omit<LockRequest, 'origin'>, tries: boolean): readonly Overload[] =>
  KEYS.map((takes) => ({
    takes,
    gives: tries ? 'bool' : 'void',
    *execute(running: Running, ...key: Value[]) {
      const { state, session, request } = running
      const taken = yield* takeAdvisory(
        state,
        session,
        key.join(', '),
        { ...kind, origin: request.origin },
        tries ? 0 : undefined,
      )
      if (taken === 'busy') return 0
      if (taken !== 'granted') return raiseFor(taken)
      yield* passPoint(running, 'lock')
      return tries ? 1 : ''
    },
  }))

const unlocking = (mode: number, lock: string): readonly Overload[] =>
  KEYS.flatMap((takes) =>
    asking(takes, 'bool', (running, ...key: Value[]) => {
      const { state, session, request } = running
      const had = giveUpAdvisory(state, session, key.join(', '), {
        mode,
        scope: 'session',
        origin: request.origin,
      })
      if (!had) warn(running, '01000', `you don't own a lock of type ${lock}`)
      return Number(had)
    }),
  )

const advisoryFunctions = (suffix: string, mode: number, lock: string) => ({
  [`pg_advisory_lock${suffix}`]: locking({ mode, scope: 'session' }, false),
  [`pg_try_advisory_lock${suffix}`]: locking({ mode, scope: 'session' }, true),
  [`pg_advisory_xact_lock${suffix}`]: locking({ mode, scope: 'transaction' }, false),
  [`pg_try_advisory_xact_lock${suffix}`]: locking({ mode, scope: 'transaction' }, true),
  [`pg_advisory_unlock${suffix}`]: unlocking(mode, lock),
})

const sessionWith = ({ state }: Running, pid: number): Session | undefined =>
  [...state.sessions.values()].find((session) => backendIn(session)?.pid === pid)

const signalling = (signal: (running: Running, session: Session) => void): readonly Overload[] =>
  asking(['int4'], 'bool', (running, pid: number) => {
    const session = sessionWith(running, pid)
    if (session === undefined) {
      warn(running, '01000', `PID ${pid} is not a PostgreSQL backend process`)
      return 0
    }
    signal(running, session)
    cancel(running.state, session)
    return session === running.session ? raiseFor('canceled') : 1
  })

const NOTHING: Obstacle = { blockerOf: () => undefined, abandon: () => undefined }

const currentSetting = (running: Running, given: string, mayBeMissing = 0): Datum => {
  const name = given.toLowerCase()
  return mayBeMissing === 1 && isUnknownSetting(running, name) ? null : settingOf(running, name)
}

const RANDOM_STEPS = 2 ** 31
const NOW = clock(({ session }) => session.nowMs)

export const SERVER_FUNCTIONS: Readonly<Record<string, readonly Overload[]>> = {
  now: NOW,
  transaction_timestamp: NOW,
  statement_timestamp: clock(({ backend }) => backend.statementAtMs),
  clock_timestamp: asking([], 'timestamptz', ({ state }) => nextTimestamp(state)),
  pg_sleep: [
    {
      takes: ['float8'],
      gives: 'void',
      *execute({ state, session }: Running, seconds: number) {
        const ms = Math.max(0, Math.ceil(seconds * 1_000))
        const ending = yield* untilEnded(beginWait(state, session, NOTHING, undefined, '', ms))
        return ending === 'canceled' ? raiseFor(ending) : ''
      },
    },
  ],

  ...advisoryFunctions('', MODE.exclusive, 'ExclusiveLock'),
  ...advisoryFunctions('_shared', MODE.share, 'ShareLock'),
  pg_advisory_unlock_all: asking([], 'void', ({ state, session, request }) => {
    releaseAdvisory(state, session, 'request', request.origin)
    return ''
  }),

  txid_current: asking([], 'int8', showTransactionId),
  pg_current_xact_id: asking([], 'xid8', showTransactionId),
  pg_backend_pid: asking([], 'int4', ({ backend }) => backend.pid),
  pg_blocking_pids: asking(['int4'], 'int4[]', (running, pid: number) => {
    const session = sessionWith(running, pid)
    const blockers = session === undefined ? [] : blockersOf(session)
    return packed(blockers.map((blocker) => backendOf(running.state, blocker).pid))
  }),
  pg_stat_clear_snapshot: asking([], 'void', ({ backend }) => {
    backend.seenActivity = undefined
    return ''
  }),
  pg_cancel_backend: signalling(() => undefined),
  pg_terminate_backend: signalling((_, session) => {
    session.fatal = TERMINATED
  }),
  pg_is_in_recovery: asking([], 'bool', ({ state }) => Number(state.role === 'replica')),
  pg_notify: [
    {
      takes: ['text', 'text'],
      gives: 'void',
      forNull: '',
      ask(running: Running, channel: string, payload: string) {
        notify(running, channel, payload)
        return ''
      },
    },
  ],
  version: asking([], 'text', () => `PostgreSQL ${SERVER_VERSION} on locksim`),
  current_user: asking([], 'name', ({ state }) => state.userName ?? 'postgres'),
  current_database: asking([], 'name', ({ state }) => databaseOf(state)),
  current_schema: asking([], 'name', (running) => searchPath(running)[0] ?? null),
  current_setting: [
    ...asking(['text'], 'text', currentSetting),
    ...asking(['text', 'bool'], 'text', currentSetting),
  ],
  set_config: asking(
    ['text', 'text', 'bool'],
    'text',
    (running, name: string, value: string, isLocal: number) => {
      setVariable(running, name, value, isLocal === 1)
      return settingOf(running, name.toLowerCase())
    },
  ),

  to_regclass: asking(
    ['text'],
    'regclass',
    (running, name: string) => relationOid(running, name) ?? null,
  ),
  ...SEQUENCE_FUNCTIONS,
  random: asking(
    [],
    'float8',
    ({ state }) => state.chances.values.pick(RANDOM_STEPS) / RANDOM_STEPS,
  ),
}
