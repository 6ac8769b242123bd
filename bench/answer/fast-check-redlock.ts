/** Redlock as a test in fast-check, without locksim: from the seed in its argument, it finds and shrinks a run with two clients at once. */

import fc from 'fast-check'

const SERVERS = 3
const QUORUM = 2
/** In ticks of the clock. */
const TTL = 3
/** Enough for code that was woken to reach its next step. */
const MICROTASKS = 6

interface Server {
  owner: Client | undefined
  lease: number
}

class Client {
  state: 'idle' | 'waiting' | 'working' = 'idle'
  validity = 0
  granted = 0
  refused = 0
  wake = (): void => undefined
}

class Redlock {
  private readonly servers = Array.from({ length: SERVERS }, (): Server => ({
    owner: undefined,
    lease: 0,
  }))
  private readonly clients = [new Client(), new Client()]
  private readonly pending: (() => void)[] = []
  private isExclusive = true

  /** Whether the clients stay apart. Each number picks one of the pending steps. */
  async run(schedule: readonly number[], paused: number): Promise<boolean> {
    const { clients, pending } = this
    for (const [index, client] of clients.entries()) void this.work(client, index === paused)
    void this.tick()
    for (let turn = 0; pending.length > 0; turn++) {
      pending.splice((schedule[turn] ?? 0) % pending.length, 1)[0]?.()
      for (let task = 0; task < MICROTASKS; task++) await Promise.resolve()
    }
    return this.isExclusive
  }

  private step(): Promise<void> {
    return new Promise((resolve) => void this.pending.push(resolve))
  }

  private async lock(client: Client, server: Server): Promise<void> {
    await this.step()
    const isFree = server.owner === undefined
    if (isFree) {
      server.owner = client
      server.lease = TTL
    }
    await this.step()
    if (client.state !== 'waiting') return
    if (isFree) client.granted++
    else client.refused++
    if (client.granted >= QUORUM || client.refused > SERVERS - QUORUM) client.wake()
  }

  private async unlock(client: Client, server: Server): Promise<void> {
    await this.step()
    if (server.owner !== client) return
    server.owner = undefined
    server.lease = 0
  }

  private async work(client: Client, isPaused: boolean): Promise<void> {
    await this.step()
    client.state = 'waiting'
    client.validity = TTL
    await new Promise<void>((resolve) => {
      client.wake = resolve
      for (const server of this.servers) void this.lock(client, server)
    })
    await this.step()
    if (client.granted >= QUORUM && client.validity > 0) {
      client.state = 'working'
      if (isPaused) await this.step()
      if (this.clients.every(({ state }) => state === 'working')) this.isExclusive = false
    }
    client.state = 'idle'
    client.validity = 0
    for (const server of this.servers) void this.unlock(client, server)
  }

  private async tick(): Promise<void> {
    for (let ticks = 0; ticks < 2 * TTL; ticks++) {
      await this.step()
      for (const client of this.clients)
        if (client.validity > 0 && --client.validity === 0) client.wake()
      for (const server of this.servers)
        if (server.lease > 0 && --server.lease === 0) server.owner = undefined
    }
  }
}

// A schedule is a list of numbers, because fast-check does not shrink those of its own scheduler.
const { failed, numRuns, numShrinks } = await fc.check(
  fc.asyncProperty(
    fc.array(fc.nat({ max: 63 }), { maxLength: 60, size: 'max' }),
    fc.nat({ max: 2 }),
    (schedule, paused) => new Redlock().run(schedule, paused),
  ),
  { numRuns: 1_000_000, seed: Number(process.argv[2]) },
)
console.log(`${failed ? 'failed' : 'held'} after ${numRuns} runs and ${numShrinks} shrinks`)
