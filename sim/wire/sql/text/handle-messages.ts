/** Executes the messages of one request: simple queries, and the steps of extended ones (src/backend/tcop/postgres.c). */

import { ok } from '../../../kernel/index.ts'
import type { Reply } from '../../../kernel/index.ts'
import type { Request, Session, SqlState } from '../../../services/sql/memory.ts'
import type { Execution } from '../../../services/sql/waits.ts'
import { backendOf } from './backend.ts'
import type { Running } from './backend.ts'
import { failTransaction, finish } from './blocks.ts'
import { noteDeadlock } from './describe-deadlock.ts'
import { CANCELED, raise, SqlError } from './errors.ts'
import { withAdvice } from './gap-advice.ts'
import { rememberZone, restoreZone } from './pooled-zones.ts'
import { bind, described, execute, prepare, typesFor } from './portals.ts'
import type { Portal, Prepared } from './portals.ts'
import { emptyNotes, replyFieldsOf } from './request-notes.ts'
import type {
  Answer,
  Answered,
  Query,
  FrontendMessage,
} from '../../../services/sql/client-requests.ts'
import { settingOf, timeoutMsOf } from './settings.ts'
import { UnusableTable } from './storage/gaps.ts'
import { parse } from './syntax/parse.ts'
import { aboutType } from './values/types.ts'

const startStatement = (running: Running): void => {
  const { state, session, backend } = running
  if (!backend.isCancelled)
    session.deadlineMs = state.nowMs + (timeoutMsOf(running, 'statement_timeout') ?? Infinity)
}

/** Commits, unless BEGIN has opened a block. */
function* finishImplicit(running: Running): Execution<void> {
  if (running.session.transaction === 'open' && !running.session.explicit) yield* finish(running)
}

/** The statements of one text are one transaction, unless they say otherwise. */
function* simpleQuery(running: Running, sql: string): Execution<void> {
  const { answers, session } = running
  const trees = parse(sql)
  if (trees.length === 0) answers.push({ type: 'empty' })
  for (const [at, tree] of trees.entries()) {
    startStatement(running)
    const portal = { ...(yield* prepare(running, tree, undefined)), values: [], formats: [] }
    if (portal.columns !== undefined) answers.push(described(portal, []))
    const end = yield* execute(running, portal, 0, session.explicit || trees.length > 1)
    if (at === trees.length - 1) yield* finishImplicit(running)
    answers.push(end)
  }
}

/** A pooler keeps the named statements of each client. The unnamed one stays on its backend. */
const statementsFor = ({ session, backend }: Running, name: string): Map<string, Prepared> =>
  (name === '' ? backend : (session.user ?? backend)).statements as Map<string, Prepared>

const statementNamed = (running: Running, name: string): Prepared =>
  statementsFor(running, name).get(name) ??
  raise(
    '26000',
    name === ''
      ? 'unnamed prepared statement does not exist'
      : `prepared statement "${name}" does not exist`,
  )

const portalNamed = ({ backend }: Running, name: string): Portal =>
  backend.portals.get(name) ?? raise('34000', `portal "${name}" does not exist`)

function* take(running: Running, said: FrontendMessage): Execution<void> {
  const { backend, session, answers } = running
  const { portals } = backend
  backend.statementAtMs = running.state.wallMs()
  switch (said.type) {
    case 'query':
      return yield* simpleQuery(running, said.sql)
    case 'sync':
      return yield* finishImplicit(running)
    case 'parse': {
      const { name, sql, types } = said
      const [tree, second] = parse(sql)
      if (second !== undefined)
        raise('42601', 'cannot insert multiple commands into a prepared statement')
      const prepared = yield* prepare(running, tree, typesFor(running, types))
      const statements = statementsFor(running, name)
      if (name !== '' && statements.has(name))
        raise('42P05', `prepared statement "${name}" already exists`)
      statements.set(name, prepared)
      return void answers.push({ type: 'parsed' })
    }
    case 'bind':
      portals.set(said.portal, yield* bind(running, statementNamed(running, said.name), said))
      return void answers.push({ type: 'bound' })
    case 'describe': {
      if (said.of === 'portal') {
        const portal = portalNamed(running, said.name)
        return void answers.push(described(portal, portal.formats))
      }
      const prepared = statementNamed(running, said.name)
      const oids = (prepared.plan?.parameters ?? []).map((type) => aboutType(type).oid)
      return void answers.push({ type: 'parameters', oids }, described(prepared, []))
    }
    case 'execute': {
      const end = yield* execute(
        running,
        portalNamed(running, said.portal),
        said.most,
        session.explicit,
      )
      answers.push(end)
      return startStatement(running)
    }
    case 'close':
      ;(said.of === 'portal' ? portals : statementsFor(running, said.name)).delete(said.name)
      answers.push({ type: 'closed' })
  }
}

const report = (running: Running, error: SqlError): void => {
  const { session, backend, answers } = running
  noteDeadlock(running)
  backend.checksKey = backend.checksExclusion = false
  failTransaction(running)
  if (session.fatal !== undefined) return
  answers.push(
    (backend.isCancelled && error.code === CANCELED.code ? CANCELED : error).asAnswer('ERROR'),
  )
  backend.isCancelled = false
  backend.isSkipping = true
}

const becomeReady = ({ session: { transaction }, backend, answers }: Running): void => {
  backend.isSkipping = false
  if (transaction === 'none')
    answers.push(
      ...backend.notifications.splice(0).filter(({ channel }) => backend.channels.has(channel)),
    )
  answers.push({
    type: 'ready',
    status: ({ none: 'I', open: 'T', failed: 'E' } as const)[transaction],
  })
}

const summaryOf = (answers: readonly Answer[]): string => {
  let summary = 'ok'
  let cells: readonly (string | null)[] = []
  for (const answer of answers) {
    if (answer.type === 'report' && (answer.severity === 'ERROR' || answer.severity === 'FATAL'))
      return answer.code
    if (answer.type === 'row') cells = answer.cells
    if (answer.type !== 'complete') continue
    summary =
      answer.tag === 'SELECT 1' && cells.length === 1 ? (cells[0] ?? 'null') || 'ok' : answer.tag
  }
  return summary
}

/** The severities that each value of `client_min_messages` hides. */
const HIDDEN: Readonly<Record<string, readonly string[]>> = {
  warning: ['NOTICE'],
  error: ['NOTICE', 'WARNING'],
}

export const answered = (answers: readonly Answer[], more?: Partial<Answered>): Reply<Answered> =>
  ok({ summary: summaryOf(answers), answers, ...more })

export function* handleMessages(
  state: SqlState,
  session: Session,
  request: Request,
  { messages, statement }: Query,
): Execution<Reply<Answered>> {
  const backend = backendOf(state, session)
  const notes = emptyNotes()
  const running: Running = { state, session, backend, request, answers: [], notes }
  const { answers } = running
  if (statement !== '') backend.query = statement
  restoreZone(running)
  startStatement(running)
  for (const said of messages) {
    if (session.fatal !== undefined) break
    try {
      if (!backend.isSkipping || said.type === 'sync') yield* take(running, said)
    } catch (error) {
      if (error instanceof UnusableTable) throw withAdvice(running, error)
      if (!(error instanceof SqlError)) throw error
      report(running, error)
    }
    if ((said.type === 'query' || said.type === 'sync') && session.fatal === undefined)
      becomeReady(running)
  }
  rememberZone(running)
  session.deadlineMs = Infinity
  backend.isCancelled = false
  if (session.fatal !== undefined) {
    answers.push(session.fatal)
    session.closed = true
  }
  const hidden = HIDDEN[settingOf(running, 'client_min_messages').toLowerCase()]
  const { innerTag } = notes
  const isWrapped = innerTag !== undefined && summaryOf(answers) === 'DROP FUNCTION'
  return answered(
    hidden
      ? answers.filter((each) => each.type !== 'report' || !hidden.includes(each.severity))
      : answers,
    isWrapped ? { ...replyFieldsOf(notes), summary: innerTag } : replyFieldsOf(notes),
  )
}
