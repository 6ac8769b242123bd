/** Sequences that are always recorded: behaviour that every change of the model must keep. */

import type { RedisRequest } from '../../../../sim/services/redis/requests.ts'
import type { Sequence, Step } from './steps.ts'

const ask = (request: RedisRequest, server = 0, client = 0): Step => ({ client, server, request })

const set = (key: string, value: string, server = 0): Step => ask({ op: 'set', key, value }, server)
const get = (key: string, server = 0): Step => ask({ op: 'get', key }, server)
const lock = (pxMs: number): Step =>
  ask({ op: 'set', key: 's1', value: 'a', condition: 'NX', pxMs })
const release = (token: string, server = 0): Step =>
  ask({ op: 'eval', script: 'compare-and-delete', keys: ['s1'], args: [token] }, server)
const blpop = (client: number, server = 0): Step =>
  ask({ op: 'blpop', keys: ['l1'], timeoutMs: 0 }, server, client)
const wait = (replicas: number, client = 0): Step =>
  ask({ op: 'wait', replicas, timeoutMs: 100 }, 0, client)
const replicasOf = (server: number): Step => ask({ op: 'info-replication' }, server)
const publish = (server = 0): Step => ask({ op: 'publish', channel: 'c1', message: 'a' }, server)
const subscribe = (server: number): Step => ask({ op: 'subscribe', channel: 'c1' }, server, 1)

const alone = (...steps: readonly Step[]): Sequence => ({ servers: 1, steps })
const group = (...steps: readonly Step[]): Sequence => ({ servers: 3, steps })

export const examples: Readonly<Record<string, Sequence>> = {
  'PX n keeps others out for n + 1 ms': alone(
    lock(10),
    { passMs: 10 },
    lock(10),
    { passMs: 1 },
    lock(10),
  ),
  'BLPOP serves the longest waiting first': alone(
    blpop(1),
    blpop(2),
    ask({ op: 'rpush', key: 'l1', elements: ['a', 'b'] }),
  ),
  'BLPOP loses nothing to a client that has left': alone(
    blpop(1),
    { leaves: 1 },
    ask({ op: 'rpush', key: 'l1', elements: ['a'] }),
    ask({ op: 'llen', key: 'l1' }),
  ),
  'a script that fails keeps what it wrote': alone(
    set('counter', 'a'),
    ask({ op: 'eval', script: 'set-and-count', keys: ['s1', 'counter'], args: ['a', '50'] }),
    get('s1'),
  ),
  'a promoted replica is no longer connected to the old master': group(
    replicasOf(0),
    { promotes: 1 },
    replicasOf(0),
    replicasOf(1),
  ),
  'a replica that was silent for a minute is no longer connected': group(
    { cutOff: 1, how: 'holds' },
    { passMs: 59_000 },
    replicasOf(0),
    { passMs: 3_000 },
    replicasOf(0),
  ),
  'a replica runs scripts and refuses their writes': group(
    lock(1_000),
    release('b', 1),
    release('a', 1),
    release('a'),
  ),
  'a replica passes published messages on': group(subscribe(1), publish()),
  'WAIT counts what was written up to the last command of its connection': group(
    replicasOf(0),
    { cutOff: 1, how: 'holds' },
    set('s1', 'a'),
    wait(2, 1),
    ask({ op: 'get', key: 's1' }, 0, 1),
    wait(2, 1),
    { passMs: 101 },
  ),
  'a replica whose connection broke gets what it has missed': group(
    subscribe(2),
    { cutOff: 2, how: 'breaks' },
    replicasOf(0),
    set('s1', 'a'),
    publish(),
    get('s1', 2),
    { heals: 2 },
    get('s1', 2),
  ),
  'a lock that a replica had not heard of is lost in a failover': group(
    { cutOff: 1, how: 'holds' },
    lock(1_000),
    { promotes: 1 },
    ask({ op: 'set', key: 's1', value: 'b', condition: 'NX' }, 1),
    { passMs: 500 },
    { heals: 1 },
    get('s1', 1),
    get('s1'),
  ),
  'a former master that wrote on its own gets a full copy': group(
    { promotes: 1 },
    set('s1', 'a'),
    set('s2', 'b', 1),
    { follows: 2, leader: 1 },
    { follows: 0, leader: 1 },
    replicasOf(1),
  ),
  'a former master keeps its data until it has those of the new one': group(
    set('s1', 'a'),
    { promotes: 1 },
    set('s1', 'b', 1),
    { follows: 2, leader: 1 },
    { cutOff: 0, how: 'holds' },
    { follows: 0, leader: 1 },
    get('s1'),
    set('s1', 'c'),
    { heals: 0 },
    get('s1'),
  ),
  'a server that becomes a replica disconnects blocked clients': group({ promotes: 1 }, blpop(0), {
    follows: 0,
    leader: 1,
  }),
  'a snapshot brings back a lock that was released': {
    servers: 1,
    persistence: 'snapshots',
    steps: [lock(10_000), { passMs: 2_500 }, release('a')],
  },
  'a shutdown keeps a lock that no snapshot had': {
    servers: 1,
    persistence: 'snapshots',
    shutsDown: true,
    steps: [lock(10_000)],
  },
  'a power cut leaves everything with appendfsync always': {
    servers: 1,
    persistence: 'always',
    steps: [lock(1_000), { passMs: 10 }, set('s2', 'b')],
  },
}
