/** Classes of client faults: `none`, `client-crash`, `client-pause`, `client-suspend`. */

import { pickMs, pickOne } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { defineFaultClass } from './fault-class.ts'
import { isClient } from '../../plan/lock-setup.ts'
import { beyondLease, momentFor } from './moments.ts'

const strikesClient =
  (kind: 'crash' | 'pause' | 'suspend') =>
  (fault: AnyFaultPlan): boolean =>
    fault.kind === kind && isClient(fault.node)

/** No faults: only latencies and the order of events are random. */
export const none = defineFaultClass({
  name: 'none',
  code: 'no',
  kinds: [],
  summary: 'no faults; only latencies and the order of events are random',
  owns: () => false,
  draw: () => ({ faults: [] }),
})

/** A client process or its machine crashes, with or without a restart. */
export const clientCrash = defineFaultClass({
  name: 'client-crash',
  code: 'cc',
  kinds: ['crash'],
  summary: 'a client’s process or machine crashes, and restarts or not',
  owns: strikesClient('crash'),
  draw(stream, targets) {
    const node = pickOne(stream, targets.clients)
    const silent = stream.pick(3) === 0 ? { silent: true } : {}
    const back = stream.pick(2) === 0 ? {} : { forMs: pickMs(stream, 1, targets.leaseMs * 1.5) }
    return {
      faults: [{ kind: 'crash', node, at: momentFor(stream, targets, node), ...silent, ...back }],
    }
  },
})

/** A client is paused for longer than its lease; its clocks keep running. */
export const clientPause = defineFaultClass({
  name: 'client-pause',
  code: 'cp',
  kinds: ['pause'],
  summary: 'a client is paused for longer than its lease (GC, SIGSTOP); its clocks keep running',
  owns: strikesClient('pause'),
  draw(stream, targets) {
    const node = pickOne(stream, targets.clients)
    return {
      faults: [
        {
          kind: 'pause',
          node,
          at: momentFor(stream, targets, node),
          forMs: beyondLease(stream, targets),
        },
      ],
    }
  },
})

/** A client's machine is suspended for longer than its lease: its monotonic clock stops, too. */
export const clientSuspend = defineFaultClass({
  name: 'client-suspend',
  code: 'cs',
  kinds: ['suspend'],
  summary: 'a client’s machine is suspended for longer than its lease; its monotonic clock stops',
  owns: strikesClient('suspend'),
  draw(stream, targets) {
    const node = pickOne(stream, targets.clients)
    return {
      faults: [
        {
          kind: 'suspend',
          node,
          at: momentFor(stream, targets, node),
          forMs: beyondLease(stream, targets),
        },
      ],
    }
  },
})
