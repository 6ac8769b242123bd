/** WAITAOF: waits until the writes of a connection are in the append-only files (replication.c, waitaofCommand). */

import { ok, refused } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import type { Connection } from '../service.ts'
import { isMaster } from './keys.ts'
import { isAppendOnly } from './persistence.ts'
import { replicasOf } from './replicas.ts'
import type { RedisState } from './state.ts'

/** `local` is 1 to wait for the server itself. `timeoutMs` 0 waits forever. */
export interface WaitAofRequest {
  readonly op: 'waitaof'
  readonly local: number
  readonly replicas: number
  readonly timeoutMs: number
}

/** Whether the server has synced the writes of a connection, and how many replicas have synced everything up to `offset`. */
export const syncedBy = (
  state: RedisState,
  connection: Connection,
  offset: number,
): readonly [local: number, replicas: number] => {
  if (!isAppendOnly(state.options)) return [0, 0]
  const replicas = replicasOf(state).filter(
    ([, { acknowledged, synced = 0 }]) =>
      acknowledged >= offset && (state.options.persistence === 'always' || synced >= offset),
  )
  return [state.unsyncedWriters.has(connection) ? 0 : 1, replicas.length]
}

/** The answer; undefined if the request has to wait. */
export const waitAof = (
  state: RedisState,
  request: WaitAofRequest,
  connection: Connection,
  offset: number,
): Reply<unknown> | undefined => {
  if (!isMaster(state)) {
    return refused(
      'ERR WAITAOF cannot be used with replica instances. Please also note that writes to replicas are just local and are not propagated.',
    )
  }
  if (request.local > 0 && !isAppendOnly(state.options)) {
    return refused('ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.')
  }
  const [local, replicas] = syncedBy(state, connection, offset)
  return local >= request.local && replicas >= request.replicas ? ok([local, replicas]) : undefined
}

/** The time of the next fsync, if a client waits for it. */
export const awaitedSyncMs = ({ blocked, unsyncedWriters, syncedPeriod }: RedisState): number =>
  unsyncedWriters.size > 0 && blocked.some(({ body }) => body.op === 'waitaof')
    ? (syncedPeriod + 1) * 1_000
    : Infinity
