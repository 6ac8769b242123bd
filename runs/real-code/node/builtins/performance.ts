/** `perf_hooks`, which measures only time. */

import { partialModule } from './partial-modules.ts'

/** An observer without events, because the garbage collector and the event loop belong to the host. */
export class PerformanceObserver {
  static readonly supportedEntryTypes: readonly string[] = []
  observe(): void {}
  disconnect(): void {}
  takeRecords(): readonly unknown[] {
    return []
  }
}

const monitorEventLoopDelay = () => ({
  count: 0,
  min: 0,
  max: 0,
  mean: 0,
  stddev: 0,
  exceeds: 0,
  percentiles: new Map<number, number>(),
  percentile: () => 0,
  enable: () => true,
  disable: () => true,
  reset: () => undefined,
})

export const perfHooks = (): object =>
  Object.defineProperty(
    partialModule('perf_hooks', {
      own: { PerformanceObserver, monitorEventLoopDelay, performance: undefined },
      refusal: {
        because: 'measures the machine that locksim runs on',
        instead: 'performance.now()',
      },
    }),
    'performance',
    // Each process has its own.
    { enumerable: true, configurable: true, get: () => performance },
  )
