/** Plays sequences on real Consul servers. */

import { setTimeout as pause } from 'node:timers/promises'
import type { RealServer } from '../comparison.ts'
import { Agent } from './agent.ts'
import { Api } from './api.ts'
import { Stalls } from './stalls.ts'
import { isFound } from './steps.ts'
import type {
  Answer,
  Found,
  RecordedRequest,
  RecordedStep,
  Recording,
  Request,
  Result,
  Sequence,
  Step,
  Watch,
} from './steps.ts'

/** Time for a blocking read to reach the server. If it is late, its answer is the same. */
const HEAD_START_MS = 20

/** A sequence that is being played. */
class Play {
  readonly steps: RecordedStep[] = []
  readonly sinceMs = performance.now()
  private readonly api: Api
  private readonly hasOwnServer: boolean
  private readonly lastReads = new Map<string, Found>()
  /** When the last session was created, renewed or destroyed. */
  private sessionMs = 0

  constructor(api: Api, hasOwnServer: boolean) {
    this.api = api
    this.hasOwnServer = hasOwnServer
  }

  async take(step: Step): Promise<void> {
    if (step.op === 'wait') await pause(Math.max(0, this.sessionMs + step.untilMs - this.nowMs()))
    else if (step.op === 'watch') await this.watch(step)
    else this.steps.push(await this.ask(step))
  }

  private nowMs(): number {
    return performance.now() - this.sinceMs
  }

  private async timed(send: () => Promise<Answer>): Promise<Result> {
    const sentMs = Math.floor(this.nowMs())
    const answer = await send()
    return { answer, sentMs, repliedMs: Math.ceil(this.nowMs()) }
  }

  private async ask(request: Request): Promise<RecordedRequest> {
    const result = await this.timed(async () => this.api.ask(request))
    if (request.op.startsWith('session')) this.sessionMs = result.sentMs
    if (request.op === 'get' && isFound(result.answer)) {
      this.lastReads.set(request.key, result.answer)
    }
    return { ...request, ...result }
  }

  private async watch({ meanwhile, ...watch }: Watch): Promise<void> {
    const last = this.lastReads.get(watch.key)
    // The writes of other sequences would end a read of a missing key.
    if (last === undefined || (last.pair === undefined && !this.hasOwnServer)) return
    const [result, other] = await Promise.all([
      this.timed(async () => this.api.read(watch, last.index, watch.waitMs)),
      meanwhile && pause(HEAD_START_MS).then(async () => this.ask(meanwhile)),
    ])
    this.steps.push({ ...watch, ...result, ...(other && { meanwhile: other }) })
  }
}

/** A real server, and the measurement of its stalls. */
class Server {
  private readonly agent: Agent
  private readonly stalls: Stalls
  private sequences = 0

  constructor(agent: Agent) {
    this.agent = agent
    this.stalls = new Stalls(agent)
  }

  async play({ hasOwnServer, steps }: Sequence): Promise<Recording> {
    const playing = new Play(new Api(this.agent, String(++this.sequences)), hasOwnServer)
    for (const step of steps) await playing.take(step)
    const stallMs = this.stalls.longestSince(playing.sinceMs)
    return { hasOwnServer, stallMs, steps: playing.steps }
  }

  async end(): Promise<void> {
    this.stalls.end()
    await this.agent.end()
  }
}

const startServer = async (): Promise<Server> => new Server(await Agent.start())

/** Starts one server that all lanes share, and one that plays one sequence at a time. */
export const start = async (): Promise<RealServer<Sequence, Recording>> => {
  const [shared, own] = await Promise.all([startServer(), startServer()])
  let turn: Promise<unknown> = Promise.resolve()
  return {
    async play(sequence) {
      if (!sequence.hasOwnServer) return shared.play(sequence)
      const played = turn.then(async () => own.play(sequence))
      turn = played.catch(() => undefined)
      return played
    },
    async end() {
      await Promise.all([shared.end(), own.end()])
    },
  }
}
