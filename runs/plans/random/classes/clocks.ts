/** Classes of clock faults: `clock-jump`, `clock-drift`, `client-clock-skew`. */

import { drawMoment, pickMs, pickOne } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { defineFaultClass } from './fault-class.ts'

/** Wall clocks jump ahead or back by up to two leases. */
export const clockJump = defineFaultClass({
  name: 'clock-jump',
  code: 'cj',
  kinds: ['clock'],
  summary: 'the wall clock of a server or a client jumps ahead or back by up to two leases',
  owns: (fault) => fault.kind === 'clock' && fault.jumpMs !== undefined,
  draw(stream, targets) {
    const nodes = stream.pick(3) === 0 ? targets.clients : [...targets.servers, ...targets.clients]
    const faults: AnyFaultPlan[] = []
    for (let count = 1 + stream.pick(2); count > 0; count--) {
      const sign = stream.pick(3) === 0 ? -1 : 1
      faults.push({
        kind: 'clock',
        node: pickOne(stream, nodes),
        at: drawMoment(stream, targets),
        jumpMs: sign * pickMs(stream, 1, targets.leaseMs * 2),
      })
    }
    return { faults }
  },
})

/** A tenth of what was measured on a broken oscillator, and a hundred times what NTP considers normal. */
const DRIFT_MAX_PPM = 50_000

/** Clocks run fast or slow by up to 5 %, from the start. */
export const clockDrift = defineFaultClass({
  name: 'clock-drift',
  code: 'cd',
  kinds: ['clock'],
  summary: 'the clocks of some nodes run fast or slow by up to 5 %',
  owns: () => false,
  ownsClocks: 'driftPpm',
  draw(stream, targets) {
    const clocks: Record<string, { driftPpm: number }> = {}
    for (const node of [...targets.clients, ...targets.servers]) {
      if (stream.pick(2) === 0) continue
      clocks[node] = {
        driftPpm: (stream.pick(2) === 0 ? 1 : -1) * (1 + stream.pick(DRIFT_MAX_PPM)),
      }
    }
    return { faults: [], clocks }
  },
})

/** A wrong time zone, or a missed change to summer time. */
const ZONE_MS = 3_600_000

/** The clients' wall clocks differ. */
export const clientClockSkew = defineFaultClass({
  name: 'client-clock-skew',
  code: 'sk',
  kinds: ['clock'],
  summary:
    'the wall clocks of the clients are wrong by up to two leases or by an hour, during the whole run',
  owns: () => false,
  ownsClocks: 'offsetMs',
  draw(stream, targets) {
    const clocks: Record<string, { offsetMs: number }> = {}
    for (const node of targets.clients) {
      const sign = stream.pick(2) === 0 ? 1 : -1
      const offMs = stream.pick(4) === 0 ? ZONE_MS : pickMs(stream, 1, targets.leaseMs * 2)
      clocks[node] = { offsetMs: sign * offMs }
    }
    return { faults: [], clocks }
  },
})
