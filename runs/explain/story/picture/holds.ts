/** Who held the lock by the data of the servers, who believed so, and when two believed it at once. */

import type { RevokeCause, TraceEvent } from '#sim'
import { leasesByHold } from './leases.ts'
import type { Lease } from './leases.ts'
import { collectSpans } from './span.ts'
import type { Span } from './span.ts'

/** A period in which a client believed that it held the lock. */
export interface Belief extends Span {
  readonly client: string
  readonly hold: string
  readonly token?: number
  /** Set for the hold of a reader. */
  readonly isShared?: true
  /** The parts of it during which the servers had granted the lock to this client. */
  readonly truths: readonly Span[]
}

/** A period in which the data of the servers granted the lock to a hold. */
export interface Grant extends Span {
  readonly client: string
  readonly hold: string
  /** Why it ended; missing if it lasted to the end of the run. */
  readonly cause?: RevokeCause
  /** Its lease and each renewal; empty if it lasts until somebody removes it. */
  readonly leases: readonly Lease[]
}

/** A period in which the same two or more clients believed that they held the lock. */
export interface Overlap extends Span {
  readonly clients: readonly string[]
}

/** The holds of a run. */
export interface Holds {
  readonly beliefs: readonly Belief[]
  readonly grants: readonly Grant[]
  readonly overlaps: readonly Overlap[]
}

const grantsOf = (
  events: readonly TraceEvent[],
  endMs: number,
  leaseMs: number | null,
): readonly Grant[] => {
  const leases = leasesByHold(events, leaseMs)
  const spans = collectSpans<Grant>(endMs)
  for (const event of events) {
    if (event.kind === 'service-granted') {
      const { client, hold, atMs } = event
      spans.begin(hold, { client, hold, fromMs: atMs, leases: leases.get(hold) ?? [] })
    } else if (event.kind === 'service-revoked') {
      spans.end(event.hold, event.atMs, { cause: event.cause })
    }
  }
  return spans.all.map((grant) => ({
    ...grant,
    leases: grant.leases.filter(({ atMs }) => atMs <= grant.toMs),
  }))
}

/**
 * Finds the grants behind a hold. After a renewal that came too late there may be several. A lock that knows its holder by name may have
 * granted nothing new, because it still had the grant of an earlier hold of this client.
 */
export const grantsBehind = (
  grants: readonly Grant[],
): ((client: string, hold: string) => readonly Grant[]) => {
  const byHold = new Map<string, Grant[]>()
  for (const grant of grants) {
    const known = byHold.get(grant.hold)
    if (known === undefined) byHold.set(grant.hold, [grant])
    else known.push(grant)
  }
  return (client, hold) => byHold.get(hold) ?? grants.filter((grant) => grant.client === client)
}

const common = (one: Span, other: Span): readonly Span[] => {
  const fromMs = Math.max(one.fromMs, other.fromMs)
  const toMs = Math.min(one.toMs, other.toMs)
  return fromMs < toMs ? [{ fromMs, toMs }] : []
}

/** Follows the events, and states each time that a client begins or stops to believe that it holds the lock. */
const followBeliefs = (
  events: readonly TraceEvent[],
  begins: (event: Extract<TraceEvent, { kind: 'granted' }>) => void,
  ends: (client: string, hold: string, atMs: number) => void,
): void => {
  const current = new Map<string, string>()
  for (const event of events) {
    if (event.kind === 'granted') {
      current.set(event.node, event.hold)
      begins(event)
    } else if (event.kind === 'releasing' || event.kind === 'lost' || event.kind === 'crashed') {
      const hold = current.get(event.node)
      if (hold === undefined || ('hold' in event && event.hold !== hold)) continue
      current.delete(event.node)
      ends(event.node, hold, event.atMs)
    }
  }
}

const beliefsOf = (
  events: readonly TraceEvent[],
  grants: readonly Grant[],
  endMs: number,
): readonly Belief[] => {
  const spans = collectSpans<Belief>(endMs)
  followBeliefs(
    events,
    ({ node, hold, atMs, token, shared }) =>
      spans.begin(hold, {
        client: node,
        hold,
        fromMs: atMs,
        truths: [],
        ...(token === undefined ? {} : { token }),
        ...(shared === true && { isShared: true as const }),
      }),
    (_client, hold, atMs) => spans.end(hold, atMs),
  )
  const grantsOfHold = grantsBehind(grants)
  return spans.all.map((belief) => ({
    ...belief,
    truths: grantsOfHold(belief.client, belief.hold).flatMap((grant) => common(belief, grant)),
  }))
}

/** At one instant the order of the trace decides, as for `exclusion/belief`. */
const overlapsOf = (
  events: readonly TraceEvent[],
  endMs: number,
  permits = 1,
): readonly Overlap[] => {
  const spans = collectSpans<Overlap>(endMs)
  const believers = new Set<string>()
  const readers = new Set<string>()
  const only = 'overlap'
  const changed = (atMs: number): void => {
    const clients = [...believers]
    const isCrowded = clients.length > permits && !clients.every((client) => readers.has(client))
    const overlap = spans.open(only)
    // Several changes at one instant are one.
    if (overlap?.fromMs === atMs && isCrowded) overlap.clients = clients
    else {
      spans.end(only, atMs)
      if (isCrowded) spans.begin(only, { fromMs: atMs, clients })
    }
  }
  followBeliefs(
    events,
    ({ node, atMs, shared }) => {
      if (believers.has(node)) return
      if (shared === true) readers.add(node)
      else readers.delete(node)
      believers.add(node)
      changed(atMs)
    },
    (client, _hold, atMs) => {
      believers.delete(client)
      changed(atMs)
    },
  )
  return spans.all
}

/** The holds of a run that ended at `endMs`. `leaseMs` is how long the lock lasts without a renewal, if it ends at all. */
export const holdsOf = (
  events: readonly TraceEvent[],
  endMs: number,
  leaseMs: number | null,
  permits?: number,
): Holds => {
  const grants = grantsOf(events, endMs, leaseMs)
  return {
    beliefs: beliefsOf(events, grants, endMs),
    grants,
    overlaps: overlapsOf(events, endMs, permits),
  }
}
