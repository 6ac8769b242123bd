/** The clients in one process, as its jobs: decides for which of them a listener runs, a request is sent, and a key was written. */

import type { Activity, Origin } from '#sim'
import { BufferedQueries } from './patches/buffered-queries.ts'
import type { Frame } from './realm.ts'

/** Says what a job waits for; undefined once the wait is over. */
export type DescribeWait = () => string | undefined

/** A call of a function of the module for a client. */
export interface JobCall {
  readonly frame: Frame
  /** Whether it has sent a request. */
  hasAsked: boolean
  /** For acquire: the requests that the process has sent since the call began. */
  readonly sent: RequestOrigin[]
  /** For acquire: the origins whose code has resumed it, each with the length of `sent` when it last did. */
  readonly resumedBy: Map<Origin, number>
  /** For a call that lasts for a whole hold: the origin of its requests once its work has begun. */
  actsAs?: Origin | undefined
  /** For work: all that it has begun to wait for. */
  readonly waits: DescribeWait[]
}

/** The origin of a single request. Servers store this object with what the request writes, so it can be corrected there. */
class RequestOrigin implements Origin {
  client: string
  hold: string
  activity: Activity
  readonly #assumed: Origin
  #isReturned = false

  constructor(assumed: Origin) {
    this.client = assumed.client
    this.hold = assumed.hold
    this.activity = assumed.activity
    this.#assumed = assumed
  }

  /**
   * Whether what it wrote is the grant that a call has returned: it was sent in the frame of that call, or in a frame that
   * resumed the call afterwards and no other call has returned it.
   */
  isGrantOf({ frame, sent, resumedBy }: JobCall): boolean {
    if (this.#assumed === frame.origin) return true
    const position = sent.indexOf(this)
    return !this.#isReturned && position >= 0 && position < (resumedBy.get(this.#assumed) ?? 0)
  }

  returnedBy(origin: Origin): void {
    Object.assign(this, origin)
    this.#isReturned = true
  }
}

const isAcquire = ({ frame }: JobCall): boolean => frame.origin.activity === 'acquiring'

/** The jobs of one life of a process. */
export class Jobs {
  /** The origin of the task that the event loop is running. */
  task: Origin | undefined
  readonly buffered = new BufferedQueries()
  /** Calls that have not returned, oldest first. */
  private readonly calls: JobCall[] = []
  /** The latest call of each client. */
  private readonly latest = new Map<string, JobCall>()
  /** The origin of the first call of each function. */
  private readonly firsts = new Map<Activity, Origin>()
  /** Holds that were acquired, and whose release has not begun. */
  private readonly holding = new Map<string, Origin>()
  private ofSignal: Origin | undefined

  /** With one client, all code runs for it. */
  private get areSeveral(): boolean {
    return this.latest.size > 1
  }

  /** Whether a job has the lock, and has not begun to release it. */
  get hasHolder(): boolean {
    return this.holding.size > 0
  }

  begin(origin: Origin): JobCall {
    const call = { frame: { origin }, hasAsked: false, sent: [], resumedBy: new Map(), waits: [] }
    this.calls.push(call)
    this.latest.set(origin.client, call)
    if (!this.firsts.has(origin.activity)) this.firsts.set(origin.activity, origin)
    if (origin.activity === 'releasing') this.holding.delete(origin.hold)
    return call
  }

  end(call: JobCall): void {
    this.calls.splice(this.calls.indexOf(call), 1)
  }

  /** The origin for the handlers of a signal. Their requests belong to the job that has the lock when they are sent. */
  originOfSignal(client: string): Origin {
    return (this.ofSignal ??= { client, hold: client, activity: 'opening' })
  }

  /**
   * The frame to which a request belongs. A client library sends requests that it had queued until it was connected in the
   * frame of the connection: they are attributed to the oldest call that has not sent anything.
   */
  frameOfRequest(frame: Frame, _body?: unknown): Frame {
    const holder = frame.origin === this.ofSignal ? [...this.holding.values()].at(-1) : undefined
    if (holder !== undefined) return { ...frame, origin: holder }
    const own = this.callOf(frame.origin)
    const isKept = own === undefined && frame.origin.activity === 'opening'
    const call =
      own ?? (isKept ? (this.calls.find((each) => !each.hasAsked) ?? this.calls[0]) : undefined)
    if (call === undefined) return frame
    call.hasAsked = true
    return call.actsAs === undefined ? call.frame : { ...call.frame, origin: call.actsAs }
  }

  /** Notes that code in this frame begins to wait. */
  beginWait({ origin }: Frame, describe: DescribeWait): void {
    if (origin.activity === 'holding') this.callOf(origin)?.waits.push(describe)
  }

  /**
   * Whether a listener runs for the job that added it, and not for the one that emits the event. A listener that stays may
   * serve all jobs. It is assumed to do so after its job is over, and for another job's events if the first call added it,
   * because that call sets up what all jobs share.
   */
  runsForAdder(adder: Origin, emitter: Origin, isOnce: boolean): boolean {
    if (!this.areSeveral || adder.hold === emitter.hold) return false
    if (isOnce) return true
    const isFirst = this.firsts.get(adder.activity) === adder
    return this.isActive(adder) && !(isFirst && this.isActive(emitter))
  }

  /** The origin to send with a request, which `claim` can correct. */
  originToSend(assumed: Origin): Origin {
    if (!this.areSeveral) return assumed
    const origin = new RequestOrigin(assumed)
    for (const call of this.calls) if (isAcquire(call)) call.sent.push(origin)
    return origin
  }

  /** Notes that code continues after a promise that it created in this frame. */
  resumed({ origin }: Frame): void {
    const { task } = this
    if (task === origin || task === undefined || !this.areSeveral) return
    const call = this.callOf(origin)
    call?.resumedBy.set(task, call.sent.length)
  }

  /**
   * Notes that acquire has returned a grant. A callback in a plain list runs in the frame of the code that calls it, so the
   * servers may have the grant under another origin. Then this returns a function that corrects them.
   *
   * @param writers the origins of the requests that wrote the key, on all servers
   * @param isHolder whether the servers grant the lock to this hold
   */
  claim(
    origin: Origin,
    writers: () => readonly Origin[],
    isHolder: boolean,
  ): (() => void) | undefined {
    this.holding.set(origin.hold, origin)
    if (!this.areSeveral) return undefined
    const call = this.latest.get(origin.client) as JobCall
    const own = writers()
      .filter((each) => each instanceof RequestOrigin)
      .filter((each) => (isHolder ? each.hold === origin.hold : each.isGrantOf(call)))
    const take = (): void => {
      for (const each of own) each.returnedBy(origin)
    }
    if (own.some(({ hold }) => hold !== origin.hold)) return take
    take()
    return undefined
  }

  protected callOf(origin: Origin): JobCall | undefined {
    return this.calls.find((call) => call.frame.origin === origin)
  }

  private isActive(origin: Origin): boolean {
    return this.holding.has(origin.hold) || this.callOf(origin) !== undefined
  }
}
