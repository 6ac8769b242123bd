/** One step of a peer: a handler, and those of the messages that it sends to itself. Runs and the exhaustive search share it. */

import type { Peer, PeerMachine, PeerSetup } from '#algorithms'
import { quantise, SimulationError, wordsOf } from '#sim'
import type { Parameters } from '../../plan/fencing.ts'
import { describeValue } from '../../plan/issues.ts'
import { copyOfData } from './plain-data.ts'

export type PeerInput =
  | { readonly handler: 'start' | 'request' | 'release' }
  | { readonly handler: 'receive' | 'timer'; readonly from: number; readonly body: unknown }

/** What a step has done. */
export interface PeerEffects {
  readonly state: object
  readonly sent: readonly { readonly to: number; readonly body: unknown }[]
  readonly timers: readonly { readonly ms: number; readonly body: unknown }[]
  /** How often it has called `enter`. */
  readonly entries: number
  /** Set if a handler has thrown. The step then has no other effect. */
  readonly thrown?: { readonly error: unknown }
}

/** More messages to itself in one step mean that a node would never stop. */
const OWN_MESSAGES_MAX = 1_000

const hasSameFields = (one: object, other: object): boolean =>
  Object.keys(one).join() === Object.keys(other).join()

/** The traps for the host's clock and randomness advise the effects of other models, which a handler does not have. */
const withAdviceForPeers = (error: SimulationError): SimulationError => {
  const advice = '; a handler may use only its arguments, and `peer.after` for time'
  error.message = error.message.replace(/; use (?=.*`(?:me\.|yield\*)).*$/s, advice)
  return error
}

/** The handlers of one node. */
export class PeerStepper {
  private readonly machine: PeerMachine
  private readonly setup: PeerSetup

  constructor(machine: PeerMachine, id: number, n: number, parameters: Parameters) {
    this.machine = machine
    const others = Array.from({ length: n - 1 }, (_, at) => (at < id ? at : at + 1))
    this.setup = { id, n, others: Object.freeze(others), parameters: parameters as never }
  }

  /** @throws SimulationError if `init` throws, or does not return an object of plain data */
  init(): object {
    let state: unknown
    try {
      state = this.machine.init(this.setup)
    } catch (error) {
      if (error instanceof SimulationError) throw error
      const what = `its init() threw ${wordsOf(error)} for ${this.setup.n} nodes`
      throw new SimulationError(`${what}; \`sizes\` lists the numbers that it supports`, {}, error)
    }
    if (typeof state === 'object' && state !== null) return copyOfData(state, 'state')
    throw new SimulationError(
      `its init() returned ${describeValue(state)}; return an object, as in init: () => ({ clock: 0 })`,
    )
  }

  /**
   * Changes `state`, and returns a copy of it, which shares nothing with the code of the model.
   *
   * @param acting is called inside each call of `enter`, and of `send` to another node
   * @throws SimulationError for a mistake that does not depend on the order of messages
   */
  step(state: object, input: PeerInput, acting?: (call: 'enter' | 'send') => void): PeerEffects {
    const { machine, setup } = this
    const { id, n, others, parameters } = setup
    const own: unknown[] = []
    const sent: PeerEffects['sent'][number][] = []
    const timers: PeerEffects['timers'][number][] = []
    let entries = 0
    const peer: Peer = {
      id,
      n,
      others,
      parameters,
      send(to, message) {
        if (!Number.isInteger(to) || to < 0 || to >= n)
          throw new RangeError(`send() got ${String(to)}, but the nodes are 0 to ${n - 1}`)
        const body = copyOfData(message, 'message')
        if (to === id) return void own.push(body)
        sent.push({ to, body })
        acting?.('send')
      },
      after(ms, message) {
        if (!Number.isFinite(ms) || ms < 0)
          throw new RangeError(`after() got ${String(ms)}, but needs a number of ms, 0 or more`)
        timers.push({ ms: quantise(ms), body: copyOfData(message, 'message') })
      },
      enter() {
        entries++
        acting?.('enter')
      },
    }
    try {
      const returned: unknown =
        'body' in input
          ? machine.receive(state, peer, input.from, copyOfData(input.body, 'message'))
          : machine[input.handler]?.(state, peer)
      this.refuseNewState(state, returned)
      for (let handled = 0; handled < own.length; handled++) {
        if (handled === OWN_MESSAGES_MAX)
          throw new RangeError('the node keeps sending messages to itself')
        machine.receive(state, peer, id, own[handled])
      }
    } catch (error) {
      if (error instanceof SimulationError) throw withAdviceForPeers(error)
      return {
        state: copyOfData(state, 'state'),
        sent: [],
        timers: [],
        entries: 0,
        thrown: { error },
      }
    }
    return { state: copyOfData(state, 'state'), sent, timers, entries }
  }

  /** A reducer would otherwise be accused of a deadlock. */
  private refuseNewState(state: object, returned: unknown): void {
    if (typeof returned !== 'object' || returned === null || returned === state) return
    if (Array.isArray(returned) || !hasSameFields(state, returned)) return
    throw new SimulationError(
      'a handler returned a new state, which has no effect; change the fields of its first argument instead',
    )
  }
}
