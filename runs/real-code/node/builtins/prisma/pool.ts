/** The pool of Prisma's native driver (mobc 0.8): callers wait in order, and get the connection that was returned last. */

import { host, outside } from '../environment.ts'
import { Connection, within } from './connection.ts'
import type { Datasource } from './datasource.ts'
import { connectionClosed, poolTimeout } from './errors.ts'

/** A connection is tested when it is taken, unless it has been within this time. */
const HEALTH_CHECK_MS = 15_000

interface Pooled {
  readonly connection: Connection
  readonly openedMs: number
  checkedMs: number
  usedMs: number
}

/** The request for a connection. */
export interface Checkout {
  readonly connection: Promise<Connection>
  /** Returns the connection, or stops waiting for it. */
  release(): void
}

export class Pool {
  private readonly source: Datasource
  private idle: Pooled[] = []
  private readonly waiting: (() => void)[] = []
  private inUse = 0
  private isClosed = false

  constructor(source: Datasource) {
    this.source = source
  }

  checkOut(): Checkout {
    const { connectionLimit, poolMs } = this.source
    let isReleased = false
    let giveBack = (): void => undefined
    const release = (): void => {
      if (!isReleased) giveBack()
      isReleased = true
    }
    const take = async (): Promise<Connection> => {
      if (this.inUse < connectionLimit) this.inUse++
      else
        await new Promise<void>((resolve) => {
          const { waiting } = this
          waiting.push(resolve)
          giveBack = () =>
            void (waiting.includes(resolve) && waiting.splice(waiting.indexOf(resolve), 1))
          host.waitForPool(connectionLimit, () => waiting.includes(resolve))
        })
      const pooled = await this.reuseOrOpen().catch((error: unknown) => {
        this.passOn()
        throw error
      })
      giveBack = () => this.checkIn(pooled)
      if (!isReleased) return pooled.connection
      giveBack()
      throw connectionClosed()
    }
    const connection = within(poolMs, take(), () => {
      release()
      return poolTimeout(poolMs / 1_000, connectionLimit)
    })
    return { connection, release }
  }

  /** Connections that are in use are closed when they are returned. */
  close(): void {
    this.isClosed = true
    this.closeIdle(() => true)
  }

  private async reuseOrOpen(): Promise<Pooled> {
    const last = this.idle.pop()
    if (last !== undefined && (await this.isUsable(last))) return last
    last?.connection.close()
    const connection = new Connection(this.source)
    await connection.open()
    const nowMs = outside.monotonicMs()
    const pooled = { connection, openedMs: nowMs, checkedMs: nowMs, usedMs: nowMs }
    const { lifetimeMs } = this.source
    if (lifetimeMs !== Infinity)
      outside.setTimeout(lifetimeMs, () => this.closeIdle((one) => one === pooled))
    return pooled
  }

  private async isUsable(pooled: Pooled): Promise<boolean> {
    const nowMs = outside.monotonicMs()
    if (nowMs - pooled.usedMs > this.source.idleMs) return false
    if (nowMs - pooled.checkedMs < HEALTH_CHECK_MS) return true
    pooled.checkedMs = nowMs
    return pooled.connection.run({ sql: 'SELECT 1' }).then(
      () => true,
      () => false,
    )
  }

  private checkIn(pooled: Pooled): void {
    pooled.usedMs = outside.monotonicMs()
    const isOld = pooled.usedMs - pooled.openedMs >= this.source.lifetimeMs
    if (pooled.connection.isHealthy && !isOld && !this.isClosed) this.idle.push(pooled)
    else pooled.connection.close()
    this.passOn()
  }

  /** Gives a free place to the caller that has waited longest. */
  private passOn(): void {
    const next = this.waiting.shift()
    if (next === undefined) this.inUse--
    else next()
  }

  private closeIdle(isMeant: (pooled: Pooled) => boolean): void {
    for (const { connection } of this.idle.filter(isMeant)) connection.close()
    this.idle = this.idle.filter((one) => !isMeant(one))
  }
}
