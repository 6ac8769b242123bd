/** What all checkers of a run share: the facts so far, and whether clients have competed. */

import type { FactEvent } from '#sim'
import type { SharedHistory } from './checker.ts'
import { watchContention } from './contention-watch.ts'

/** The history during a run. It gets every fact before the checkers do. */
export interface HistoryWriter extends SharedHistory {
  see(event: FactEvent): void
}

export const newHistory = (permits = 1): HistoryWriter => {
  const facts: FactEvent[] = []
  const clients = watchContention('clients', permits)
  const holds = watchContention('holds', permits)
  return {
    facts,
    clients,
    holds,
    see(event) {
      facts.push(event)
      clients.see(event)
      holds.see(event)
    },
  }
}
