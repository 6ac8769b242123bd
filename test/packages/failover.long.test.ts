/** Client libraries detect a new master: by closed connections, by errors, and by messages from Sentinel. */

import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import type { TraceEvent } from '#sim'
import '../../runs/user-code/load/node-host.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { loadRealLock } from '../../runs/real-code/adapter/load-real-lock.ts'

const OVER_MS = 3_000

/** One client takes the lock repeatedly while something happens. */
const play = (name: string, fault: object, more: object): readonly TraceEvent[] => {
  const file = fileURLToPath(new URL(`${name}.sim.ts`, import.meta.url))
  const { lock: algorithm } = loadRealLock(name, file)
  const events: TraceEvent[] = []
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: algorithm.name,
    clients: 1,
    rounds: 5,
    workload: { workMs: 500, thinkMs: 500, retryMs: 500 },
    faults: [{ at: OVER_MS, ...fault }],
    horizonMs: 20_000,
    ...more,
  })
  run(plan, { algorithm, record: (event) => events.push(event) })
  return events
}

/** The same, and redis-2 is promoted while redis-1 still runs. */
const failOver = (name: string, told: object = {}): readonly TraceEvent[] =>
  play(
    name,
    { kind: 'failover', to: 'redis-2', ...told },
    { servers: 2, services: { redis: { replication: 'asynchronous' } } },
  )

/** The servers on which the client stored its lock, before and after the failover. */
const storedAt = (events: readonly TraceEvent[]): readonly string[] =>
  events.flatMap((event) => {
    if (event.kind !== 'request-sent') return []
    const { op } = event.body as { readonly op: string }
    return op === 'set' ? [`${event.to}${event.atMs < OVER_MS ? '' : ' after'}`] : []
  })

const notesIn = (events: readonly TraceEvent[]): readonly string[] =>
  events.flatMap((event) => (event.kind === 'note' ? [event.text] : []))

describe.each(['ioredis-class', 'ioredis-sentinel', 'node-redis-sentinel'])('%s', (name) => {
  it('continues with the new master when the old one has closed its connections', () => {
    const events = failOver(name)
    expect(new Set(storedAt(events))).toEqual(new Set(['redis-1', 'redis-2 after']))
    expect(events.filter(({ kind }) => kind === 'released')).toHaveLength(5)
  })
})

it('gets READONLY until it learns about the new master', () => {
  const events = failOver('ioredis-class', { clients: [] })
  expect(storedAt(events)).toContain('redis-1 after')
  expect(notesIn(events).join('\n')).toContain(
    "READONLY You can't write against a read only replica",
  )
})

it('waits until a server that was restarted has loaded its data', () => {
  const events = play(
    'ioredis-class',
    { kind: 'crash', node: 'redis', forMs: 500 },
    { services: { redis: { persistence: 'always', loadingMs: 4_000 } } },
  )
  const asked = events.filter(
    (event) =>
      event.kind === 'request-sent' &&
      event.to === 'redis' &&
      event.atMs > OVER_MS + 500 &&
      !['session', 'info', 'ping'].includes((event.body as { readonly op: string }).op),
  )
  expect(asked[0]?.atMs).toBeGreaterThan(OVER_MS + 4_500)
})
