/** A fault and its moment in the past tense: "client-1 was paused for 15 s, longer than its lease, right after it was granted the lock". */

import { withNumerals } from '#checkers'
import { faults } from '#sim'
import type { AnyFaultPlan, FaultPlan } from '#sim'
import { isClient } from './lock-setup.ts'

/** A text with its numbers grouped, and long durations in seconds: `15 s`, `2.5 s`. */
export const inSeconds = (text: string): string =>
  withNumerals(
    text.replace(/\b(\d+) ms\b/g, (exact, digits: string) => {
      const ms = Number(digits)
      return ms >= 1_000 && ms % 100 === 0 ? `${ms / 1_000} s` : exact
    }),
  )

/** "client-1 was paused for 15000 ms, longer than its lease"; undefined for other faults, and for shorter ones. */
const longDelay = (fault: AnyFaultPlan, leaseMs: number): string | undefined => {
  const { forMs = 0, node = '' }: FaultPlan = fault
  const delay = faults[fault.kind].delay?.(fault)
  return delay !== undefined && isClient(node) && forMs > leaseMs
    ? `${delay}, longer than its lease`
    : undefined
}

/** A fault with its moment, in words. `leaseMs` is how long a client may be absent before others get its lock. */
export const faultWords = (fault: AnyFaultPlan, leaseMs = Infinity): string => {
  const { past, delay } = faults[fault.kind]
  const long = longDelay(fault, leaseMs)
  if (long === undefined) return inSeconds(past(fault))
  const moment = past(fault).slice(delay?.(fault).length).replace(/^,/, '')
  return inSeconds(`${long},${moment}`)
}

/** Without the moment, if the duration explains enough: "client-1 was paused for 15 s, longer than its lease". */
export const briefFaultWords = (fault: AnyFaultPlan, leaseMs = Infinity): string => {
  const long = longDelay(fault, leaseMs)
  return long === undefined ? faultWords(fault) : inSeconds(long)
}
