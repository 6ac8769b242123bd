/** Accepted differences between the Redis model and the real server. */

import { isWrite } from '../../../../sim/services/redis/command-flags.ts'
import type { RedisRequest } from '../../../../sim/services/redis/requests.ts'
import type { Comparison } from '../comparison.ts'
import type { Heard, Recording, Sequence, Step } from './steps.ts'

const blpop = { op: 'blpop', keys: ['l1'], timeoutMs: 10 } as const
const incr = { op: 'incr', key: 'n1' } as const
const ask = (client: number, request: RedisRequest): Step => ({ client, server: 0, request })

const isElsewhereAtThatTime = (one: Heard, other: Heard): boolean =>
  one.afterMs === other.afterMs && String(one.on) !== String(other.on)

const isRefused = (heard: readonly Heard[] = []): boolean =>
  heard.some((each) => JSON.stringify(each).includes('"error"'))

export const known: Comparison<Sequence, Recording>['known'] = [
  {
    title: 'the order of blocked clients whose time is up in the same millisecond',
    why: 'Redis goes by the addresses of its clients in memory: it is left to chance there, too.',
    recording: {
      servers: 1,
      startMs: 1_800_000_003_000,
      steps: [
        ask(0, blpop),
        ask(0, incr),
        ask(1, blpop),
        ask(1, incr),
        {
          passMs: 11,
          heard: [
            { on: [0, 0], afterMs: 11, answer: null },
            { on: [0, 0], afterMs: 11, answer: 2 },
            { on: [1, 0], afterMs: 11, answer: null },
            { on: [1, 0], afterMs: 11, answer: 1 },
          ],
        },
      ],
      found: [[['n1', 'string', -1, '2']]],
    },
    matches({ step }, { steps }) {
      const late = (steps[step]?.heard ?? []).filter(({ afterMs }) => afterMs !== undefined)
      return late.some((one) => late.some((other) => isElsewhereAtThatTime(one, other)))
    },
  },
  {
    title: 'WAIT, when a key of others has expired since the last write',
    why: 'The server deletes an expired key when it comes to it, and WAIT then counts those who have acknowledged that as well. A lock waits right after its own write.',
    recording: {
      servers: 3,
      startMs: 1_800_000_006_000,
      steps: [
        { cutOff: 2, how: 'holds' },
        { ...ask(0, { op: 'set', key: 's1', value: 'a', pxMs: 1 }), heard: [{ answer: 'OK' }] },
        { passMs: 62_000 },
        { ...ask(0, { op: 'info-replication' }), heard: [{ answer: 1 }] },
        { ...ask(0, { op: 'wait', replicas: 0, timeoutMs: 10 }), heard: [{ answer: 0 }] },
      ],
      found: [[], [], []],
    },
    matches({ step, kind }, { steps }) {
      if (kind !== 'wait: another number') return false
      const before = steps.slice(0, step)
      const lastWrite = before.findLastIndex(
        (each) => 'request' in each && isWrite(each.request) && !isRefused(each.heard),
      )
      const hasExpired = before.some((each) => 'request' in each && 'pxMs' in each.request)
      return hasExpired && before.slice(lastWrite + 1).some((each) => 'passMs' in each)
    },
  },
]
