/** The watches that a client library sets again after a reconnect (ZKWatchManager.java). */

import type { WatchedPaths } from '../../../../sim/services/zookeeper/protocol.ts'
import type { Request } from './requests.ts'

export class Watched {
  private unanswered: Request[] = []
  private readonly data = new Set<string>()
  private readonly exist = new Set<string>()
  private readonly child = new Set<string>()

  /** Whether an answer is missing. */
  get isWaiting(): boolean {
    return this.unanswered.length > 0
  }

  ask(request: Request): void {
    this.unanswered.push(request)
  }

  /** Receives the answer to the oldest request, or an event (a text). */
  hear(item: unknown): void {
    if (typeof item === 'string') {
      const [event, path = ''] = item.split(' ')
      if (event !== 'NodeChildrenChanged') {
        this.data.delete(path)
        this.exist.delete(path)
      }
      if (event === 'NodeChildrenChanged' || event === 'NodeDeleted') this.child.delete(path)
      return
    }
    const request = this.unanswered.shift()
    const isRefused = item !== null && typeof item === 'object' && 'error' in item
    if (request === undefined || !('watch' in request) || !request.watch || isRefused) return
    if (request.op === 'getChildren') this.child.add(request.path)
    else if (item === null) this.exist.add(request.path)
    else this.data.add(request.path)
  }

  /** The connection has ended, so no more answers arrive. */
  disconnect(): void {
    this.unanswered = []
  }

  get paths(): WatchedPaths {
    return { data: [...this.data], exist: [...this.exist], child: [...this.child] }
  }
}
