/** Sends the requests of one sequence to a real server, and translates its answers. */

import type { Agent, Response } from './agent.ts'
import { errorOf, Sessions } from './names.ts'
import type { Answer, Found, Request, Watch } from './steps.ts'

const OK = 200
const NOT_FOUND = 404

interface Entry {
  /** In base64; null if it is empty. */
  readonly Value: string | null
  readonly Session?: string
  readonly LockIndex: number
  readonly ModifyIndex: number
}

const outcomeOf = ({ status, body }: Response): Answer =>
  status === OK ? (JSON.parse(body) as boolean) : errorOf(body)

export class Api {
  private readonly agent: Agent
  private readonly prefix: string
  private readonly sessions = new Sessions()

  /** `prefix` separates the keys of this sequence from those of others. */
  constructor(agent: Agent, prefix: string) {
    this.agent = agent
    this.prefix = prefix
  }

  async ask(request: Request): Promise<Answer> {
    const { agent, sessions } = this
    switch (request.op) {
      case 'session-create': {
        const { ttlMs, lockDelayMs, behaviour: Behavior } = request
        const settings = { TTL: `${ttlMs}ms`, LockDelay: `${lockDelayMs}ms`, Behavior }
        const { status, body } = await agent.call('PUT', 'session/create', JSON.stringify(settings))
        if (status !== OK) return errorOf(body)
        return sessions.add((JSON.parse(body) as { readonly ID: string }).ID)
      }
      case 'session-renew': {
        const path = `session/renew/${sessions.idOf(request.session)}`
        const { status, body } = await agent.call('PUT', path)
        return status === OK || status === NOT_FOUND ? status === OK : errorOf(body)
      }
      case 'session-destroy':
        return outcomeOf(
          await agent.call('PUT', `session/destroy/${sessions.idOf(request.session)}`),
        )
      case 'acquire':
      case 'release': {
        const path = `${this.pathOf(request)}?${request.op}=${sessions.idOf(request.session)}`
        return outcomeOf(await agent.call('PUT', path, request.value))
      }
      case 'put':
        return outcomeOf(await agent.call('PUT', this.pathOf(request), request.value))
      case 'delete':
        return outcomeOf(await agent.call('DELETE', this.pathOf(request)))
      case 'get':
        return this.read(request, 0, 0)
    }
  }

  /** Blocks if `index` is above 0. */
  async read(what: Pick<Watch, 'key' | 'mode'>, index: number, waitMs: number): Promise<Answer> {
    const query = [
      ...(what.mode === 'default' ? [] : [what.mode]),
      ...(index === 0 ? [] : [`index=${index}`, `wait=${waitMs}ms`]),
    ]
    const response = await this.agent.call('GET', `${this.pathOf(what)}?${query.join('&')}`)
    if (response.status === NOT_FOUND) return { index: response.index }
    return response.status === OK ? this.found(response) : errorOf(response.body)
  }

  private found({ index, body }: Response): Found {
    const [{ Value, Session = '', LockIndex, ModifyIndex }] = JSON.parse(body) as readonly [Entry]
    const value = Buffer.from(Value ?? '', 'base64').toString()
    const session = this.sessions.numberOf(Session)
    return { index, pair: { value, session, lockIndex: LockIndex, modifyIndex: ModifyIndex } }
  }

  private pathOf({ key }: { readonly key: string }): string {
    return `kv/${this.prefix}/${key}`
  }
}
