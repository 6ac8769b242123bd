/** The requests about a connection: its start, its end, and that to cancel the statement of another. */

import type { Reply } from '../../../kernel/index.ts'
import type { Request, Session, SqlState } from '../../../services/sql/memory.ts'
import { backendIn, backendOf } from './backend.ts'
import type { Variables } from './backend.ts'
import { answered } from './handle-messages.ts'
import { SqlError } from './errors.ts'
import type { Answered, SessionRequest } from '../../../services/sql/client-requests.ts'
import { setInitial } from './settings.ts'
import { zoneSettingIn } from './values/time-input.ts'
import { cancel } from '../../../services/sql/idle.ts'

/** The settings among the parameters of a startup message, with those in `options`: `-c lock_timeout=5s`. */
const settingsIn = ({
  user: _user,
  database: _database,
  options = '',
  ...others
}: Variables): Variables => {
  const given = [...options.matchAll(/(?:-c\s*|--)([^=\s]+)=((?:\\.|\S)*)/g)].map(
    ([, name = '', value = '']) =>
      [name.replaceAll('-', '_'), value.replace(/\\(.)/g, '$1')] as const,
  )
  return Object.fromEntries(
    [...given, ...Object.entries(others)].map(([name, value]) => [name.toLowerCase(), value]),
  )
}

const welcome = (pid: number): Reply<Answered> =>
  answered([
    { type: 'greeting', pid },
    { type: 'ready', status: 'I' },
  ])

/** Begins or ends the session of a client. Every user and every database is accepted. */
export const greet = (
  state: SqlState,
  session: Session,
  request: Request,
  body: SessionRequest,
): Reply<Answered> => {
  if (body.about !== 'startup') {
    session.closed = true
    return answered([])
  }
  const backend = backendOf(state, session)
  try {
    setInitial({ state, session, backend, request, answers: [] }, settingsIn(body.settings))
    return welcome(backend.pid)
  } catch (error) {
    if (!(error instanceof SqlError)) throw error
    session.closed = true
    return answered([error.asAnswer('FATAL')])
  }
}

/** PgBouncer refuses all other parameters (config.md, ignore_startup_parameters). */
const OF_POOLER =
  /^(?:user|database|client_encoding|datestyle|timezone|standard_conforming_strings|application_name)$/i

/** The reply to a request that needs no session; undefined for one that does. A pooler gives its clients process ids of its own. */
export const replyAtDoor = (
  state: SqlState,
  { connection }: Request,
  body: SessionRequest,
): Reply<Answered> | undefined => {
  const { pool, sessions } = state
  if (body.about === 'startup') {
    state.userName ??= body.settings['user']
    state.databaseName ??= body.settings['database'] ?? state.userName
  }
  if (body.about === 'cancel') {
    for (const session of sessions.values()) {
      if (
        (pool === undefined ? backendIn(session)?.pid : session.user?.connection.number) ===
        body.pid
      )
        cancel(state, session)
    }
  } else if (body.about !== 'ssl' && pool === undefined) return undefined
  if (body.about !== 'startup') return answered([])
  const refused = Object.keys(body.settings).find((name) => !OF_POOLER.test(name))
  const { timezone } = settingsIn(body.settings)
  if (timezone !== undefined) pool?.zones.set(connection, zoneSettingIn(timezone))
  if (refused === undefined) return welcome(connection.number)
  return answered([
    new SqlError('08P01', `unsupported startup parameter: ${refused}`).asAnswer('FATAL'),
  ])
}
