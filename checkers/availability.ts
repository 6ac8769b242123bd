/** availability: while a single server is faulty, a free lock is still granted in time. */

import type { FactEvent } from '#sim'
import { defineChecker } from './checker.ts'
import type { Judgement, RunHeader, SharedHistory } from './checker.ts'
import { held, inconclusive, inTraceOrder, untested, violated } from './verdict.ts'
import { WAIT_KINDS, watchWaits } from './waits.ts'
import type { Wait } from './waits.ts'
import { countOf, inMs } from './words.ts'

const checkAvailability = (header: RunHeader, { facts }: SharedHistory): Judgement => {
  const boundMs = header.progressWithinMs
  const servers = new Set(header.servers)
  const watch = watchWaits(facts)
  /** The active faults, and the server that each affects. */
  const faulty = new Map<number, string>()
  let firstFault: FactEvent | undefined
  let single = 0
  let grantsSince = 0
  /** A fault that affected more than one server, or a client: then the guarantee is not tested. */
  let other: string | undefined

  const begin = (event: Extract<FactEvent, { kind: 'fault-began' }>): void => {
    const effect = header.faults[event.fault]
    if (effect === 'repair') return
    // A partition affects two nodes, so it is not a failure of a single server.
    if (!servers.has(event.node) || effect === 'cut') {
      other ??= event.text
      return
    }
    faulty.set(event.fault, event.node)
    if (new Set(faulty.values()).size > 1) other ??= 'two servers were faulty at once'
    single++
    firstFault ??= event
  }

  return {
    see(event) {
      if (event.kind === 'fault-began') begin(event)
      else if (event.kind === 'fault-ended') faulty.delete(event.fault)
      else {
        if (event.kind === 'granted' && firstFault !== undefined) grantsSince++
        watch.see(event)
      }
    },
    end(end) {
      const lasting = watch.end(end.atMs)
      const sinceMs = firstFault?.atMs ?? Infinity
      let longest: Wait | undefined
      let longestMs = 0
      for (const wait of watch.waits) {
        const waitedMs = wait.toMs - Math.max(wait.fromMs, sinceMs)
        if (waitedMs <= longestMs) continue
        longest = wait
        longestMs = waitedMs
      }
      /** `unavailableMs` is the longest wait for a free lock after the first fault of a server. */
      const measures = { unavailableMs: longestMs, serverFaults: single }
      if (firstFault === undefined) return untested('no server was faulty', measures)
      if (other !== undefined) {
        return untested(`not only a single server was faulty: ${other}`, measures)
      }
      const evidence = `${countOf(single, 'server fault')}, longest wait for a free lock ${inMs(longestMs)} (allowed: ${inMs(boundMs)})`
      const forEver = longest === lasting && end.idle === true
      if (longest !== undefined && (longestMs >= boundMs || forEver)) {
        const asked = facts[longest.from - 1]
        const next = facts[longest.to - 1]
        const fromMs = Math.max(longest.fromMs, sinceMs)
        return violated(
          evidence,
          { ...measures, violations: 1 },
          {
            events: inTraceOrder(facts, [firstFault, asked, next]),
            proof: [
              `${firstFault.node} was faulty from ${inMs(sinceMs)} on, and never two servers at once.`,
              `Clients waited from ${inMs(fromMs)} to ${inMs(longest.toMs)}, although no client was using the lock (allowed: ${inMs(boundMs)}).`,
              `No client got the lock for ${inMs(longestMs)}, with only one faulty server.`,
            ],
          },
        )
      }
      if (watch.waits.every(({ toMs }) => toMs <= sinceMs)) {
        return untested('no client asked for the lock after a server fault', measures)
      }
      if (grantsSince === 0) {
        return untested('no client got the lock after a server fault', measures)
      }
      if (lasting !== undefined && end.why !== 'finished') {
        return inconclusive(
          `${evidence}; a client was still waiting when the run was stopped`,
          measures,
        )
      }
      return held(evidence, measures)
    },
  }
}

/**
 * Unlike deadlock-freedom, it also counts waits during a fault: the guarantee is about servers that are down. It is tested by runs in
 * which at most one server was faulty at a time, and no client. `unavailableMs` is the longest wait for a free lock after the first
 * fault began.
 */
export const availability = defineChecker({
  guarantee: 'availability',
  code: 'av',
  kind: 'liveness',
  summary: 'while a single server is faulty, a free lock is still granted in time',
  violation: 'one faulty server kept clients from the free lock',
  occasional: true,
  source:
    'redis.io, "Distributed Locks with Redis": liveness property B, fault tolerance; Gilbert and Lynch (2002) on availability',
  remedy: 'keep the lock on a majority of servers, and ask the others when one does not answer',
  testedBy: 'a fault that hits one server and nothing else',
  sees: ['fault-began', 'fault-ended', ...WAIT_KINDS],
  start: checkAvailability,
})
