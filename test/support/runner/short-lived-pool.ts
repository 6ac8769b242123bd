/** The processes of the long tests. Each runs one file after another, but only for a while. */

// A new process has to load and optimize locksim again, which takes some seconds. But in an old one, the
// engine has seen so many locks and libraries that its optimized code takes up to twice as long.

import { ForksPoolWorker } from 'vitest/node'
import type { PoolRunnerInitializer } from 'vitest/node'

/** A process that is older gets no further file. */
const AGE_MAX_MS = 60_000

class ShortLivedWorker extends ForksPoolWorker {
  override readonly name = 'short-lived'
  private readonly startedMs = performance.now()

  canReuse(): boolean {
    return performance.now() - this.startedMs < AGE_MAX_MS
  }
}

export const shortLivedPool: PoolRunnerInitializer = {
  name: 'short-lived',
  createPoolWorker: (options) => new ShortLivedWorker(options),
}
