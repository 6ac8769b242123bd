/** Plays sequences on real etcd servers. */

import type { RealServer } from '../comparison.ts'
import { until } from '../servers.ts'
import type { Json, Stream } from './gateway.ts'
import { Cluster, startAlone } from './processes.ts'
import type { Server } from './processes.ts'
import { IN_FLIGHT } from './steps.ts'
import type { Request, Sequence, Step } from './steps.ts'
import { pathOf, Translation } from './translate.ts'
import type { Answer } from './translate.ts'

/** A step with its result. */
export type RecordedStep = Step & {
  /** Null if there was no answer in time. */
  readonly answer?: Answer
  /** The index of the leader after this step. */
  readonly leader?: number
  /** The time of this step, in a sequence in which time matters. */
  readonly atMs?: number
  /** For a request that was in flight: the revision at which it was applied, if it was. */
  readonly appliedAt?: number
}

export interface Recording {
  readonly servers: 1 | 3
  readonly steps: readonly RecordedStep[]
}

type Watch = Extract<Request, { readonly op: 'watch' }>

const PATIENCE_MS = 5_000
/** How long to wait for the answer of a server without a majority. */
const SHORT_PATIENCE_MS = 100

const pause = async (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

/** In a sequence in which time matters, no request may take longer. */
const SLOW_MS = 250
/** How often a sequence is repeated if the machine was too busy. */
const ATTEMPTS = 5

/** The machine was too busy: servers lost their leader, or were late, without a fault. */
class Disturbed extends Error {}

/** A sequence that is being played. */
class Play {
  readonly steps: RecordedStep[] = []
  private readonly translation: Translation
  private readonly servers: readonly Server[]
  private readonly cluster: Cluster | undefined
  /** The index in the cluster of each of `servers`. */
  private readonly order: readonly number[]
  private readonly down = new Map<number, string>()
  private readonly watches: {
    readonly at: number
    readonly watch: Watch
    readonly stream: Stream
  }[] = []
  private term = 0
  private readonly sinceMs = performance.now()
  private readonly isTimed: boolean
  private readonly isStrict: boolean
  private readonly lastRevisions = new Map<string, number>()
  private flight: { readonly at: number; readonly reply: Promise<Json | undefined> } | undefined

  constructor(
    translation: Translation,
    servers: readonly Server[],
    cluster: Cluster | undefined,
    order: readonly number[],
    isTimed: boolean,
    isStrict: boolean,
  ) {
    this.isTimed = isTimed
    this.isStrict = isStrict
    this.translation = translation
    this.servers = servers
    this.cluster = cluster
    this.order = order
  }

  async step(step: Step): Promise<void> {
    const beganMs = performance.now()
    await this.take(step)
    if (!this.isTimed) return
    const endedMs = performance.now()
    if ('ask' in step && endedMs - beganMs > SLOW_MS) this.disturbed()
    const at = this.steps.length - 1
    const atMs = Math.round(endedMs - this.sinceMs)
    this.steps[at] = { ...(this.steps[at] as RecordedStep), atMs }
  }

  private async take(step: Step): Promise<void> {
    if ('ask' in step) {
      const { ask, at } = step
      if (ask.op === 'watch') {
        const stream = this.server(at).gateway.stream('watch', this.translation.body(ask))
        this.watches.push({ at: this.steps.length, watch: ask, stream })
        this.steps.push(step)
      } else this.steps.push({ ...step, answer: await this.ask(ask, at) })
    } else if ('send' in step) {
      const body = this.translation.body(step.send)
      const reply = this.server(step.at).gateway.post(pathOf(step.send), body, PATIENCE_MS)
      this.flight = { at: this.steps.length, reply }
      this.steps.push(step)
      await pause(step.aheadMs)
    } else if ('fault' in step) {
      await this.fail(step.server, step.fault)
      this.steps.push(step)
    } else if ('mend' in step) {
      await this.mend(step.mend)
      this.steps.push({ ...step, leader: await this.leader(false) })
    } else if ('wait' in step) this.steps.push({ ...step, leader: await this.leader(true) })
    else {
      if ('passMs' in step) await pause(step.passMs)
      else await this.untilGone(step.end)
      this.steps.push(step)
    }
  }

  /** Collects the events of watches, and the result of the request that was in flight. */
  async finish(): Promise<void> {
    if (this.cluster !== undefined) await this.leader(false)
    const { steps, translation, flight, watches } = this
    const sent = flight === undefined ? undefined : steps[flight.at]
    if (flight !== undefined && sent !== undefined && 'send' in sent && sent.send.op === 'txn') {
      const reply = await Promise.race([flight.reply, pause(SHORT_PATIENCE_MS)])
      const answer = reply === undefined ? null : translation.answer(sent.send, reply)
      const watch = {
        op: 'watch',
        key: sent.send.compare[0]?.key ?? '',
        prefix: false,
        fromRevision: 2,
      } as const
      const stream = this.server(0).gateway.stream('watch', translation.body(watch))
      const lines = await this.told(watch, stream)
      const applied = lines
        .flatMap((line) => translation.values(line))
        .find(({ value }) => value === IN_FLIGHT)
      steps[flight.at] = { ...sent, answer, ...(applied && { appliedAt: applied.revision }) }
    }
    for (const { watch } of watches) await this.lastRevision(watch.key)
    for (const { at, watch, stream } of watches) {
      const lines = await this.told(watch, stream)
      steps[at] = { ...(steps[at] as RecordedStep), answer: translation.events(lines) }
    }
  }

  private async untilGone(key: string): Promise<void> {
    const up = this.servers.findIndex((_, at) => !this.down.has(at))
    await until(async () => {
      const answer = await this.ask({ op: 'range', key }, up)
      const { kvs } = (answer ?? {}) as { readonly kvs?: readonly unknown[] }
      if (kvs?.length !== 0) throw new Error(`the lease of ${key} does not end`)
    })
  }

  /** The revision of a last change of a key. When a watch has reported it, it has reported everything. */
  private async lastRevision(key: string): Promise<number> {
    const known = this.lastRevisions.get(key)
    if (known !== undefined) return known
    const ask = { op: 'put', key, value: 'end', lease: 0 } as const
    const answer = await this.ask(ask, 0)
    this.steps.push({ ask, at: 0, answer })
    const { revision } = answer as { readonly revision: number }
    this.lastRevisions.set(key, revision)
    return revision
  }

  private async told({ key, fromRevision }: Watch, stream: Stream): Promise<readonly Json[]> {
    const revision = await this.lastRevision(key)
    if (revision >= fromRevision) {
      const isAll = (lines: readonly Json[]) =>
        this.translation.events(lines).some((event) => event['revision'] === revision)
      await stream.have(isAll, PATIENCE_MS)
    }
    stream.close()
    return stream.lines
  }

  private server(at: number): Server {
    return this.servers[at] as Server
  }

  private async ask(request: Request, at: number): Promise<Answer> {
    const { gateway } = this.server(at)
    const isStale = request.op === 'range' && request.serializable === true
    const isCutOff = this.down.has(at)
    // A server may answer alone with data that are a moment old, so it is brought up to date first.
    if (isStale && !isCutOff && this.cluster !== undefined) await this.server(at).ready()
    const patienceMs = isCutOff && !isStale ? SHORT_PATIENCE_MS : PATIENCE_MS
    for (;;) {
      const reply = await gateway.post(pathOf(request), this.translation.body(request), patienceMs)
      if (reply === undefined) return null
      const answer = this.translation.answer(request, reply)
      // Client libraries repeat a read that was refused for this reason.
      if ((answer as { readonly error?: unknown }).error !== 'etcdserver: leader changed') {
        return answer
      }
    }
  }

  private async fail(at: number, how: string): Promise<void> {
    // It may not know yet that the last change is committed.
    if (how === 'cut off' && this.flight === undefined) await this.server(at).ready()
    this.down.set(at, how)
    if (how === 'killed') await this.server(at).kill()
    else if (how === 'paused') this.server(at).signal('SIGSTOP')
    else this.cluster?.cut(this.order[at] as number)
  }

  private async mend(at: number): Promise<void> {
    const how = this.down.get(at)
    this.down.delete(at)
    if (how === 'killed') this.server(at).restart()
    else if (how === 'paused') this.server(at).signal('SIGCONT')
    else this.cluster?.join(this.order[at] as number)
    await this.server(at).ready()
  }

  private disturbed(): void {
    if (this.isStrict) throw new Disturbed()
  }

  /** Brings back all servers. */
  async restore(): Promise<void> {
    for (const { stream } of this.watches) stream.close()
    for (const at of this.down.keys()) await this.mend(at)
    // A lease that ends later would change the revisions of the next sequence.
    if (!this.isTimed) return
    for (const ID of this.translation.leases) {
      await this.server(0).gateway.post('lease/revoke', { ID }, PATIENCE_MS)
    }
  }

  /** The leader. It may change only after a fault. */
  private async leader(mayChange: boolean): Promise<number> {
    const up = this.order.filter((_, at) => !this.down.has(at))
    const found = await this.cluster?.leader(up)
    if (found === undefined) return 0
    if (!mayChange && found.term !== this.term) this.disturbed()
    this.term = found.term
    return this.order.indexOf(found.index)
  }
}

/** The servers of one lane: a single one and a cluster, started when they are needed. */
class Lane {
  private alone: Promise<Server> | undefined
  private cluster: Promise<Cluster> | undefined

  async play(sequence: Sequence, prefix: string): Promise<Recording> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.attempt(sequence, `${prefix}${attempt}:`, attempt < ATTEMPTS)
      } catch (error) {
        if (attempt === ATTEMPTS) throw error
        if (error instanceof Disturbed) continue
        // No leader was found in time.
        await this.end()
      }
    }
  }

  private async attempt(sequence: Sequence, prefix: string, isStrict: boolean): Promise<Recording> {
    if (sequence.servers === 1) {
      this.alone ??= startAlone()
      return playOn(sequence, prefix, [await this.alone], undefined, [0], isStrict)
    }
    this.cluster ??= Cluster.start()
    const cluster = await this.cluster
    const { index: leader } = await cluster.leader([0, 1, 2])
    const order = [leader, ...[0, 1, 2].filter((each) => each !== leader)]
    const servers = order.map((index) => cluster.servers[index] as Server)
    return playOn(sequence, prefix, servers, cluster, order, isStrict)
  }

  async end(): Promise<void> {
    const { alone, cluster } = this
    this.alone = undefined
    this.cluster = undefined
    // Servers that did not start have ended already.
    const nothing = () => undefined
    await (await alone?.catch(nothing))?.kill()
    await (await cluster?.catch(nothing))?.end()
  }
}

const playOn = async (
  { servers: count, steps }: Sequence,
  prefix: string,
  servers: readonly Server[],
  cluster: Cluster | undefined,
  order: readonly number[],
  isStrict: boolean,
): Promise<Recording> => {
  const translation = new Translation(prefix, await (servers[0] as Server).ready())
  const isTimed = steps.some((step) => 'end' in step)
  const playing = new Play(translation, servers, cluster, order, isTimed, isStrict)
  try {
    for (const step of steps) await playing.step(step)
    await playing.finish()
  } finally {
    await playing.restore()
  }
  return { servers: count, steps: playing.steps }
}

/** Servers are started when they are needed. */
export const start = async (): Promise<RealServer<Sequence, Recording>> => {
  const lanes = new Map<number, Lane>()
  let sequences = 0
  return {
    async play(sequence, { lane: number }) {
      const lane = lanes.get(number) ?? new Lane()
      lanes.set(number, lane)
      return lane.play(sequence, `${++sequences}:`)
    },
    async end() {
      for (const lane of lanes.values()) await lane.end()
    },
  }
}
