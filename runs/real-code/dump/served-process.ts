/** A simulated process whose only server is PGlite. */

import { MIGRATED_AT_MS } from '#migrations'
import { randomChoice } from '#sim'
import { EPOCH_MS } from '../node/node-process.ts'
import type { Task } from '../node/node-process.ts'
import type { Cancel, Peer, Pipe, SocketEvent } from '../node/outside.ts'
import { NULL_PROCESS } from '../node/realm.ts'
import type { RealmProcess } from '../node/realm.ts'
import { theRealm } from '../adapter/backends/index.ts'
import type { CallResult } from '../adapter/running-module.ts'
import { withoutTraps, withTraps } from '../../user-code/traps/traps.ts'
import type { Pglite } from './pglite.ts'
import { pgliteSocket } from './pglite-socket.ts'

export const MIGRATED_MS = EPOCH_MS + MIGRATED_AT_MS

/** Virtual time, in which queries take none. */
const PATIENCE_MS = 60_000
const START_MS = 2_000
const RANDOM_STEPS = 2 ** 31

/**
 * The application's code runs here, because `synchronize` can drop data: whatever address its configuration has, the realm has no real
 * socket, and starts no program.
 */
export class ServedProcess implements RealmProcess {
  private readonly realm = theRealm()
  private readonly database: Pglite
  private readonly stream = randomChoice(0).stream('migrations')
  private readonly own = new Map<symbol, unknown>()
  private readonly ticks: Task[] = []
  private timers: (Task & { readonly dueMs: number })[] = []
  private readonly queries: (() => Promise<void>)[] = []
  private nowMs = 0
  private isServed = true

  constructor(database: Pglite) {
    this.database = database
  }

  readonly hostname = (): string => 'localhost'
  readonly wallMs = (): number => MIGRATED_MS + Math.floor(this.nowMs)
  readonly monotonicMs = (): number => this.nowMs
  readonly random = (): number => this.stream.pick(RANDOM_STEPS) / RANDOM_STEPS
  readonly memory = (): Map<symbol, unknown> => this.own
  readonly print = (): void => undefined
  // The application may give up because it lacks Redis or a table. Its ORM works all the same.
  readonly exit = (): void => undefined
  readonly died = (): void => undefined

  nextTick(run: () => void): void {
    this.ticks.push({ frame: this.realm.frame, run })
  }

  setTimeout(ms: number, run: () => void, frame = this.realm.frame): Cancel {
    const timer = { dueMs: this.nowMs + ms, frame, run }
    this.timers.splice(this.timers.findLastIndex(({ dueMs }) => dueMs <= timer.dueMs) + 1, 0, timer)
    return () => void (this.timers = this.timers.filter((other) => other !== timer))
  }

  /** It takes a little time, so that a program that polls with it comes to an end. */
  setImmediate(run: () => void): Cancel {
    return this.setTimeout(1 / 8, run)
  }

  connect(peer: Peer, host: string, port: number, onEvent: (event: SocketEvent) => void): Pipe {
    if (!this.isServed) return NULL_PROCESS.connect(peer, host, port, onEvent)
    const { frame } = this.realm
    const emit = (event: SocketEvent): void => void this.setTimeout(0, () => onEvent(event), frame)
    return pgliteSocket(emit, (messages) =>
      this.queries.push(async () =>
        emit({ kind: 'data', bytes: Buffer.from(await this.database.execProtocolRaw(messages)) }),
      ),
    )
  }

  /** Calls code of the realm, and runs the process until its promise is settled. */
  async call<Result>(body: () => Result): Promise<Awaited<Result>> {
    let result: CallResult | undefined
    this.runTask({
      frame: undefined,
      run: () => this.realm.inside.call(body, [], (ok, value) => void (result = { ok, value })),
    })
    await this.run(PATIENCE_MS, () => result !== undefined)
    if (result === undefined) throw new Error('it waits for something other than PostgreSQL')
    if (!result.ok) throw result.value
    return result.value as Awaited<Result>
  }

  /** What begins during `body` gets no connection, and does not go on after it. */
  async withoutServer<Result>(body: () => Promise<Result>): Promise<Result> {
    this.isServed = false
    const result = await body()
    this.timers = []
    this.isServed = true
    return result
  }

  /** Gives a program the time to start. */
  settle(): Promise<void> {
    return this.run(START_MS, () => false)
  }

  private async run(ms: number, isDone: () => boolean): Promise<void> {
    const endMs = this.nowMs + ms
    while (!isDone()) {
      const [query, timer] = [this.queries.shift(), this.timers[0]]
      if (query !== undefined) await query()
      else if (timer === undefined || timer.dueMs > endMs) return
      else {
        this.nowMs = timer.dueMs
        this.timers.shift()
        this.runTask(timer)
      }
    }
  }

  /** The realm follows its promises only while the traps are set. */
  private runTask(task: Task): void {
    const { realm, ticks } = this
    ticks.unshift(task)
    withTraps(() =>
      withoutTraps(() => {
        while (ticks.length > 0) {
          for (let next = ticks.shift(); next !== undefined; next = ticks.shift())
            realm.enter(this, next.frame, next.run)
          realm.drain(this)
        }
      }),
    )
  }
}
