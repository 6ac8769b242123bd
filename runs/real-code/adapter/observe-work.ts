/** Observes what the `work` of a module does, in a run of one client without faults. */

import type { ObservedWork } from '#algorithms'
import type { TraceEvent } from '#sim'

/** What happened between the first grant and its release. */
export const workIn = (
  events: readonly TraceEvent[],
  changes: Pick<ObservedWork, 'changesRedis' | 'changesDatabase'>,
): ObservedWork => {
  const from = events.findIndex(({ kind }) => kind === 'granted')
  const to = events.findIndex(({ kind }) => kind === 'releasing')
  const during = events.slice(from, to < 0 ? undefined : to + 1)
  const grantedMs = during[0]?.atMs ?? 0
  // Work that hangs has no length. The examination reports it.
  const endlessMs = during.some(({ kind }) => kind === 'work-blocked') ? 0 : Infinity
  return {
    ms: to < 0 ? endlessMs : (during.at(-1)?.atMs ?? 0) - grantedMs,
    requests: during
      .filter(({ kind }) => kind === 'store-read' || kind === 'store-written')
      .map((event) => ({
        writes: event.kind === 'store-written',
        nth: events.filter(({ kind }) => kind === event.kind).indexOf(event) + 1,
        afterMs: event.atMs - grantedMs,
      })),
    isSilent: !during.some(({ kind }) => kind === 'request-sent'),
    ...changes,
  }
}
