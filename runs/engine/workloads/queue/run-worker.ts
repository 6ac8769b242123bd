/** The workers of a job queue. The queue decides who gets the job, so they share all rounds. */

import { mark, receive, sleep, spawn } from '#sim'
import type { Mailbox, Process } from '#sim'
import type { AnyGrant } from '#algorithms'
import { leave, rest } from '../stopping.ts'
import { actFor, askForLock, holdLock, opened } from '../lock/lock-client.ts'
import type { ClientState, OpenClient, Shared } from '../lock/lock-client.ts'

/** What wakes a worker: the queue has called its handler, or a hold or the process is about to end. */
type WakeReason = AnyGrant | 'ended'

/** What the workers of one run share. */
export interface WorkerGroup {
  /** Rounds that no worker has completed yet. */
  roundsLeft: number
  readonly inboxes: Map<string, Mailbox<WakeReason>>
}

/** A worker, from the start of its process to its end. */
interface QueueWorker extends OpenClient {
  readonly inbox: Mailbox<WakeReason>
  /** The holds whose handlers run, the oldest first. A queue that has given up on a handler may call it again before it returns. */
  readonly running: string[]
}

function* passOnGrants({ algorithm, parameters }: Shared, { me, inbox }: QueueWorker): Process {
  for (;;) {
    const held = yield* algorithm.acquire(me, parameters)
    if (held !== undefined) inbox.put(held)
  }
}

function* runHandler(
  shared: Shared,
  group: WorkerGroup,
  worker: QueueWorker,
  hold: string,
  held: AnyGrant,
): Process {
  const { member, inbox, running } = worker
  actFor(member, hold, 'acquiring')
  const isDone = yield* holdLock(shared, worker, hold, held)
  running.splice(running.indexOf(hold), 1)
  const other = running.at(-1)
  if (other !== undefined) actFor(member, other, 'holding')
  if (isDone) member.roundsDone++
  if (isDone && --group.roundsLeft === 0)
    for (const each of group.inboxes.values()) each.put('ended')
  else inbox.put('ended')
}

/** A worker waits for the job whenever it has none, until the workers together have done the rounds of all clients. */
export function* runWorker(
  shared: Shared,
  group: WorkerGroup,
  member: ClientState,
  first: boolean,
): Process {
  const { node } = member
  if (first && member.startMs > 0) yield* sleep(member.startMs)
  if (group.roundsLeft > 0) {
    const client = yield* opened(shared, member)
    const worker: QueueWorker = { ...client, inbox: client.me.machine.mailbox(), running: [] }
    const { inbox, running } = worker
    group.inboxes.set(member.name, inbox)
    yield* spawn('queue', passOnGrants(shared, worker))
    shared.world.shutdownOf(node).listen(() => inbox.put('ended'))
    let asked: string | undefined
    while (group.roundsLeft > 0 || running.length > 0) {
      if (running.length === 0) {
        asked ??= yield* askForLock(member)
        // Its handler for the signal decides whether the queue still gives it the job.
        if (node.isStopping) yield* mark({ kind: 'withdrew' })
        rest(node)
      }
      const next = (yield* receive(inbox)) as WakeReason
      if (next === 'ended') continue
      node.isWorking = true
      const hold = asked ?? (yield* askForLock(member))
      asked = undefined
      running.push(hold)
      yield* spawn('handler', runHandler(shared, group, worker, hold, next))
    }
  }
  yield* leave(node, true)
}
