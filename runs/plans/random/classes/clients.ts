/** Classes of client faults: `none`, `client-crash`, `client-pause`, `client-suspend`, `client-stop`. */

import { drawMoment, faults, pickMs, pickOne } from '#sim'
import type { AnyFaultPlan, FaultTargets, Stream } from '#sim'
import { defineFaultClass } from './fault-class.ts'
import type { ClassDraw } from './fault-class.ts'
import { isClient } from '../../../engine/plan/lock-setup.ts'

const strikesClient =
  (kind: 'crash' | 'pause' | 'suspend') =>
  (fault: AnyFaultPlan): boolean =>
    fault.kind === kind && isClient(fault.node)

/** The fault as its kind draws it, but only for a client and for longer than the lease. */
const drawBeyondLease =
  (kind: 'pause' | 'suspend') =>
  (stream: Stream, targets: FaultTargets): ClassDraw => {
    const fault = faults[kind].draw(stream, { ...targets, groups: [], outlastsLease: true })
    return { faults: fault === undefined ? [] : [fault as AnyFaultPlan] }
  }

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
      faults: [{ kind: 'crash', node, at: drawMoment(stream, targets, node), ...silent, ...back }],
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
  draw: drawBeyondLease('pause'),
})

/** A client's machine is suspended for longer than its lease: its monotonic clock stops, too. */
export const clientSuspend = defineFaultClass({
  name: 'client-suspend',
  code: 'cs',
  kinds: ['suspend'],
  summary: 'a client’s machine is suspended for longer than its lease; its monotonic clock stops',
  owns: strikesClient('suspend'),
  draw: drawBeyondLease('suspend'),
})

/** Work that needs renewals, in leases: the lease can expire, and the next holder can finish before a drawn plan ends. */
const RENEWED_WORK_LEASES = 2

/** A client is asked to end. A heartbeat that ends with the signal shows only in long work, which other plans rarely have. */
export const clientStop = defineFaultClass({
  name: 'client-stop',
  code: 'ct',
  kinds: ['stop'],
  summary: 'a client gets SIGTERM, and is killed if it still runs after a grace period',
  owns: ({ kind }) => kind === 'stop',
  draw(stream, targets) {
    const { stores, holdMaxMs, leaseMs } = targets
    const fault = faults.stop.draw(stream, targets) as AnyFaultPlan
    const isLong = stores.length > 0 && holdMaxMs === Infinity && stream.pick(2) === 0
    const workload = { workMs: RENEWED_WORK_LEASES * leaseMs }
    return { faults: [fault], ...(isLong ? { workload } : {}) }
  },
})
