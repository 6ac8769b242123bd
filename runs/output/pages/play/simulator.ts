/** Where the page gets its runs from: a worker in the browser, or a Node process that has the user's own locks. */

import type {
  FindProgress,
  FindRequest,
  Found,
  LocksAnswer,
  PlayedRun,
  SimulateRequest,
} from './protocol.ts'

/** Runs plans for the page. Each function rejects with an error whose message can be shown. */
export interface Simulator {
  locks(): Promise<LocksAnswer>
  simulate(request: SimulateRequest): Promise<PlayedRun>
  /** Searches for a counterexample until `signal` ends it. */
  find(
    request: FindRequest,
    onProgress: (progress: FindProgress) => void,
    signal: AbortSignal,
  ): Promise<Found>
}

export const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error)
