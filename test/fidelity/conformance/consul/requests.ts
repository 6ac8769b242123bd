/** Short ways to write the steps of sequences for Consul. */

import type { SessionOptions } from '../../../../sim/services/consul/requests.ts'
import type { Request, Sequence, SessionNumber, Step, Watch } from './steps.ts'

/** Long enough for a write to arrive while a read waits, short enough for many timeouts. */
const WATCH_MS = 400

export const create = (options: Partial<SessionOptions> = {}): Request => ({
  op: 'session-create',
  ttlMs: 0,
  behaviour: 'release',
  lockDelayMs: 0,
  ...options,
})
export const renew = (session: SessionNumber): Request => ({ op: 'session-renew', session })
export const destroy = (session: SessionNumber): Request => ({ op: 'session-destroy', session })

const locking =
  (op: 'acquire' | 'release') =>
  (session: SessionNumber, value = 'x', key = 'a'): Request => ({ op, key, value, session })
export const acquire = locking('acquire')
export const release = locking('release')
export const put = (value = 'x', key = 'a'): Request => ({ op: 'put', key, value })
export const remove = (key = 'a'): Request => ({ op: 'delete', key })
export const get = (key = 'a'): Request => ({ op: 'get', key, mode: 'default' })

export const watch = (options: Partial<Watch> = {}): Watch => ({
  op: 'watch',
  key: 'a',
  mode: 'default',
  waitMs: WATCH_MS,
  ...options,
})
export const wait = (untilMs: number): Step => ({ op: 'wait', untilMs })

export const onSharedServer = (...steps: readonly Step[]): Sequence => ({
  hasOwnServer: false,
  steps,
})
export const onOwnServer = (...steps: readonly Step[]): Sequence => ({ hasOwnServer: true, steps })
