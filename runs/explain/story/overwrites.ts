/** Writes that replace a value which their client has not read. */

import type { TraceEvent } from '#sim'

/** For each such write, the client whose write it replaces. */
export const overwritesOf = (events: readonly TraceEvent[]): ReadonlyMap<TraceEvent, string> => {
  const overwrites = new Map<TraceEvent, string>()
  let latest: Extract<TraceEvent, { kind: 'store-written' }> | undefined
  for (const event of events) {
    if (event.kind !== 'store-written') continue
    const isBlind = event.what === undefined && event.value - 1 !== event.before
    if (isBlind && latest !== undefined && latest.hold !== event.hold)
      overwrites.set(event, latest.client)
    latest = event
  }
  return overwrites
}
