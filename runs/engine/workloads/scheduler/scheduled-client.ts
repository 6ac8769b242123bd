/** The clients of a scheduler: each asks for the lock when work is due by its own wall clock. */

import { mark, receive, sleep } from '#sim'
import type { Mailbox, Node, Process, World } from '#sim'
import type { Due } from '#algorithms'
import { checkedGrant } from '../lock/check-returns.ts'
import { checkedGenerator } from '../run-context.ts'
import { leave, rest } from '../stopping.ts'
import { askForLock, holdLock, opened, retryDelay } from '../lock/lock-client.ts'
import type { ClientState, OpenClient, Shared } from '../lock/lock-client.ts'

/** What the clients of one run share. */
export interface Timetable extends Due {
  /** Due times are this time and all that are whole periods away from it. */
  readonly firstMs: number
  /** The due times whose work is complete. */
  readonly done: Set<number>
  /** The last due time of each client. */
  readonly lastMs: Map<string, number>
}

/** The timer of one process. It states each due time even if the client is paused or busy, and keeps only the latest. */
class DueTimer {
  /** The due time that the client has not turned to yet. */
  pendingMs: number | undefined
  /** Whether the period of the last due time is over. */
  isOver = false
  readonly inbox: Mailbox<'rang'>
  private nextMs: number
  private readonly world: World
  private readonly node: Node
  private readonly table: Timetable
  private readonly lastMs: number

  constructor({ world, plan }: Shared, table: Timetable, { name, node }: ClientState) {
    this.world = world
    this.node = node
    this.table = table
    this.inbox = world.machineOf(node).mailbox()
    const { everyMs, asks = 'once', lastMs } = table
    const currentMs = this.currentMs()
    // After a restart, only a client that asks again catches up.
    const isOpen = lastMs.has(name) ? asks !== 'once' : currentMs === this.nowMs()
    this.nextMs = isOpen ? currentMs : currentMs + everyMs
    this.lastMs = lastMs.get(name) ?? this.nextMs + (plan.rounds - 1) * everyMs
    lastMs.set(name, this.lastMs)
    this.isOver = this.nextMs > this.lastMs
    const { incarnation } = node
    const alarm = world.alarm(node, 'wall', () => {
      if (!node.up || node.incarnation !== incarnation) return
      this.ring()
      if (!this.isOver) alarm.set(this.nextMs)
    })
    if (!this.isOver) alarm.set(this.nextMs)
  }

  /** Whether no further due time comes. */
  get isLast(): boolean {
    return this.nextMs > this.lastMs
  }

  /** The latest due time by the clock of the client. */
  currentMs(): number {
    const { firstMs, everyMs } = this.table
    return firstMs + Math.floor((this.nowMs() - firstMs) / everyMs) * everyMs
  }

  private nowMs(): number {
    return this.node.wall.read(this.world.kernel.nowMs)
  }

  private ring(): void {
    this.inbox.put('rang')
    this.isOver = this.isLast
    if (this.isOver) return
    const dueMs = this.currentMs()
    this.nextMs = dueMs + this.table.everyMs
    this.pendingMs = dueMs
    this.world.state(this.node, { kind: 'due', dueMs })
  }
}

/** A client with its timer, until its process ends. */
interface DueClient {
  readonly shared: Shared
  readonly table: Timetable
  readonly client: OpenClient
  readonly timer: DueTimer
}

/** One attempt for a due time, with its work. */
function* attempt({ shared, table, client, timer }: DueClient, dueMs: number): Process {
  const { member, me } = client
  const hold = yield* askForLock(member, dueMs)
  const acquiring = checkedGenerator('acquire', shared.algorithm.acquire(me, shared.parameters))
  const held = checkedGrant(yield* acquiring)
  if (held === undefined) return yield* mark({ kind: 'denied', hold })
  const worked = (isComplete: boolean): void => {
    if (isComplete) table.done.add(dueMs)
    // A timer skips the due times that pass during its own work.
    if ((table.asks ?? 'once') === 'once') timer.pendingMs = undefined
  }
  if (yield* holdLock(shared, client, hold, held, { dueMs: timer.currentMs(), worked })) {
    member.roundsDone++
  }
}

/** Asks for the lock for one due time: once, or again until its work is done or its period is over. */
function* takeTurn(scheduled: DueClient, dueMs: number): Process {
  const { shared, table, client, timer } = scheduled
  const { member } = client
  const { asks = 'once', everyMs, done } = table
  const isOn = (): boolean =>
    timer.pendingMs === undefined && !timer.isOver && (asks === 'always' || !done.has(dueMs))
  member.dueTurn = (dueMs - table.firstMs) / everyMs
  const earlyMs = (member.script?.[member.dueTurn]?.atMs ?? 0) - shared.world.kernel.nowMs
  const lateMs = Math.max(member.startMs, earlyMs)
  if (lateMs > 0) yield* sleep(lateMs)
  Object.assign(client.me, { due: { atMs: dueMs, everyMs } })
  while (!member.node.isStopping) {
    member.node.isWorking = true
    yield* attempt(scheduled, dueMs)
    rest(member.node)
    if (asks === 'once' || !isOn()) return
    yield* receive(timer.inbox, retryDelay(shared, member))
    if (!isOn()) return
  }
}

/** A client, from the start of its process to its last due time. */
export function* runScheduledClient(
  shared: Shared,
  table: Timetable,
  member: ClientState,
): Process {
  const { node } = member
  const timer = new DueTimer(shared, table, member)
  const client = yield* opened(shared, member)
  rest(node)
  const isFinished = (): boolean => timer.isLast && timer.pendingMs === undefined
  while (!isFinished() && !node.isStopping) {
    const dueMs = timer.pendingMs
    timer.pendingMs = undefined
    if (dueMs === undefined) yield* receive(timer.inbox)
    else yield* takeTurn({ shared, table, client, timer }, dueMs)
  }
  yield* leave(node, isFinished())
}
