/** deadlock-freedom: once faults are over, a free lock is granted in time if a live client asks for it. */

import type { FactEvent } from '#sim'
import { defineChecker } from './checker.ts'
import type { Judgement, RunHeader, SharedHistory, Witness } from './checker.ts'
import { held, inconclusive, inTraceOrder, untested, violated } from './verdict.ts'
import { processEndOf, serviceGrantOf } from './history.ts'
import { WAIT_KINDS, watchWaits } from './waits.ts'
import type { Wait } from './waits.ts'
import { countOf, inMs } from './words.ts'
import { blockedWorkIn } from './blocked-work.ts'
import { brokenCallIn } from './broken-calls.ts'

const sentenceOf = (event: FactEvent): string => {
  const at = `at ${inMs(event.atMs)}`
  switch (event.kind) {
    case 'service-granted':
      return serviceGrantOf(event)
    case 'acquiring':
      return `${event.node} asked for the lock ${at}.`
    case 'denied':
      return `${event.node} was refused the lock ${at}.`
    case 'crashed':
      return `${event.node} ${processEndOf(event)} ${at}.`
    default:
      return `${event.node} began to release the lock ${at}.`
  }
}

/** Explains the longest wait: which hold blocked the lock, and which client waited. */
const explain = (
  seen: readonly FactEvent[],
  wait: Wait,
  sinceMs: number,
  boundMs: number,
  lasts: 'no' | 'to the end' | 'forever',
): Witness => {
  const asking = new Map<string, FactEvent>()
  const granted = new Map<string, FactEvent>()
  let gone: FactEvent | undefined
  let denied: FactEvent | undefined
  for (const [index, event] of seen.slice(0, wait.to).entries()) {
    if (event.kind === 'acquiring') asking.set(event.node, event)
    else if (['granted', 'finished', 'withdrew'].includes(event.kind)) asking.delete(event.node)
    else if (event.kind === 'denied' && index >= wait.from) denied = event
    else if (event.kind === 'service-granted') granted.set(event.hold, event)
    else if (event.kind === 'service-revoked') granted.delete(event.hold)
    else if (event.kind === 'crashed') {
      // The crash of a server is cited only if it happened before the wait.
      if (asking.delete(event.node) || index < wait.from) gone = event
    } else if (event.kind === 'releasing') {
      asking.delete(event.node)
      if (index < wait.from) gone = event
    }
  }
  const waiter = asking.values().next().value
  const orphan = granted.values().next().value
  const events = inTraceOrder(seen, [orphan, gone, waiter, denied])
  const proof = events.map(sentenceOf)
  if (sinceMs > wait.fromMs) proof.push(`The last fault ended at ${inMs(sinceMs)}.`)
  if (lasts === 'forever') {
    proof.push(
      `Clients waited from ${inMs(sinceMs)} on, and no event was left that could end this.`,
      'No client could ever get the lock, although no client was using it.',
    )
  } else {
    const toMs = `${inMs(wait.toMs)}${lasts === 'to the end' ? ', the end of the run' : ''}`
    proof.push(
      `Clients waited from ${inMs(sinceMs)} to ${toMs} (allowed: ${inMs(boundMs)}).`,
      `No client got the lock for ${inMs(wait.toMs - sinceMs)}, although no client was using it.`,
    )
  }
  // If the lock was never granted, the witness is the request and the last fact.
  const last = seen[wait.to - 1]
  if (events.length < 2 && last !== undefined && !events.includes(last)) events.push(last)
  return { events, proof }
}

const checkProgress = (header: RunHeader, { facts: seen, holds }: SharedHistory): Judgement => {
  const boundMs = header.progressWithinMs
  const watch = watchWaits(seen, header.permits)
  let wasDenied = false
  let isBlocked = false
  let grants = 0
  let crashedHolderMs: number | undefined
  let takeOverMs: number | undefined

  return {
    see(event) {
      switch (event.kind) {
        case 'denied':
          // Still waiting: it asks again until it has done its rounds.
          wasDenied = true
          return
        case 'work-blocked':
          isBlocked = true
          return
        case 'granted': {
          grants++
          if (crashedHolderMs === undefined) break
          const fromMs = Math.max(crashedHolderMs, watch.lastingFromMs() ?? event.atMs)
          takeOverMs = Math.max(takeOverMs ?? 0, event.atMs - fromMs)
          crashedHolderMs = undefined
          break
        }
        case 'crashed': {
          const wasFree = watch.isFree()
          watch.see(event)
          if (!wasFree && watch.isFree()) crashedHolderMs = event.atMs
          return
        }
        default:
      }
      watch.see(event)
    },
    end(end) {
      const lasting = watch.end(end.atMs)
      const stuck = lasting !== undefined && end.idle === true
      let longest: Wait | undefined
      let longestMs = 0
      let violations = 0
      for (const one of watch.waits) {
        const waitedMs = one.toMs - Math.max(one.fromMs, end.faultsOverAtMs)
        if (waitedMs >= boundMs || (one === lasting && stuck)) violations++
        if (waitedMs < longestMs || (longest !== undefined && waitedMs === longestMs)) continue
        longest = one
        longestMs = waitedMs
      }
      const worst = stuck ? lasting : longest
      /**
       * `boundMs` is the longest wait for a free lock, and `takeOverMs` the time from the crash of
       * a holder until another client has the lock.
       */
      const measures: Record<string, number> = { violations, boundMs: longestMs, grants }
      if (takeOverMs !== undefined) measures['takeOverMs'] = takeOverMs
      const takeOver =
        takeOverMs === undefined ? '' : `, next grant ${inMs(takeOverMs)} after a holder crashed`
      const evidence = `${countOf(grants, 'grant')}, longest wait for a free lock ${inMs(longestMs)} (allowed: ${inMs(boundMs)})${takeOver}${stuck ? ', and a client waits forever' : ''}`

      const blocked = isBlocked ? blockedWorkIn(seen, end, boundMs) : undefined
      if (blocked !== undefined) {
        const all = { ...measures, violations: violations + 1 }
        return violated(`${countOf(grants, 'grant')}, and the work of a holder hangs`, all, blocked)
      }
      if (violations > 0 && worst !== undefined) {
        const sinceMs = stuck ? worst.fromMs : Math.max(worst.fromMs, end.faultsOverAtMs)
        const lasts = stuck ? 'forever' : worst === lasting ? 'to the end' : 'no'
        return violated(evidence, measures, explain(seen, worst, sinceMs, boundMs, lasts))
      }
      const broken = brokenCallIn(seen, end, boundMs)
      if (broken !== undefined)
        return violated(
          `${countOf(grants, 'grant')}, and the lock stops its caller`,
          { ...measures, violations: 1 },
          broken,
        )
      if (lasting !== undefined && end.why !== 'finished') {
        return inconclusive(
          `${evidence}; a client was still waiting when the run was stopped`,
          measures,
        )
      }
      if (
        header.due !== undefined &&
        seen[(watch.waits.at(-1)?.to ?? 0) - 1]?.kind === 'finished'
      ) {
        return inconclusive(`${evidence}; no client got the lock for the last due time`, measures)
      }
      if (holds.began() === undefined && !wasDenied) {
        return untested('no client had to wait', measures)
      }
      if (grants === 0) return untested('no client got the lock', measures)
      return held(evidence, measures)
    },
  }
}

/**
 * If a live client asks and no live client is in its critical section, some client gets the lock within the bound, counted from the
 * end of the last fault. A client asks from `acquiring` on, through denials, until it gets the lock, crashes, withdraws or finishes. A live
 * client in its critical section may block the others for as long as it takes, even if it was told that it had lost the lock, unless its work hangs
 * without any fault. It is also violated if the lock ends its process, or a release never returns, without a fault, failed work or a lost hold, and if an
 * error in one of its background tasks ends its process at any time. `boundMs` is
 * the longest such wait, `takeOverMs` the longest time from the crash of a holder to the next grant, counted from when a client asks. If work
 * is due at certain times, only one grant is expected for each of them, and the bound is longer by the time between two.
 */
export const deadlockFreedom = defineChecker({
  guarantee: 'deadlock-freedom',
  code: 'dl',
  kind: 'liveness',
  summary: 'once faults are over, a free lock is granted in time if a client asks for it',
  violation: 'nobody got the lock in time',
  source:
    'Herlihy and Shavit, The Art of Multiprocessor Programming, chapter 2: deadlock-freedom; redis.io, "Distributed Locks with Redis": liveness property A',
  sees: ['denied', 'work-blocked', ...WAIT_KINDS],
  start: checkProgress,
})
