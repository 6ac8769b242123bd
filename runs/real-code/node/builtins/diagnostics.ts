/** `diagnostics_channel` without subscribers. */

import { host } from './environment.ts'

const MONITORING = /^@(?:sentry|opentelemetry)\//

/** Monitoring can do without the events. Other code may depend on them. */
const subscribe = (): void => {
  if (host.callers().some((name) => MONITORING.test(name))) return
  host.refuse('diagnostics_channel.subscribe()', {
    because: 'would receive the events of all simulated processes',
    instead: 'the events of the library itself',
  })
}

type Task = (...given: readonly unknown[]) => unknown

/** A channel, or the five of a traced call. */
class Channel {
  readonly name: string
  readonly hasSubscribers = false
  readonly subscribe = subscribe
  readonly bindStore = subscribe

  constructor(name: string) {
    this.name = name
  }

  publish(): void {
    // There are no subscribers.
  }

  unsubscribe(): boolean {
    return false
  }

  unbindStore(): boolean {
    return false
  }

  runStores(_context: unknown, task: Task, self?: unknown, ...given: readonly unknown[]): unknown {
    return task.apply(self, given as unknown[])
  }
}

class TracingChannel extends Channel {
  readonly start = new Channel('start')
  readonly end = new Channel('end')
  readonly asyncStart = new Channel('asyncStart')
  readonly asyncEnd = new Channel('asyncEnd')
  readonly error = new Channel('error')

  traceSync(task: Task, _context?: unknown, self?: unknown, ...given: readonly unknown[]): unknown {
    return task.apply(self, given as unknown[])
  }

  tracePromise(...given: Parameters<TracingChannel['traceSync']>): unknown {
    return this.traceSync(...given)
  }

  traceCallback(
    task: Task,
    _position?: number,
    _context?: unknown,
    self?: unknown,
    ...given: readonly unknown[]
  ): unknown {
    return task.apply(self, given as unknown[])
  }
}

const channels = new Map<string, Channel>()

/** `diagnostics_channel`. */
export const diagnostics = {
  Channel,
  channel(name: string): Channel {
    const known = channels.get(name) ?? new Channel(name)
    channels.set(name, known)
    return known
  },
  tracingChannel: (name: string) => new TracingChannel(name),
  hasSubscribers: () => false,
  subscribe,
  unsubscribe: () => false,
}
