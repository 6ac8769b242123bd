/** The exact log of requests, with real client libraries. */

import { expect, it } from 'vitest'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { trialPlan } from '../../runs/engine/runner/trial.ts'
import type { PlanInput } from '../../runs/engine/plan/plan.ts'
import { lockNamed } from './answer-of.ts'

const requestsOf = async (name: string, fields: Partial<PlanInput>) => {
  const algorithm = await lockNamed(`../lock-mutants/locks/${name}.sim.mjs`)
  const plan = trialPlan(algorithm, { clients: 1, rounds: 1, ...fields })
  const { requests, result } = new Runner(algorithm).run(plan, 'log')
  expect(result.hash).toBe(run(plan, { algorithm }).hash)
  return requests
}

it.each([
  ['redis-quorum', 'redis-1', 'Command timed out'],
  ['postgres-row', 'database', 'Query read timeout'],
])('the log of %s knows that a caller never saw a late reply', async (name, from, error) => {
  const at = { node: 'client-1', event: 'releasing' } as const
  const requests = await requestsOf(name, {
    rounds: 2,
    workload: { thinkMs: 20_000 },
    faults: [{ kind: 'message', action: 'delay', from, to: 'client-1', at, byMs: 12_000 }],
  })
  const release = requests.find(({ stage }) => stage === 'release')
  expect(release).toMatchObject({ result: 'done', seen: undefined })
  expect(release?.reply).toContain(`but the caller got "${error}"`)
  expect(requests[0]?.seen).toBeDefined()
})

it('the log has each key of a script, with its old and its new value', async () => {
  const [take] = await requestsOf('redis-renewing', {})
  expect(take?.accesses).toMatchObject([
    { key: 'lock', before: undefined, after: { writer: { client: 'client-1' } } },
    { key: 'fence', before: undefined, after: { values: { value: '1' } } },
  ])
})

it('a statement that waits for a row names its blocker, and has not made the change of that one', async () => {
  const requests = await requestsOf('postgres-fenced', {
    clients: 2,
    workload: { startMs: [0, 0] },
  })
  const waiter = requests.find(({ blockers }) => blockers.length > 0)
  const writer = requests.find(({ verb }) => verb === 'UPDATE')
  expect(waiter?.blockers).toEqual([writer?.connection])
  expect([waiter?.before?.hold, waiter?.after?.hold]).toEqual([writer?.hold, writer?.hold])
})
