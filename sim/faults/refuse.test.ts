/** Tests which requests the fault `refuse` hits, and what real clients see. The conformance suite compares the errors with real servers. */

import { describe, expect, it } from 'vitest'
import { diagnose } from '../../runs/explain/diagnosis/diagnose.ts'
import { drawPlan } from '../../runs/plans/random/draw.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { simulate } from '../../test/support/helpers/program.ts'
import { realModule } from '../../test/support/helpers/real-module.ts'

const refusal = (fields: object) => ({ kind: 'refuse', node: 'redis', at: 0, ...fields })

/** The clients whose requests got this error, and whether the fault took effect. */
const refusedIn = (algorithm: string, error: string, fault: object = {}, more: object = {}) => {
  const faults = [refusal({ error, ...fault })]
  const clients: string[] = []
  let beginnings = 0
  run(parsePlan({ format: 'locksim-plan/1', algorithm, faults, ...more }), {
    record(event) {
      if (event.kind === 'fault-began') beginnings++
      if (event.kind === 'reply-sent' && JSON.stringify(event.body).includes(error)) {
        clients.push(event.to)
      }
    },
  })
  expect(beginnings).toBe(Math.min(1, clients.length))
  return clients
}

describe('a refusal', () => {
  it('hits one request, or all for its time', () => {
    expect(refusedIn('redis-set-px', 'OOM')).toHaveLength(1)
    expect(refusedIn('redis-set-px', 'OOM', { forMs: 1_000 }).length).toBeGreaterThan(8)
  })

  it('hits only the process of the client that it names', () => {
    const fault = { from: 'client-2', forMs: 20 }
    expect(refusedIn('redis-set-px', 'OOM', fault)).toEqual(['client-2'])
    const workload = { clientsPerProcess: 2 }
    expect(refusedIn('redis-set-px', 'OOM', fault, { workload })).toHaveLength(2)
  })

  it('lets a full Redis delete a key', () => {
    expect(refusedIn('redis-set-px', 'OOM', { at: 50 }, { clients: 1 })).toEqual([])
    expect(refusedIn('redis-set-px', 'MISCONF', { at: 50 }, { clients: 1 })).toHaveLength(1)
  })

  it.each([
    ['57014', {}, 1],
    ['57P01', {}, 1],
    ['40001', {}, 0],
    ['40001', { services: { sql: { isolation: 'repeatable read' } } }, 1],
    ['40P01', {}, 0],
    ['40P01', { workload: { workMs: 1_500 } }, 1],
  ])('with %s in a plan with %j hits %i statements', (error, more, count) => {
    expect(refusedIn('db-for-update', error, { node: 'database' }, more)).toHaveLength(count)
  })

  it.each([
    ['redis-set-px', '57014', {}, 'its errors are OOM, MISCONF, READONLY, LOADING, NOSCRIPT'],
    ['redis-set-px', 'OOM', { node: 'client-1' }, 'redis can, with OOM'],
    ['redis-set-px', '500', { node: 'store' }, 'store cannot refuse'],
    ['redis-set-px', 'OOM', { from: 'redis' }, '"from" names the client'],
    ['mysql-get-lock', '57014', { node: 'database' }, 'no server of this lock'],
  ])('of %s with %s and %j is an input error', (lock, error, fault, message) => {
    expect(() => refusedIn(lock, error, fault)).toThrow(message)
  })

  it('is a limit if it aborts the transaction of a holder', () => {
    const algorithm = algorithmNamed('db-for-update')
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: algorithm.name,
      parameters: { pingMs: 100 },
      workload: { workMs: 500 },
      faults: [refusal({ node: 'database', error: '57014', at: 50 })],
    })
    expect(
      diagnose({ runner: new Runner(algorithm), guarantee: 'exclusion/effect' }, plan)?.ending.way,
    ).toBe('aborted')
  })

  it('is drawn only with errors that the servers have', () => {
    const drawnFor = (lock: string) =>
      [1, 2, 3, 4].flatMap(
        (seed) => drawPlan(algorithmNamed(lock), seed, { faults: ['refuse'] }).faults,
      )
    expect(drawnFor('postgres-advisory')).not.toEqual([])
    expect(drawnFor('mysql-get-lock')).toEqual([])
  })
})

describe('real code', () => {
  const linesOf = (head: string, body: string, fault: object) => {
    const source = `${head}\nexport const acquire = async () => { ${body} }\nexport const release = () => {}`
    return simulate(realModule({ 'lock.mjs': source }), 5_000, [refusal(fault)]).lines
  }

  it('gets status 500 from a stub that was not called', () => {
    const stub = `export const services = { pay: (_, memory) => ({ body: (memory.calls = (memory.calls ?? 0) + 1) }) }`
    const body = `console.log((await fetch('http://pay/')).status, await (await fetch('http://pay/')).text())`
    expect(linesOf(stub, body, { node: 'store', error: '500' })).toEqual(['500 1'])
  })

  it('waits in ioredis until Redis has loaded its data', () => {
    const body = `console.log(await new Redis('redis://redis').set('a', 1), performance.now() > 1500)`
    const fault = { error: 'LOADING', forMs: 1_500 }
    expect(linesOf(`import Redis from 'ioredis'`, body, fault)).toEqual(['OK true'])
  })
})
