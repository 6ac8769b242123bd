/** To whom each single server had granted the lock. */

import type { TraceEvent } from '#sim'
import { collectSpans } from './span.ts'
import type { Span } from './span.ts'

/** A period in which the data of one server granted the lock to a hold. */
export interface Vote extends Span {
  readonly server: string
  readonly client: string
  readonly hold: string
}

/** The votes in a run that ended at `endMs`. */
export const votesOf = (events: readonly TraceEvent[], endMs: number): readonly Vote[] => {
  const spans = collectSpans<Vote>(endMs)
  for (const event of events) {
    if (event.kind !== 'server-granted' && event.kind !== 'server-revoked') continue
    const { node: server, client, hold, atMs } = event
    const key = `${server} ${hold}`
    if (event.kind === 'server-revoked') spans.end(key, atMs)
    // A renewal states the grant again.
    else if (spans.open(key) === undefined) spans.begin(key, { server, client, hold, fromMs: atMs })
  }
  return spans.all
}
