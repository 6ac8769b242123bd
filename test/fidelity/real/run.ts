/** Runs a plan with real processes: servers, clients in Node, and faults from outside. */

import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { RunEnd } from '#checkers'
import type { Fact, FactEvent } from '#sim'
import { LOCK } from '../../../runs/engine/workloads/lock/lock-client.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import type { RunSetup } from '../../../runs/engine/run/setup.ts'
import { endProgram } from '../conformance/servers.ts'
import { temporaryFolder } from '../conformance/servers.ts'
import type { RealBackend, StartedServer } from './backends.ts'
import { beginFault } from './faults.ts'
import type { Fault, Scene } from './faults.ts'
import type { Answer, Job, Numbered } from './job.ts'
import { Link } from './link.ts'
import type { Conversation } from './link.ts'

/** The result of a run. */
export interface Played {
  readonly facts: readonly FactEvent[]
  readonly end: RunEnd
  readonly conversations: readonly Conversation[]
}

const CLIENT = fileURLToPath(new URL('client.js', import.meta.url))
const STORE = 'store'
/** The node that reports the start of faults. */
const NETWORK = 'network'

/** Time limit of a run. */
const PATIENCE_MS = 40_000

/** How long to wait for requests that are still on their way after all clients have finished. */
const QUIET_MS = 2_000
const TICK_MS = 50

/** One run. All processes are started before it begins, so that a busy machine does not delay a client in the middle. */
export class RealRun implements Scene {
  private readonly plan: Plan
  private readonly backend: RealBackend
  private readonly facts: FactEvent[] = []
  private readonly processes = new Map<string, Promise<StartedServer>>()
  readonly clients = new Map<string, ChildProcess>()
  /** By server and the first client of a process. */
  private readonly links = new Map<string, Link>()
  private readonly disks = new Map<string, string>()
  private readonly holds = new Map<string, string>()
  private readonly aimed: { readonly node: string; readonly event: string; run: () => void }[] = []
  private readonly timers = new Set<NodeJS.Timeout>()
  private readonly starts: (() => void)[] = []
  /** The last grant of a single server. */
  private grant: { key: string | undefined; client: string; hold: string } | undefined
  private living: number
  private counter = 0
  private startedMs = 0
  private faultsOverMs = 0
  private grantDelayMs = 0
  private finish: () => void = () => undefined

  private constructor(plan: Plan, backend: RealBackend) {
    this.backend = backend
    this.plan = plan
    this.living = plan.clients
  }

  /** Starts servers and clients, and waits until each client has loaded the module of the plan. */
  static async prepare(plan: Plan, { nodes }: RunSetup, backend: RealBackend): Promise<RealRun> {
    const run = new RealRun(plan, backend)
    const names = nodes.servers.flatMap((group) => group.nodes)
    for (const name of names) await run.startedServer(name)
    const { startMs, clientsPerProcess } = plan.workload
    const clients = nodes.clients.map((name, index) => ({
      name,
      startMs: startMs[index] ?? startMs.at(-1) ?? 0,
    }))
    const jobs = clients.flatMap((_, index) =>
      index % clientsPerProcess === 0 ? [clients.slice(index, index + clientsPerProcess)] : [],
    )
    await Promise.all(jobs.map((ofProcess) => run.startProcess(ofProcess)))
    return run
  }

  /**
   * Lets the clients begin, and waits until all have finished their rounds or crashed.
   *
   * @param grantDelayMs how long a client waits after its acquire, before its grant is stated and faults begin there
   */
  async play(grantDelayMs = 0): Promise<Played> {
    this.grantDelayMs = grantDelayMs
    this.startedMs = Date.now()
    const finished = new Promise<void>((resolve) => (this.finish = resolve))
    this.plan.faults.forEach((fault, index) => this.arm(fault, index))
    for (const start of this.starts) start()
    this.after(Math.min(this.plan.horizonMs, PATIENCE_MS), this.finish)
    await finished
    const links = [...this.links.values()]
    for (let wait = 0; wait < QUIET_MS && links.some((link) => !link.isQuiet); wait += TICK_MS) {
      await new Promise((resolve) => this.after(TICK_MS, () => resolve(undefined)))
    }
    const end: RunEnd = {
      atMs: this.nowMs(),
      why: this.living === 0 ? 'finished' : 'horizon',
      faultsOverAtMs: this.faultsOverMs,
    }
    return { facts: this.facts, end, conversations: links.flatMap((link) => link.conversations) }
  }

  async end(): Promise<void> {
    for (const timer of this.timers) clearTimeout(timer)
    for (const link of this.links.values()) link.end()
    await Promise.all([...new Set(this.clients.values())].map((client) => endProgram(client)))
    await Promise.all([...this.processes.values()].map(async (server) => (await server).end()))
  }

  get servers(): readonly string[] {
    return [...this.processes.keys()]
  }

  linkBetween(client: string, server: string): Link | undefined {
    const child = this.clients.get(client)
    const [first] = [...this.clients].find(([, other]) => other === child) ?? []
    return this.links.get(`${first} ${server}`)
  }

  stopServer(name: string): void {
    for (const link of this.linksTo(name)) link.refuse()
    void this.server(name).then((server) => server.end())
  }

  private linksTo(server: string): readonly Link[] {
    return [...this.links].flatMap(([name, link]) => (name.endsWith(` ${server}`) ? link : []))
  }

  private startedServer(name: string): Promise<StartedServer> {
    const isDurable = this.plan.services['redis']?.['persistence'] === 'always'
    if (isDurable && !this.disks.has(name)) this.disks.set(name, temporaryFolder())
    const server = this.backend.start(resolve(this.plan.algorithm), this.disks.get(name))
    this.processes.set(name, server)
    return server
  }

  /** The links listen at once, so that connections are refused as long as the plan says, however slowly the server starts. */
  startServer(name: string): void {
    void this.startedServer(name).then(() => this.state(name, { kind: 'restarted' }))
    for (const link of this.linksTo(name)) void link.listen()
  }

  readonly state = (node: string, fact: Fact): void => {
    this.facts.push({ atMs: this.nowMs(), node, ...fact } as FactEvent)
    const reached = this.aimed.filter((aim) => aim.node === node && aim.event === fact.kind)
    for (const { run } of reached) run()
  }

  private nowMs(): number {
    return Date.now() - this.startedMs
  }

  private after(ms: number, run: () => void): void {
    const timer = setTimeout(() => {
      this.timers.delete(timer)
      run()
    }, ms)
    this.timers.add(timer)
  }

  private server(name: string): Promise<StartedServer> {
    const server = this.processes.get(name)
    if (server === undefined) throw new Error(`there is no server ${name}`)
    return server
  }

  private async startProcess(clients: Job['clients']): Promise<void> {
    const name = clients[0]?.name ?? ''
    const hosts: Record<string, number> = {}
    for (const host of this.servers) {
      const target = async (): Promise<number> => (await this.server(host)).port
      const link = new Link(target, this.backend.framing, (words, reply) =>
        this.answered(name, words, reply),
      )
      this.links.set(`${name} ${host}`, link)
      hosts[host] = await link.listen()
    }
    const { algorithm, workload, rounds, clocks } = this.plan
    const file = resolve(algorithm)
    const { offsetMs = 0, driftPpm = 0 } = clocks[name] ?? {}
    if (driftPpm !== 0) throw new Error('the clocks of real processes cannot drift')
    const job: Job = { clients, file, lock: LOCK, hosts, offsetMs, rounds, workload }
    const child = fork(CLIENT, [JSON.stringify(job)], {
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    })
    for (const client of clients) this.clients.set(client.name, child)
    let said = ''
    let ready = 0
    child.stderr?.on('data', (text: Buffer) => (said += text.toString()))
    await new Promise<void>((begun, failed) => {
      child.once('exit', () => {
        failed(new Error(`${name} ended before it began: ${said}`))
        for (const client of clients) this.leave(client.name, said)
      })
      child.on('message', (saying: Numbered) => {
        const answer = (): void => {
          const reply: Answer = { number: saying.number, value: this.hear(saying.client, saying) }
          if (child.connected) child.send(reply)
        }
        const isGrant = 'fact' in saying && saying.fact.kind === 'granted'
        if (isGrant && this.grantDelayMs > 0) return this.after(this.grantDelayMs, answer)
        if (!('ready' in saying)) return answer()
        this.starts.push(answer)
        return ++ready === clients.length ? begun() : undefined
      })
    })
  }

  /** A client's process has ended. */
  private leave(name: string, said: string): void {
    const why = /^(?:\w*Error\b.*|.*Error: .*)$/m.exec(said)?.[0] ?? 'it was killed'
    const hasFinished = this.facts.some(({ kind, node }) => kind === 'finished' && node === name)
    if (hasFinished) return
    this.state(name, { kind: 'crashed', silent: false, why })
    this.isDone()
  }

  private isDone(): void {
    if (--this.living === 0) this.finish()
  }

  private hear(client: string, saying: Numbered): number {
    if ('fact' in saying) this.hearFact(client, saying.fact)
    if ('read' in saying) {
      this.state(STORE, { kind: 'store-read', client, hold: saying.read, value: this.counter })
    }
    if ('write' in saying) {
      const { value, write: hold } = saying
      this.state(STORE, { kind: 'store-written', client, hold, value, before: this.counter })
      this.counter = value
    }
    return this.counter
  }

  private hearFact(client: string, fact: Fact): void {
    if (fact.kind === 'acquiring') this.holds.set(client, fact.hold)
    this.state(client, fact)
    if (fact.kind === 'finished') this.isDone()
  }

  /** With a single server and one client per process, its replies to `SET NX` and `DEL` show which client has the lock. */
  private answered(client: string, words: readonly string[], reply: unknown): void {
    const hold = this.holds.get(client)
    const [server = '', ...others] = this.servers
    if (others.length > 0 || this.plan.workload.clientsPerProcess > 1 || hold === undefined) return
    const [command = '', key] = words
    if (/^set$/i.test(command) && words.some((word) => /^nx$/i.test(word)) && reply === 'OK') {
      this.grant = { key, client, hold }
      this.state(server, { kind: 'service-granted', client, hold })
    } else if (/^del$/i.test(command) && reply === 1 && this.grant !== undefined) {
      const { key: grantedKey, ...owner } = this.grant
      if (key !== grantedKey) return
      const isReleasing = this.facts.some((fact) => fact.kind === 'releasing' && fact.hold === hold)
      const by = { client, hold, activity: isReleasing ? 'releasing' : 'acquiring' } as const
      this.state(server, { kind: 'service-revoked', ...owner, cause: 'request', by })
    }
  }

  /** Waits for the moment of a fault and begins it. */
  private arm(fault: Fault, index: number): void {
    const begin = (): void => {
      const about = { fault: index, what: fault.kind, text: fault.kind }
      this.state(NETWORK, { kind: 'fault-began', ...about })
      const over = beginFault(this, fault)
      this.faultsOverMs = this.nowMs()
      const forMs = 'forMs' in fault ? fault.forMs : undefined
      if (forMs === undefined || over === undefined) return
      this.faultsOverMs += forMs
      this.after(forMs, () => {
        over()
        this.state(NETWORK, { kind: 'fault-ended', ...about })
      })
    }
    const { at } = fault
    if (typeof at === 'number') {
      if (at === 0) begin()
      else this.after(at, begin)
      return
    }
    if ('step' in at) throw new Error('real processes have no steps that could be counted')
    const { node, event, nth = 1, afterMs = 0 } = at
    let seen = 0
    const run = (): void => {
      if (++seen !== nth) return
      if (afterMs === 0) begin()
      else this.after(afterMs, begin)
    }
    this.aimed.push({ node, event, run })
  }
}
