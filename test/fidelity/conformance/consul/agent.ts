/** A real Consul server that is its own agent, and its HTTP API. */

import type { ChildProcess } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { Agent as Connections, request } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { endProgram, freePort, startProgram, temporaryFolder, until } from '../servers.ts'

const LOOPBACK = '127.0.0.1'
const OFF = -1
/** Longer than any blocking read of a sequence. */
const PATIENCE_MS = 90_000

export interface Response {
  readonly status: number
  /** The header `X-Consul-Index`. */
  readonly index: number
  readonly body: string
}

/** It listens on loopback only, and contacts nothing. */
const configuration = async (folder: string, http: number): Promise<object> => ({
  server: true,
  bootstrap: true,
  node_name: 'consul',
  data_dir: join(folder, 'data'),
  bind_addr: LOOPBACK,
  client_addr: LOOPBACK,
  advertise_addr: LOOPBACK,
  advertise_addr_wan: LOOPBACK,
  ports: {
    http,
    server: await freePort(),
    serf_lan: await freePort(),
    serf_wan: OFF,
    dns: OFF,
    https: OFF,
    grpc: OFF,
  },
  disable_update_check: true,
  disable_anonymous_signature: true,
  disable_coordinates: true,
  // It elects itself sooner.
  performance: { raft_multiplier: 1 },
  limits: { http_max_conns_per_client: 1_000 },
  log_level: 'err',
})

export class Agent {
  private readonly port: number
  private readonly child: ChildProcess
  private readonly connections = new Connections({ keepAlive: true })

  private constructor(port: number, child: ChildProcess) {
    this.port = port
    this.child = child
  }

  static async start(): Promise<Agent> {
    const folder = temporaryFolder(true)
    const file = join(folder, 'consul.json')
    const port = await freePort()
    writeFileSync(file, JSON.stringify(await configuration(folder, port)))
    const agent = new Agent(port, startProgram('consul', ['agent', '-config-file', file]))
    // Sessions are refused until it leads and has registered its own node.
    await until(async () => {
      const { status, body } = await agent.call('PUT', 'session/create')
      if (status !== 200) throw new Error(body)
    })
    return agent
  }

  async call(method: 'GET' | 'PUT' | 'DELETE', path: string, body = ''): Promise<Response> {
    const { port, connections: agent } = this
    const options = { host: LOOPBACK, port, agent, method, path: `/v1/${path}` }
    return new Promise((resolve, reject) => {
      const asked = request({ ...options, timeout: PATIENCE_MS }, (response) => {
        const { statusCode: status = 0, headers } = response
        const index = Number(headers['x-consul-index'] ?? 0)
        text(response).then((all) => resolve({ status, index, body: all }), reject)
      })
      asked.on('timeout', () => asked.destroy(new Error(`no answer to ${method} ${path}`)))
      asked.on('error', reject)
      asked.end(body)
    })
  }

  async end(): Promise<void> {
    this.connections.destroy()
    await endProgram(this.child)
  }
}
