/** Measures how long a server, or this process, was held up by a busy machine. */

import { setTimeout as pause } from 'node:timers/promises'
import type { Agent } from './agent.ts'

const INTERVAL_MS = 50

/** Sends one write after the other. Like the end of a session, each goes through the log of Raft. */
export class Stalls {
  private readonly agent: Agent
  private readonly repliedAtMs = [performance.now()]
  private isOver = false

  constructor(agent: Agent) {
    this.agent = agent
    void this.measure()
  }

  /** The longest time between two replies, from `sinceMs` until now. */
  longestSince(sinceMs: number): number {
    let longestMs = 0
    let laterMs = performance.now()
    for (let at = this.repliedAtMs.length - 1; at >= 0 && laterMs > sinceMs; at--) {
      const atMs = this.repliedAtMs[at] as number
      longestMs = Math.max(longestMs, laterMs - atMs)
      laterMs = atMs
    }
    return Math.ceil(longestMs)
  }

  end(): void {
    this.isOver = true
  }

  private async measure(): Promise<void> {
    while (!this.isOver) {
      // Deleting a key that does not exist changes no index that a sequence reads.
      const response = await this.agent.call('DELETE', 'kv/stalls').catch(() => undefined)
      if (response?.status === 200) this.repliedAtMs.push(performance.now())
      await pause(INTERVAL_MS)
    }
  }
}
