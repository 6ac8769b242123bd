/** Mutants of the world and of the store: missing faults, and missing checks. */

import type { AnyMutant } from './mutant.ts'

const CLIENT_AND_STORE = [['client-1'], ['store']]

/** The expected verdicts of a sequence must change if its fault does not happen. */
export const worldMutants: readonly AnyMutant[] = [
  {
    fault: 'data lost on a cut link is never sent again',
    file: 'sim/world/stream.ts',
    find: 'waiting.push(segment)',
    replace: 'void segment',
    probe: { sequence: 'B5.D34' },
  },
  {
    fault: 'the store forgets the highest token',
    file: 'sim/services/store.ts',
    find: 'state.highestToken = token',
    replace: 'void token',
    probe: {
      lock: 'zk-sequential',
      under: 'client-pause',
      guarantee: 'exclusion/effect',
      fencing: 'all',
    },
  },
  {
    fault: 'the store accepts older tokens',
    file: 'sim/services/store.ts',
    find: 'token >= state.highestToken',
    replace: 'token >= 0',
    probe: { sequence: 'A15.7/repaired' },
  },
  {
    fault: 'the store does not check the tokens of reads',
    file: 'sim/services/store.ts',
    find: "state.fencing === 'all' && !admit(state, input, 'read', out)",
    replace: 'false',
    probe: {
      lock: 'zk-sequential',
      under: 'client-pause',
      guarantee: 'exclusion/effect',
      fencing: 'all',
    },
  },
  {
    fault: 'the store writes without comparing',
    file: 'sim/services/store.ts',
    find: 'expected !== state.value',
    replace: 'false',
    probe: { sequence: 'A7.1' },
  },
  {
    fault: 'of two overlapping partitions that hold messages, the first to end releases them',
    file: 'sim/world/network.ts',
    find: '!hold || this.holds > 0',
    replace: '!hold',
    probe: {
      lock: 'redis-set-px',
      guarantee: 'exclusion/effect',
      plan: {
        workload: { workMs: 1000 },
        faults: [
          { kind: 'partition', groups: CLIENT_AND_STORE, hold: true, at: 500, forMs: 1000 },
          { kind: 'partition', groups: CLIENT_AND_STORE, hold: true, at: 600, forMs: 15000 },
        ],
      },
    },
  },
  {
    fault: 'of two overlapping partitions, the first to end heals the network',
    file: 'sim/world/network.ts',
    find: 'this.cuts--',
    replace: 'this.cuts = 0',
    probe: {
      lock: 'redis-set-px',
      guarantee: 'exclusion/effect',
      plan: {
        workload: { startMs: [0, 100], workMs: 1000, storeTimeoutMs: 500 },
        faults: [
          { kind: 'partition', groups: CLIENT_AND_STORE, at: 500, forMs: 3000 },
          { kind: 'partition', groups: CLIENT_AND_STORE, at: 600, forMs: 500 },
        ],
      },
    },
  },
  {
    fault: 'a request whose reply was lost with its connection is reported as not executed',
    file: 'sim/world/call.ts',
    find: 'this.replyArrives(CONNECTION_RESET)',
    replace: "this.replyArrives(refused('connection reset'))",
    probe: {
      lock: 'db-insert',
      guarantee: 'deadlock-freedom',
      plan: {
        parameters: { ownerColumn: true, onUnknown: 'delete' },
        faults: [
          {
            kind: 'message',
            from: 'database',
            to: 'client-1',
            operation: 'insert',
            at: 0,
            action: 'lose',
          },
        ],
      },
    },
  },
  {
    fault: 'clocks do not jump',
    file: 'sim/world/clock.ts',
    find: 'this.baseLocalMs += byMs',
    replace: 'void byMs',
    probe: { sequence: 'B1.3' },
  },
  {
    fault: 'clocks do not drift',
    file: 'sim/world/clock.ts',
    find: '1 + driftPpm / 1_000_000',
    replace: '1',
    probe: { sequence: 'B2.2d' },
  },
  {
    fault: 'servers use the wall clock',
    file: 'sim/world/server.ts',
    find: 'node[which]',
    replace: 'node.wall',
    probe: { sequence: 'B1.3/repaired' },
  },
  {
    fault: 'the monotonic clock continues while the machine sleeps',
    file: 'sim/world/world.ts',
    find: 'node.monotonic.setRate(this.kernel.nowMs, 0)',
    replace: 'void 0',
    probe: {
      lock: 'redlock',
      guarantee: 'exclusion/validity',
      plan: {
        clients: 2,
        parameters: { clock: 'monotonic' },
        workload: { startMs: [0, 5000], workMs: 9000 },
        faults: [
          {
            kind: 'suspend',
            node: 'client-1',
            at: { node: 'client-1', event: 'acquiring', afterMs: 0.25 },
            forMs: 8000,
          },
        ],
      },
    },
  },
  {
    fault: 'no crash loses the disk',
    file: 'sim/world/world.ts',
    find: 'if (server.losesDisk &&',
    replace: 'if (false &&',
    probe: { sequence: 'A1.6b' },
  },
  {
    fault: 'data that a server had committed are lost with its disk, before it has told the others',
    file: 'sim/world/world.ts',
    find: 'server.losesDisk = losesDisk',
    replace: 'losesDisk && server.lose()',
    probe: {
      lock: 'zk-sequential',
      guarantee: 'exclusion/service',
      plan: {
        clients: 3,
        rounds: 2,
        seed: 57,
        network: { latencyMs: { minMs: 0.5, maxMs: 50 } },
        workload: { workMs: 1_000 },
        faults: [
          {
            kind: 'crash',
            node: 'zookeeper-3',
            at: { node: 'client-1', event: 'granted' },
            forMs: 5_000,
            silent: true,
            losesDisk: true,
          },
        ],
      },
    },
  },
  {
    fault: 'every crash loses the disk',
    file: 'sim/world/world.ts',
    find: 'if (server.losesDisk &&',
    replace: 'if (true &&',
    probe: { sequence: 'B1.7/repaired' },
  },
  {
    fault: 'delayed messages arrive in time',
    file: 'sim/world/connections.ts',
    find: 'stream.arrivalMs(isLate ? action.byMs : 0)',
    replace: 'stream.arrivalMs(0)',
    probe: { sequence: 'A2.5' },
  },
  {
    fault: 'requests are never duplicated',
    file: 'sim/world/call.ts',
    find: 'kernel.at(atMs + action.byMs, this, ARRIVE_AGAIN, undefined)',
    replace: 'void 0',
    probe: {
      lock: 'redis-token-list',
      guarantee: 'exclusion/belief',
      plan: {
        clients: 3,
        workload: { workMs: 1000 },
        faults: [
          {
            kind: 'message',
            from: 'client-1',
            to: 'redis',
            operation: 'rpush',
            at: 0,
            action: 'duplicate',
          },
        ],
      },
    },
  },
  {
    fault: 'a fault of one operation affects all operations',
    file: 'sim/world/network.ts',
    find: 'rule.operation !== undefined && rule.operation !== operation',
    replace: 'false',
    probe: { sequence: 'A1.3/repaired' },
  },
  {
    fault: 'a connection does not keep the order of messages',
    file: 'sim/world/network.ts',
    find: 'atMs <= this.lastArrivalMs',
    replace: 'false',
    probe: { sequence: 'A16.Z3/repaired' },
  },
  {
    fault: 'a suspended machine answers pings',
    file: 'sim/world/ping.ts',
    find: '!this.outward.cut && to.powered && to.suspends === 0',
    replace: '!this.outward.cut',
    probe: {
      lock: 'consul-session',
      guarantee: 'exclusion/belief',
      plan: {
        clients: 2,
        parameters: { ttlMs: 0, lockDelayMs: 0 },
        workload: { startMs: [0, 1000], workMs: 30000 },
        faults: [{ kind: 'suspend', node: 'client-1', at: 8000, forMs: 60000 }],
      },
    },
  },
]
