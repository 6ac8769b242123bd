/** Decides to which hold the requests of a queue's worker belong. One loop sends them all, so the time decides, and not the caller. */

import type { Origin } from '#sim'
import { Jobs } from '../../node/jobs.ts'
import { releasedGrants } from './queue-grants.ts'
import type { Frame } from '../../node/realm.ts'

/** Requests with which a worker waits for its next job. */
const WAITING = new Set<unknown>(['blpop', 'blmove', 'bzpopmin'])

/** The jobs of a process that has one worker. */
export class WorkerJobs extends Jobs {
  /** Functions that end the releases which are under way. */
  private readonly releases: (() => void)[] = []
  /** The identity of the grant of each hold. */
  readonly grants = new Map<string, string>()
  private readonly originNow: () => Origin

  constructor(originNow: () => Origin) {
    super()
    this.originNow = originNow
  }

  /** A queue does not say when it has completed a job. `done` is called when the worker waits for the next one, or gets it. */
  whenWorkerGoesOn(done: () => void): void {
    this.releases.push(done)
  }

  workerGoesOn(): void {
    for (const done of this.releases.splice(0)) done()
  }

  override frameOfRequest(frame: Frame, body?: unknown): Frame {
    // The module's own `work` runs for the hold for which it was called.
    if (frame.origin.activity === 'holding' && this.callOf(frame.origin) !== undefined) return frame
    if (WAITING.has((body as { readonly op?: string } | undefined)?.op)) this.workerGoesOn()
    return { ...frame, origin: this.originNow() }
  }

  /** A copy for each request, so that `claim` corrects only that one. */
  override originToSend(assumed: Origin): Origin {
    const origin = { ...assumed }
    const grant = origin.activity === 'releasing' ? this.grants.get(origin.hold) : undefined
    if (grant !== undefined) releasedGrants.set(origin, grant)
    return origin
  }

  /** A worker may take the job again while its handler still runs. That grant belongs to the new call of the handler. */
  override claim(
    origin: Origin,
    writers: () => readonly Origin[],
    isHolder: boolean,
  ): (() => void) | undefined {
    const own = isHolder ? [] : writers().filter(({ client }) => client === origin.client)
    if (own.length === 0) return undefined
    return () => {
      for (const each of own) Object.assign(each, origin)
    }
  }
}
