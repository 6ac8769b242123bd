/** A fault and its moment in the past tense: "client-1 was paused for 15 s, longer than its lease, right after it was granted the lock". */

import { withNumerals } from '#checkers'
import { durationWords, faults } from '#sim'
import type { AnyFaultPlan, FaultPlan } from '#sim'
import { isClient } from './lock-setup.ts'

/** A duration in a sentence: `15 s`, `1,234 ms`. */
export const spokenDuration = (ms: number): string => withNumerals(durationWords(ms))

/** The text of a fault in a story, with its durations as in a sentence. */
export const inSeconds = (text: string): string =>
  withNumerals(
    text.replace(/\b(\d+) ms\b/g, (_exact, digits: string) => durationWords(Number(digits))),
  )

const LONG = 'longer than its lease'

/** Whether a fault holds up a client for longer than its lease. */
const isLongDelay = (fault: AnyFaultPlan, leaseMs: number): boolean => {
  const { forMs = 0, node = '' }: FaultPlan = fault
  return faults[fault.kind].delay !== undefined && isClient(node) && forMs > leaseMs
}

/** A fault with its moment, in words. `leaseMs` is how long a client may be absent before others get its lock. */
export const faultWords = (fault: AnyFaultPlan, leaseMs = Infinity): string =>
  withNumerals(faults[fault.kind].past(fault, isLongDelay(fault, leaseMs) ? LONG : undefined))

/** Without the moment, if the duration explains enough: "client-1 was paused for 15 s, longer than its lease". */
export const briefFaultWords = (fault: AnyFaultPlan, leaseMs = Infinity): string =>
  isLongDelay(fault, leaseMs)
    ? withNumerals(`${faults[fault.kind].delay?.(fault)}, ${LONG}`)
    : faultWords(fault)

/** A measured duration, without the noise of latencies: `10 s` for 10,003 ms. */
export const roundedDuration = (ms: number): string => {
  const step = ms < 950 ? 1 : 100
  return spokenDuration(Math.round(ms / step) * step)
}
