/** What clients do after SIGTERM: they complete what they have begun, and begin nothing new. */

import { mark, receive } from '#sim'
import type { Machine, Node, Origin, Process } from '#sim'

/** The client waits between two attempts, or is done. Its process may then end after a signal. */
export const rest = (node: Node): void => {
  node.isWorking = false
  node.process.shutdown?.exitIfIdle()
}

/** The end of a client's loop: it has done its rounds, or leaves the others to the next process. */
export function* leave(node: Node, isFinished: boolean): Process {
  yield* mark({ kind: isFinished ? 'finished' : 'withdrew' })
  rest(node)
}

/** Waits for the signal. The process then acts for the current hold, even if it was started before that. */
function* untilStopping(machine: Machine, originNow: () => Origin): Process {
  const signals = machine.mailbox<'SIGTERM'>()
  machine.onStop(() => signals.put('SIGTERM'))
  yield* receive(signals)
  yield* mark({ kind: 'note', text: 'handles SIGTERM' }, originNow())
}

/**
 * The part of `me` that tells of the signal. An object literal with an accessor would keep finished runs in memory until the next full
 * garbage collection, and so would a function literal that is assigned to a field.
 */
class OnMachine {
  readonly machine: Machine
  readonly origin: () => Origin
  readonly untilStopping: () => Process

  constructor(machine: Machine, origin: () => Origin, until: () => Process) {
    this.machine = machine
    this.origin = origin
    this.untilStopping = until
  }

  get stopping(): boolean {
    return this.machine.isStopping
  }
}

/** That part for a client or a job. */
export const onMachine = (machine: Machine, origin: () => Origin): OnMachine =>
  new OnMachine(machine, origin, () => untilStopping(machine, origin))
