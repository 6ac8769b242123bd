/** HTTP requests of real code under faults, and in a process with several clients. */

import { describe, expect, it } from 'vitest'
import { simulate } from '../../../test/support/helpers/program.ts'
import { keyLock, realModule } from '../../../test/support/helpers/real-module.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import { loadRealLock } from '../adapter/load-real-lock.ts'

/** `get` resolves to the status or the code of the error. */
const CLIENT = `import http from 'node:http'
export const services = { payments: () => ({}) }
const agent = new http.Agent({ keepAlive: true, maxSockets: 1 })
const get = (options) => new Promise((done) =>
  http.get('http://payments/', { agent, ...options }, (response) => done(response.resume().statusCode))
    .on('error', (error) => done(error.code)))
`

const program = (body: string): string =>
  realModule({
    'lock.mjs': `${CLIENT}
export const acquire = async () => { ${body} }
export const release = () => undefined`,
  })

describe('a request over node:http', () => {
  it('belongs to the client that made it, even if it waited for the socket of another', () => {
    const source = keyLock(CLIENT).replace('const token =', 'await get()\n  const token =')
    const file = realModule({ 'mine.sim.ts': source })
    const { lock } = loadRealLock(file, file)
    const senders: string[] = []
    const workload = { clientsPerProcess: 3, workMs: 1, retryMs: 5_000 }
    run(parsePlan({ format: 'locksim-plan/1', algorithm: lock.name, clients: 3, workload }), {
      algorithm: lock,
      record(event) {
        const isOurs = event.kind === 'request-sent' && JSON.stringify(event.body).includes('GET /')
        if (isOurs) senders.push(event.node)
      },
    })
    expect(senders.slice(0, 3).toSorted()).toEqual(['client-1', 'client-2', 'client-3'])
  })

  it('gets a new connection after the server has closed the idle one', () => {
    const file = program(`console.log(await get())
await new Promise((done) => setTimeout(done, 1000))
console.log(agent.totalSocketCount, await get())`)
    const crash = { kind: 'crash', node: 'store', at: 500, forMs: 100 }
    expect(simulate(file, 2_000, [crash]).lines).toEqual(['200', '0 200'])
  })

  it('is reported if its agent connects to another host', () => {
    const file = program(`const { connect } = await import('node:net')
agent.createConnection = () => connect(3128, 'proxy')
await get()`)
    expect(() => simulate(file)).toThrow('does not connect to the host and port of the request')
  })
})
