/** MULTI, EXEC, DISCARD, WATCH and UNWATCH (multi.c). */

import { ok, refused } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import type { Connection, RequestInput } from '../service.ts'
import { refusalOf } from './admission.ts'
import { NIL, OK, QUEUED } from './refusals.ts'
import type { RedisRequest, TransactionRequest, WatchRequest } from './requests.ts'
import type { RedisState, Transaction } from './state.ts'

const NESTED = refused('ERR MULTI calls can not be nested')
const LATE_WATCH = refused('ERR WATCH inside MULTI is not allowed')
const BROKEN = refused('EXECABORT Transaction discarded because of previous errors.')

/** Requests that are not queued for EXEC. */
const AT_ONCE: ReadonlySet<RedisRequest['op']> = new Set([
  'multi',
  'exec',
  'discard',
  'watch',
  'reset',
])

const begin = (state: RedisState, connection: Connection): Transaction => {
  const known = state.transactions.get(connection)
  if (known !== undefined) return known
  const fresh = { queue: undefined, isBroken: false, watched: new Set<string>(), isStale: false }
  state.transactions.set(connection, fresh)
  return fresh
}

/** Whether a transaction queues this request until EXEC. */
export const canWait = (body: RedisRequest): boolean =>
  body.op === 'wrong' ? !body.isRejected : !AT_ONCE.has(body.op)

/** Queues a request for EXEC; undefined if its connection has no transaction or the request takes effect at once. */
export const enqueue = (
  state: RedisState,
  request: RequestInput<RedisRequest>,
): Reply<string> | undefined => {
  const { body, connection } = request
  const queue = state.transactions.get(connection)?.queue
  if (queue === undefined) return undefined
  if (!canWait(body)) {
    if (body.op === 'wrong') breakTransaction(state, connection)
    return undefined
  }
  queue.push(request)
  return QUEUED
}

/** If a command was refused instead of queued, EXEC fails. */
export const breakTransaction = ({ transactions }: RedisState, connection: Connection): void => {
  const transaction = transactions.get(connection)
  if (transaction?.queue !== undefined) transaction.isBroken = true
}

const execute = (
  state: RedisState,
  { queue = [], isBroken, isStale }: Transaction,
  answer: (request: RequestInput<RedisRequest>) => Reply<unknown>,
): Reply<unknown> => {
  for (const { body } of queue) {
    const refusal = refusalOf(state, body)
    if (refusal === undefined || refusal.ok) continue
    return refused(`EXECABORT Transaction discarded because of: ${refusal.code}`)
  }
  if (isBroken) return BROKEN
  // An error undoes nothing: it is one of the answers.
  return isStale ? NIL : ok(queue.map(answer))
}

/** Executes one of these commands; `answer` runs the queued ones. */
export const transact = (
  state: RedisState,
  connection: Connection,
  body: TransactionRequest | WatchRequest,
  answer: (request: RequestInput<RedisRequest>) => Reply<unknown>,
): Reply<unknown> => {
  const { transactions } = state
  const current = transactions.get(connection)
  const isOpen = current?.queue !== undefined
  switch (body.op) {
    case 'multi':
      if (isOpen) return NESTED
      begin(state, connection).queue = []
      return OK
    case 'watch': {
      if (isOpen) return LATE_WATCH
      const { watched } = begin(state, connection)
      for (const key of body.keys) watched.add(key)
      return OK
    }
    case 'unwatch':
      transactions.delete(connection)
      return OK
    case 'discard':
    case 'exec':
      if (!isOpen) return refused(`ERR ${body.op.toUpperCase()} without MULTI`)
      transactions.delete(connection)
      return body.op === 'discard' ? OK : execute(state, current, answer)
  }
}
