/** Intervals in which clients hold the lock, in one of several meanings, and their overlaps. */

import type { FactEvent } from '#sim'
import type { RunHeader } from './checker.ts'

/** One hold, from the event that began it. */
interface Interval {
  readonly client: string
  readonly hold: string
  readonly from: FactEvent
}

/** Two overlapping intervals of different clients. */
export interface Overlap {
  readonly earlier: Interval
  readonly later: Interval
  /** For a semaphore: those that had the other permits. */
  readonly others: readonly Interval[]
  /** The event at which the overlap began: `later.from`, unless that interval began to count later. */
  readonly since: FactEvent
  /** The event that ended it, or undefined if it lasted to the end of the run. */
  until: FactEvent | undefined
}

/** Statistics of the intervals of one run. */
interface OverlapCount {
  /** Intervals that began, and clients that had any. */
  readonly intervals: number
  readonly clients: number
  /** Whether only readers had any. */
  readonly areAllShared: boolean
  /** Pairs of intervals of two clients that overlapped. */
  readonly violations: number
  /** Time during which two or more clients had one: in total, and the longest such period. */
  readonly overlapMs: number
  readonly longestMs: number
  /** The largest number of clients that had one at once. */
  readonly clientsMax: number
  readonly first: Overlap | undefined
}

/** Collects intervals, event by event in the order of the trace. */
export interface Intervals {
  /** `from` is the event to report as the beginning, if it is not `event`. */
  begin(client: string, hold: string, event: FactEvent, from?: FactEvent): void
  end(client: string, hold: string, event: FactEvent): void
  /** Ends all intervals of a client, as a crash does. */
  endClient(client: string, event: FactEvent): void
  count(endMs: number): OverlapCount
}

/**
 * Finds overlaps between intervals of *different clients*: exclusion is defined for c ≠ d. Two simultaneous holds of one
 * client (reentrancy, a stale entry from before a crash) are not a violation. With several permits, an overlap needs one client more. Shared holds overlap only with exclusive ones.
 *
 * For two events at the same instant, the order in the trace decides: if the lock was granted before it was released, that is an
 * overlap of 0 ms.
 */
export const watchIntervals = ({
  permits = 1,
  isShared,
}: Pick<RunHeader, 'permits' | 'isShared'> = {}): Intervals => {
  /** The current intervals of each client. A client whose intervals have ended keeps an empty list. */
  const standingOf = new Map<string, Interval[]>()
  let standing = 0
  /** Clients that have a current interval. */
  let holders = 0
  /** Current intervals that are not shared. */
  let exclusive = 0
  let intervals = 0
  let sharedIntervals = 0
  let violations = 0
  let clientsMax = 0
  let crowdedSinceMs = -1
  let overlapMs = 0
  let longestMs = 0
  let first: Overlap | undefined

  const isExclusive = ({ hold }: Interval): boolean => isShared?.(hold) !== true

  const recount = (atMs: number): void => {
    clientsMax = Math.max(clientsMax, holders)
    if (holders > permits && exclusive > 0) {
      if (crowdedSinceMs < 0) crowdedSinceMs = atMs
    } else if (crowdedSinceMs >= 0) {
      const spellMs = atMs - crowdedSinceMs
      overlapMs += spellMs
      longestMs = Math.max(longestMs, spellMs)
      crowdedSinceMs = -1
    }
  }

  /** The oldest current interval of each client, oldest first. */
  const oldestStanding = (): readonly Interval[] =>
    [...standingOf.values()]
      .flatMap((list) => list.slice(0, 1))
      .sort((one, other) => one.from.atMs - other.from.atMs)

  const endAt = (list: Interval[], index: number, event: FactEvent): void => {
    const ended = list[index]
    list.splice(index, 1)
    standing--
    if (ended !== undefined && isExclusive(ended)) exclusive--
    if (list.length === 0) holders--
    if (first !== undefined && first.until === undefined) {
      if (
        first.earlier === ended ||
        first.later === ended ||
        first.others.some((one) => one === ended)
      )
        first.until = event
    }
    recount(event.atMs)
  }

  return {
    begin(client, hold, event, from = event) {
      let list = standingOf.get(client)
      if (list === undefined) {
        list = []
        standingOf.set(client, list)
      }
      for (const own of list) if (own.hold === hold) return
      const interval: Interval = { client, hold, from }
      const rivals = list.length === 0 ? holders : holders - 1
      const writers = isExclusive(interval)
        ? undefined
        : [...standingOf.values()].flat().filter((one) => one.client !== client && isExclusive(one))
      const excess =
        writers?.length ?? (rivals < permits ? 0 : standing - list.length - permits + 1)
      intervals++
      violations += excess
      if (excess > 0 && first === undefined) {
        const [earlier, ...rest] = writers ?? oldestStanding()
        const others = isShared === undefined ? rest : []
        if (earlier !== undefined) {
          first = { earlier, others, later: interval, since: event, until: undefined }
        }
      }
      if (list.length === 0) holders++
      list.push(interval)
      standing++
      if (writers === undefined) exclusive++
      else sharedIntervals++
      recount(event.atMs)
    },
    end(client, hold, event) {
      const list = standingOf.get(client) ?? []
      const index = list.findIndex((interval) => interval.hold === hold)
      if (index >= 0) endAt(list, index, event)
    },
    endClient(client, event) {
      const list = standingOf.get(client) ?? []
      while (list.length > 0) endAt(list, 0, event)
    },
    count(endMs) {
      const lastMs = crowdedSinceMs < 0 ? 0 : endMs - crowdedSinceMs
      return {
        intervals,
        clients: standingOf.size,
        areAllShared: sharedIntervals === intervals,
        violations,
        overlapMs: overlapMs + lastMs,
        longestMs: Math.max(longestMs, lastMs),
        clientsMax,
        first,
      }
    },
  }
}
