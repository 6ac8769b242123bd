/** A run that violated a guarantee, as rules and limits read it. */

import type { RunHeader } from '#checkers'
import type { FactEvent, FactOf } from '#sim'
import { isClient } from '../plan/lock-setup.ts'
import type { Plan } from '../plan/plan.ts'
import type { FaultSpan } from './hindrances.ts'
import type { HoldRecord } from './hold-records.ts'
import type { WayName } from './limit-ways.ts'

/** What a lock is meant to do, from its declarations and its behaviour. */
export interface LockIntent {
  /** Whether a hold is meant to outlast its lease. `tries`: a holder keeps sending requests. */
  readonly renewal: 'renews' | 'tries' | 'none'
  /** How long a job may take without a renewal. */
  readonly workMaxMs: number
  /** How long its own work takes; 0 if it has none. */
  readonly ownWorkMs: number
  /** The lease, or the time that stands for it in a lock without one. */
  readonly scaleMs: number
  readonly takesLost: boolean
  /** How it tells its holder, if not by `lost`. */
  readonly tellsBy?: string | undefined
  /** Whether its code calls the work. */
  readonly callsWork?: boolean
  readonly worksInTransaction?: boolean
  readonly staysAfterRelease: boolean
}

/** The kind of a lock. */
export interface LockNature {
  /** Infinity if it has no lease. */
  readonly leaseMs: number
  readonly renews: boolean
  /** What ends the lock of a client that has crashed. */
  readonly carrier: 'lease' | 'connection' | 'nothing'
  /** Whether the servers end a lease by themselves, so that no client has to take it over. */
  readonly expiresOnServer: boolean
  readonly reactsToStop: boolean
  /** How the holder of real code is found. */
  readonly holderBy?: RunHeader['holderBy']
  /** What it is meant to do. Left out for schedulers and job queues. */
  readonly intent?: LockIntent | undefined
}

/** A run that violated a guarantee. */
export interface FailedRun {
  readonly nature: LockNature
  readonly plan: Plan
  readonly facts: readonly FactEvent[]
  readonly spans: readonly FaultSpan[]
  /** Whether a server that crashes keeps what it has acknowledged. */
  readonly isDurable: boolean
  /** The replicas of real code do not count. */
  readonly hasOneServer: boolean
  /** The way in which these servers lose data. */
  readonly forgetting: WayName
  /** What the end of a grant means for this workload, if that is not what its fact says. */
  readonly interpret?: (run: FailedRun, hold: HoldRecord, revoked: Revoked) => Revoked
  /** Whether the servers hand the lock out, as a queue does with its job. */
  readonly isHandedOut?: boolean
  /** Whether it is a semaphore, so that a client may wait for a free permit while others work. */
  readonly hasPermits?: boolean
}

export type Revoked = FactOf<'service-revoked'>

/** Whether a replica was promoted by this time. */
export const hasFailedOver = ({ spans }: FailedRun, untilMs: number): boolean =>
  spans.some(({ what, fromMs }) => what === 'leader' && fromMs <= untilMs)

/** The failure of the servers that explains a grant which they lost or gave twice; undefined if there was none. */
export const serverFailure = (run: FailedRun, untilMs: number): WayName | undefined => {
  const { nature, spans, isDurable, forgetting } = run
  const begun = spans.filter(({ fromMs }) => fromMs <= untilMs)
  if (begun.some(({ fault }) => fault.kind === 'evict')) return 'evicted'
  if (hasFailedOver(run, untilMs)) return 'failover'
  const crashes = begun.flatMap(({ fault: one }) =>
    (one.kind === 'crash' || one.kind === 'shutdown') && !isClient(one.node) ? [one] : [],
  )
  if (crashes.length === 0) return undefined
  if (nature.carrier === 'connection') return 'connection'
  if (!isDurable || crashes.some((one) => one.kind === 'crash' && one.losesDisk === true))
    return forgetting
  // The lease ran out while the server was away.
  return nature.renews ? 'cut-off' : 'delayed'
}

/** Whether a clock was wrong by this time. */
export const hasWrongClock = ({ plan, spans }: FailedRun, untilMs: number): boolean =>
  Object.keys(plan.clocks).length > 0 ||
  spans.some(({ what, fromMs }) => what === 'clock' && fromMs <= untilMs)

/** Whether the process of a client had got SIGTERM by this time, and still ran. */
export const isStoppingAt = ({ facts }: FailedRun, client: string, untilMs: number): boolean =>
  facts.findLast(
    ({ node, kind, atMs }) =>
      node === client && atMs <= untilMs && (kind === 'stopping' || kind === 'crashed'),
  )?.kind === 'stopping'
