/** `http` and `https`: requests to simulated services. */

import { eachOwn, host } from './environment.ts'
import { functionIn } from './endpoint.ts'
import { HttpAgent, HttpsAgent } from './http-agent.ts'
import type { Agent } from './http-agent.ts'
import { OutgoingMessage } from './http-message.ts'
import { ClientRequest } from './http-request.ts'
import type { RequestOptions } from './http-request.ts'
import { IncomingMessage } from './http-response.ts'
import { partialModule } from './partial-modules.ts'
import { httpServers, httpsServers } from './server.ts'

const { urlToHttpOptions } = host.builtin('url')

type Given = readonly [first: string | URL | RequestOptions, ...rest: readonly unknown[]]

const optionsOf = ([first, second]: Given): RequestOptions => {
  const more = (typeof second === 'object' ? second : {}) as RequestOptions
  if (typeof first !== 'string' && !(first instanceof URL)) return first
  return { ...(urlToHttpOptions(new URL(first)) as RequestOptions), ...more }
}

const client = (name: string, Own: typeof Agent, more: object): object => {
  /** Each process has its own global agent, because it holds connections. */
  const own = eachOwn(() => ({
    agent: new Own({ keepAlive: true, scheduling: 'lifo', timeout: 5_000 }),
  }))
  const request = (...given: Given): ClientRequest =>
    new ClientRequest(own().agent, optionsOf(given), functionIn(given))
  const made = partialModule(name, {
    available: ['validateHeaderName', 'validateHeaderValue'],
    own: {
      Agent: Own,
      globalAgent: undefined,
      request,
      get: (...given: Given): ClientRequest => request(...given).end(),
      ...more,
    },
    refusal: {
      because: 'waits for requests, but simulated processes cannot reach each other',
      instead: '`export const services` in the module, which answers requests',
    },
  })
  return Object.defineProperty(made, 'globalAgent', {
    get: () => own().agent,
    set: (agent: Agent) => {
      own().agent = agent
    },
  })
}

export const http = client('http', HttpAgent, {
  ...httpServers,
  ClientRequest,
  IncomingMessage,
  OutgoingMessage,
})

export const https = client('https', HttpsAgent, httpsServers)
