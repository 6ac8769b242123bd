/** The times in which clients wait for the lock. */

import type { TraceEvent } from '#sim'
import { collectSpans } from './span.ts'
import type { Span } from './span.ts'

/** From the first attempt of a client until it gets the lock, gives up, or crashes. */
export interface Wait extends Span {
  readonly client: string
}

const ENDS: readonly TraceEvent['kind'][] = ['granted', 'withdrew', 'crashed', 'finished']

export const waitsOf = (events: readonly TraceEvent[], endMs: number): readonly Wait[] => {
  const spans = collectSpans<Wait>(endMs)
  for (const { kind, node: client, atMs } of events) {
    if (kind === 'acquiring' && !spans.open(client)) spans.begin(client, { client, fromMs: atMs })
    else if (ENDS.includes(kind)) spans.end(client, atMs)
  }
  return spans.all
}
