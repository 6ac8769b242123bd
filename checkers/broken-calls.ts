/** A lock that ends its own process, or whose release never returns, although nothing has gone wrong; or one that throws where no caller can catch it. */

import type { FactEvent } from '#sim'
import type { RunEnd, Witness } from './checker.ts'
import { inMs } from './words.ts'

/** After these, a lock may prefer to stop: a fault, failed work, or a hold that was lost. */
const isExcuse = (fact: FactEvent): boolean =>
  fact.kind === 'fault-began' ||
  fact.kind === 'lost' ||
  (fact.kind === 'note' && fact.text.startsWith('work threw ')) ||
  (fact.kind === 'service-revoked' &&
    (fact.cause === 'expired' || (fact.by !== undefined && fact.by.client !== fact.client)))

/** The errors of servers can be several sentences long. */
export const briefReason = (why = ''): string => why.replace(/^(.{20,80})(?:[,.] .{40,}|\.$)/, '$1')

const endedProcess = (facts: readonly FactEvent[]): Witness | undefined => {
  const first = facts.find((fact) => fact.kind === 'crashed' || isExcuse(fact))
  const ended =
    first?.kind === 'crashed' && first.why !== undefined
      ? first
      : facts.find((fact) => fact.kind === 'crashed' && fact.inBackground === true)
  if (ended?.kind !== 'crashed') return undefined
  const asked = facts
    .slice(0, facts.indexOf(ended))
    .findLast(({ kind, node }) => kind === 'acquiring' && node === ended.node)
  return (
    asked && {
      events: [asked, ended],
      proof: [
        `${asked.node} asked for the lock at ${inMs(asked.atMs)}.`,
        `Its own code ended its process at ${inMs(ended.atMs)}, ${ended === first ? 'without any fault' : 'by an error that no caller can catch'}: ${briefReason(ended.why)}.`,
      ],
    }
  )
}

const hangingRelease = (
  facts: readonly FactEvent[],
  end: RunEnd,
  boundMs: number,
): Witness | undefined => {
  if (end.why === 'finished') return undefined
  const returned = new Set(facts.flatMap((one) => (one.kind === 'released' ? one.hold : [])))
  const call = facts.find((one) => one.kind === 'releasing' && !returned.has(one.hold))
  if (call?.kind !== 'releasing' || (end.idle !== true && end.atMs - call.atMs < boundMs))
    return undefined
  // The lease of a release that hangs expires because of it.
  const isConsequence = ({ kind, atMs }: FactEvent) =>
    kind === 'service-revoked' && atMs > call.atMs
  if (facts.some((one) => one.kind === 'crashed' || (isExcuse(one) && !isConsequence(one))))
    return undefined
  return {
    events: [...facts.filter((one) => one.kind === 'granted' && one.hold === call.hold), call],
    proof: [
      `${call.node} began to release the lock at ${inMs(call.atMs)}.`,
      `The release of ${call.node} never returned, although there was no fault.`,
    ],
  }
}

/** The witness has two facts of one client: an attempt and the end of its process, or a grant and its release. */
export const brokenCallIn = (facts: readonly FactEvent[], end: RunEnd, boundMs: number) =>
  endedProcess(facts) ?? hangingRelease(facts, end, boundMs)
