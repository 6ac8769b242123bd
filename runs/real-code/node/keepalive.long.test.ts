/** TCP keepalive of sockets in a simulated process. The expected times follow from the options that Node 20 sets on Linux. */

import { describe, expect, it } from 'vitest'
import { keyLock, realModule } from '../../../test/support/helpers/real-module.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import '../../user-code/load/node-host.ts'
import { loadRealLock } from '../adapter/load-real-lock.ts'

/** The errors of an idle connection whose server loses power after half a second, each with its second. */
const errorsOf = (connection: string): readonly string[] => {
  const file = realModule({
    'idle.sim.ts': `import net from 'node:net'
import tls from 'node:tls'
import { createClient } from 'redis'
${keyLock()}
const to = { host: 'redis', port: 6379 }
const options = { keepAlive: true, keepAliveInitialDelay: 2_500 }
const idle = ${connection}
idle.once('error', (error) => console.log('idle:', error.message)).on('error', () => {})`,
  })
  const { lock: algorithm } = loadRealLock(file, file)
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: algorithm.name,
    clients: 1,
    workload: { workMs: 100_000 },
    faults: [{ kind: 'crash', node: 'redis', at: 500, silent: true }],
  })
  const errors: string[] = []
  run(plan, {
    algorithm,
    fact(fact) {
      if (fact.kind !== 'note' || !fact.text.startsWith('idle: ')) return
      errors.push(`${fact.text.slice('idle: '.length)} at ${Math.floor(fact.atMs / 1_000)} s`)
    },
  })
  return errors
}

describe('an idle connection to a server without power', () => {
  it.each([
    ['net.connect({ ...to, ...options })', 12],
    ['new net.Socket(options).connect(to)', 12],
    ['new net.Socket().setKeepAlive(true, 4_000).connect(to)', 14],
    ['net.connect(to, () => idle.setKeepAlive(true, 4_000))', 14],
    ['net.connect(to).setKeepAlive(true)', 70],
    ['tls.connect(to, () => idle.setKeepAlive(true, 4_000))', 14],
    ['tls.connect({ socket: net.connect({ ...to, ...options }) })', 12],
    [`new Redis('redis://redis')`, 40],
    [`createClient({ url: 'redis://redis' }); void idle.connect()`, 40],
  ])('times out with %s', (connection, seconds) => {
    expect(errorsOf(connection)).toEqual([`read ETIMEDOUT at ${seconds} s`])
  })

  it.each([
    'net.connect(to)',
    'net.connect(to, () => idle.setKeepAlive(true, 999))',
    'net.connect({ ...to, ...options }, () => idle.setKeepAlive(false))',
    'tls.connect({ ...to, ...options })',
  ])('notices nothing with %s', (connection) => {
    expect(errorsOf(connection)).toEqual([])
  })
})
