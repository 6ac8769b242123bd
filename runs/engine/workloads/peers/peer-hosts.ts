/** Runs the state machine of each peer on the node of its client, from time 0 to the end of the run. */

import { PEER_HOSTS } from '#algorithms'
import type { PeerHost, PeerLock } from '#algorithms'
import { Channel, Mailbox, SimulationError, sleep, wordsOf } from '#sim'
import type { Fact, Node, Process } from '#sim'
import { given } from '../../plan/defaults.ts'
import { currentHost } from '../../plan/host.ts'
import { moduleOf } from '../../plan/loaded.ts'
import { askInvariant } from '../lock/server-invariant.ts'
import type { RunContext } from '../run-context.ts'
import { PeerStepper } from './peer-step.ts'
import type { PeerEffects, PeerInput } from './peer-step.ts'
import { changedFields, copyOfData } from './plain-data.ts'

/** One node, across restarts of its process. */
interface Member {
  readonly id: number
  readonly node: Node
  readonly stepper: PeerStepper
  /** To each other node, once it has sent a message there. */
  readonly channels: Channel<unknown>[]
  state: object
  hasStarted: boolean
  phase: 'idle' | 'waiting' | 'inside'
  entries: Mailbox<true>
}

type InvariantFailure = Omit<Extract<Fact, { kind: 'invariant-failed' }>, 'kind'>

/** After the last client, a run ends when no node has taken a step for so long. A token may circle for ever, so each gets only a few more. */
const QUIET_MS = 125
const LAST_STEPS = 4

/** Each use of a field then takes a stack trace. */
const WATCHED_STEPS_MAX = 1_000

/** The peers of one run. */
export class PeerHosts {
  private readonly lock: PeerLock
  private readonly context: RunContext
  private members: readonly Member[] | undefined
  private hasFailed = false
  private steps = 0
  /** Set when the last client is done. */
  private ending: { readonly atStep: number; readonly end: () => void } | undefined

  constructor(lock: PeerLock, context: RunContext) {
    this.lock = lock
    this.context = context
  }

  /** Starts the machine of a node. After a crash it begins again with `init` and `start`, because it has no disk. */
  start(node: Node): void {
    // The code of the model runs only inside the run, where its errors get their place.
    this.members ??= this.context.clients.map((one, id) => this.newMember(one, id))
    const member = this.members[this.context.clients.indexOf(node)] as Member
    if (member.hasStarted) Object.assign(member, this.newMember(node, member.id))
    const { memory } = node.process
    const hosts = (memory.get(PEER_HOSTS) ?? new Map()) as Map<string, PeerHost>
    const handle = (handler: 'request' | 'release'): void => {
      member.phase = handler === 'request' ? 'waiting' : 'idle'
      this.step(member, { handler })
    }
    memory.set(PEER_HOSTS, hosts.set(node.name, { entries: member.entries, handle }))
    member.hasStarted = true
    this.step(member, { handler: 'start' })
  }

  /** Calls `end` when the nodes have become quiet. Their last messages can still break an invariant. */
  drain(end: () => void): void {
    const { world, clients } = this.context
    const { kernel } = world
    this.ending = { atStep: this.steps + LAST_STEPS * clients.length, end }
    let before = -1
    const fire = (): void => {
      if (this.steps === before) return end()
      before = this.steps
      kernel.at(kernel.nowMs + QUIET_MS, { fire }, 0, undefined)
    }
    fire()
  }

  private newMember(node: Node, id: number): Member {
    const { world, clients, resolved } = this.context
    const stepper = new PeerStepper(this.lock.peers, id, clients.length, resolved.parameters)
    const [state, entries] = [stepper.init(), new Mailbox<true>(world.kernel)]
    return { id, node, stepper, channels: [], state, hasStarted: false, phase: 'idle', entries }
  }

  private channel(sender: Member, to: number): Channel<unknown> {
    const receiver = this.members?.[to] as Member
    const deliver = (body: unknown, message: number): void =>
      this.step(receiver, { handler: 'receive', from: sender.id, body }, message)
    const { world } = this.context
    return (sender.channels[to] ??= new Channel(world, sender.node, receiver.node, deliver))
  }

  private *timer(member: Member, ms: number, body: unknown): Process {
    yield* sleep(ms)
    this.step(member, { handler: 'timer', from: member.id, body })
  }

  private step(member: Member, input: PeerInput, message?: number): void {
    const { world } = this.context
    const { node } = member
    if (++this.steps === this.ending?.atStep) this.ending.end()
    const effects = this.runHandler(member, input, message)
    member.state = effects.state
    if (effects.thrown !== undefined) {
      this.fail(node, { handler: 'threw', why: wordsOf(effects.thrown.error) })
      // The handler was left halfway, so nothing that follows would mean anything.
      return world.kernel.halt()
    }
    for (const { to, body } of effects.sent) this.channel(member, to).send(body, ++world.messages)
    const origin = { client: node.name, hold: node.name, activity: 'opening' } as const
    for (const { ms, body } of effects.timers)
      if (node.up) world.start(node, 'timer', this.timer(member, ms, body), origin)
    for (let entry = 0; entry < effects.entries; entry++) this.enter(member)
    this.checkInvariant(node)
  }

  /** Runs the handler, and adds its step to a full trace. */
  private runHandler(member: Member, input: PeerInput, message?: number): PeerEffects {
    const { world, clients } = this.context
    const { node, stepper, state } = member
    try {
      if (!world.kernel.recording) return stepper.step(state, input)
      const lines: Record<'enter' | 'send', (string | undefined)[]> = { enter: [], send: [] }
      const effects = stepper.step(this.watched(copyOfData(state, 'state')), input, (call) =>
        lines[call].push(world.config.lineNow?.()),
      )
      const nameOf = (id: number): string => (clients[id] as Node).name
      world.traffic(node, {
        kind: 'peer-stepped',
        handler: input.handler,
        ...('body' in input && given({ message, from: nameOf(input.from), body: input.body })),
        changes: changedFields(input.handler === 'start' ? {} : state, effects.state),
        sent: effects.sent.map(({ to, body }, index) => ({
          message: world.messages + index + 1,
          to: nameOf(to),
          body,
          ...given({ source: lines.send[index] }),
        })),
        ...(effects.timers.length > 0 && { timers: [...effects.timers] }),
        ...(effects.entries > 0 && { enters: true }),
        ...given({
          source: effects.thrown ? this.lineOf(effects.thrown.error) : lines.enter.at(-1),
        }),
      })
      return effects
    } catch (error) {
      throw error instanceof SimulationError
        ? error.at({ node: node.name, atMs: world.kernel.nowMs })
        : error
    }
  }

  /** For the source pane: the lines that use a field of the state show which way a handler has taken. */
  private watched(state: object): object {
    const { lineNow, observer } = this.context.world.config
    if (observer.ranAt === undefined || this.steps > WATCHED_STEPS_MAX) return state
    const use = (): void => {
      const line = lineNow?.()
      if (line !== undefined) observer.ranAt?.(line)
    }
    // Not a proxy, which `structuredClone` would refuse.
    for (const [field, first] of Object.entries(state)) {
      let value: unknown = first
      Object.defineProperty(state, field, {
        get() {
          use()
          return value
        },
        set(next: unknown) {
          use()
          value = next
        },
      })
    }
    return state
  }

  private lineOf(error: unknown): string | undefined {
    const module = moduleOf(this.lock)
    const stack = error instanceof Error ? error.stack : undefined
    return module && stack && currentHost().lineInStack(module, stack)
  }

  private enter(member: Member): void {
    if (member.phase !== 'waiting') {
      const where = member.phase === 'inside' ? 'is inside already' : 'has not asked for the lock'
      return this.fail(member.node, { handler: 'entered', why: `it enters, but ${where}` })
    }
    member.phase = 'inside'
    member.entries.put(true)
  }

  private checkInvariant(node: Node): void {
    const { members = [], lock, context } = this
    if (this.hasFailed || lock.peers.invariant === undefined) return
    if (members.some((one) => !one.hasStarted && one.node.up)) return
    const states = copyOfData(
      members.map(({ state }) => state),
      'states',
    )
    const place = { node: node.name, atMs: context.world.kernel.nowMs }
    const result = askInvariant(() => lock.peers.invariant?.(states), place)
    if (result !== true) this.fail(node, given({ why: result || undefined }))
  }

  /** States the first failure. A handler that throws ends the run, so that is always stated. */
  private fail(node: Node, failure: InvariantFailure): void {
    if (this.hasFailed && failure.handler !== 'threw') return
    this.hasFailed = true
    this.context.world.state(node, { kind: 'invariant-failed', ...failure })
  }
}
