/** A real kube-apiserver on a real etcd, without any other part of a cluster. */

import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { Agent, request } from 'node:https'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { startAlone } from '../etcd/processes.ts'
import { endProgram, freePort, startProgram, temporaryFolder } from '../servers.ts'

/** The status and the JSON of a response. */
export interface Response {
  readonly status: number
  readonly body: unknown
}

/** A running API server. */
export interface ApiServer {
  ask(method: string, path: string, body?: unknown): Promise<Response>
  end(): Promise<void>
}

const HOST = '127.0.0.1'
const REQUEST_MS = 30_000
/** It starts in a few seconds on an idle machine. */
const START_MS = 180_000
const POLL_MS = 250

const wordsOf = (folder: string, port: number, etcdPort: number, token: string): string[] => {
  const [tokens, key] = [join(folder, 'tokens.csv'), join(folder, 'service-accounts.pem')]
  writeFileSync(tokens, `${token},candidate,candidate\n`)
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(key, privateKey.export({ type: 'sec1', format: 'pem' }))
  const options = {
    'etcd-servers': `http://${HOST}:${etcdPort}`,
    'bind-address': HOST,
    'advertise-address': HOST,
    'secure-port': port,
    // The others refuse a loopback address.
    'endpoint-reconciler-type': 'none',
    // It writes a self-signed certificate there.
    'cert-dir': folder,
    'token-auth-file': tokens,
    'authorization-mode': 'AlwaysAllow',
    'anonymous-auth': false,
    // Required, but not used.
    'service-account-issuer': `https://${HOST}:${port}`,
    'service-account-key-file': key,
    'service-account-signing-key-file': key,
    'service-cluster-ip-range': '10.0.0.0/24',
  }
  return Object.entries(options).map(([option, value]) => `--${option}=${value}`)
}

const send = async (
  agent: Agent,
  token: string,
  method: string,
  path: string,
  body: unknown,
): Promise<Response> =>
  new Promise((resolve, reject) => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const signal = AbortSignal.timeout(REQUEST_MS)
    const asked = request({ agent, host: HOST, method, path, headers, signal }, (response) => {
      json(response).then(
        (read) => resolve({ status: response.statusCode ?? 0, body: read }),
        reject,
      )
    })
    asked.on('error', reject)
    asked.end(body === undefined ? undefined : JSON.stringify(body))
  })

/** Starts both servers, and waits until the namespace `default` exists. */
export const startApiServer = async (): Promise<ApiServer> => {
  const etcd = await startAlone()
  const [folder, port, token] = [temporaryFolder(), await freePort(), randomUUID()]
  const program = startProgram('kube-apiserver', wordsOf(folder, port, etcd.gateway.port, token), {
    // Without the settings of a proxy or of another cluster.
    env: { PATH: process.env['PATH'] },
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  let log = ''
  program.stderr?.on('data', (data) => (log = `${log}${String(data)}`.slice(-500)))
  let agent = new Agent()
  const server: ApiServer = {
    ask: async (method, path, body) => send(agent, token, method, path, body),
    async end() {
      agent.destroy()
      await endProgram(program)
      etcd.gateway.close()
      await etcd.kill()
    },
  }
  const isReady = async (): Promise<boolean> => {
    agent.destroy()
    agent = new Agent({ keepAlive: true, port, ca: readFileSync(join(folder, 'apiserver.crt')) })
    return (await server.ask('GET', '/api/v1/namespaces/default')).status === 200
  }
  const endMs = performance.now() + START_MS
  while (program.exitCode === null && program.signalCode === null && performance.now() < endMs) {
    if (await isReady().catch(() => false)) return server
    await sleep(POLL_MS)
  }
  await server.end()
  throw new Error(`kube-apiserver did not start: ${log.trim()}`)
}
