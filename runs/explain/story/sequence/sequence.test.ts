/** The steps of a diagram: their order, their folds, and the state after each. */

import { describe, expect, it } from 'vitest'
import { algorithmNamed } from '../../../engine/plan/resolve.ts'
import { parsePlan } from '../../../engine/plan/plan.ts'
import { runInspected } from '../inspected.ts'
import { mermaidOf, mermaidText } from '../mermaid.ts'
import { storyOf } from '../story.ts'
import { sequenceOf } from './sequence.ts'
import { entriesAfter, entryText } from './state-at.ts'
import { stepSentence } from './step-words.ts'

const drawn = (algorithm: string, more: object = {}) => {
  const plan = parsePlan({ format: 'locksim-plan/1', algorithm, seed: 0, ...more })
  const { result, shown } = runInspected(algorithmNamed(algorithm), plan)
  const run = { ...result, ...shown }
  const story = storyOf(run)
  const sequence = sequenceOf(run, story)
  const sentences = sequence.steps.map((step) =>
    [stepSentence(sequence, step), ...(step.remarks ?? [])].join('; '),
  )
  const entry = (step: number, node: string, name: string): string | undefined => {
    const lane = sequence.lanes.findIndex((one) => one.node === node)
    const found = entriesAfter(sequence, step).get(lane)?.get(name)
    return found && entryText(found, sequence.steps[step]?.atMs ?? 0)
  }
  return { run, story, sequence, sentences, entry }
}

const HOLDS = { node: 'client-1', event: 'granted' }

describe('a request to all servers', () => {
  it('is one step if nothing comes in between', () => {
    const { sentences } = drawn('redlock', { clients: 1 })
    expect(sentences[0]).toMatch(
      /^client-1 to redis-1…5: SET lock .* → true; the servers now grant/,
    )
  })

  it('is split where another client is faster, so that no server refuses before it has the key', () => {
    expect(drawn('redlock').sentences.slice(0, 3)).toEqual([
      expect.stringMatching(/^client-1 to redis-1, redis-4, redis-5: SET .* → true/),
      expect.stringMatching(/^client-2 to redis-1…5: SET .* → true \(redis-2, redis-3\), false/),
      expect.stringMatching(/^client-1 to redis-2, redis-3: SET .* → false$/),
    ])
  })
})

describe('a message that a fault affects', () => {
  const fault = { kind: 'message', at: 0, action: 'lose' }

  it('is lost, and does not change its server', () => {
    const faults = [{ ...fault, from: 'client-1', to: 'redis' }]
    const { sequence, entry } = drawn('redis-set-px', { clients: 1, faults })
    const lost = sequence.steps.findIndex(
      ({ kind, text }) => kind === 'lost' && text.startsWith('SET'),
    )
    expect(lost).toBeGreaterThan(0)
    expect(entry(lost, 'redis', 'key lock')).toBeUndefined()
  })

  it('has changed its server if only its reply is lost', () => {
    const faults = [{ ...fault, from: 'redis', to: 'client-1' }]
    const { sequence, sentences, entry } = drawn('redis-set-px', { clients: 1, faults })
    const lost = sequence.steps.findIndex(({ kind }) => kind === 'lost')
    expect(sentences[lost]).toMatch(/^redis to client-1: true \(reply to SET\); it is lost/)
    expect(entry(lost, 'redis', 'key lock')).toMatch(/^client-1/)
  })
})

describe('the state', () => {
  it('has the TTL by the clock of the server, and the clock that has jumped', () => {
    const faults = [{ kind: 'clock', node: 'redis', at: 50, jumpMs: 4_000 }]
    const { sequence, entry } = drawn('redis-set-px', {
      clients: 1,
      parameters: { ttlMs: 10_000 },
      faults,
    })
    const jump = sequence.steps.findIndex(({ kind }) => kind === 'fault')
    expect(entry(jump - 1, 'redis', 'key lock')).toMatch(/expires in 10 s$/)
    expect(entry(jump, 'redis', 'key lock')).toMatch(/expires in 6 s$/)
    expect(entry(jump, 'redis', 'its clock')).toBe('4.1 s, 4 s ahead')
  })

  it.each([
    ['etcd-mutex', 'etcd-1', /^key lock\/\d+ .*lease \d+ · of client-1 · expires in/m],
    ['consul-session', 'consul-1', /^session \S+ of client-1 · expires in/m],
    [
      'hazelcast-fenced-lock',
      'hazelcast-1',
      /^lock lock \{session: \d+, fence: \d+, count: 1\} · of client-1/m,
    ],
    ['dynamodb-lease', 'dynamodb', /^item lock \{.*client-1/m],
    ['memcached-add', 'memcached', /^key lock .*client-1.* · expires in/m],
    ['postgres-advisory', 'database', /^advisory lock \S+ held by client-1/m],
    ['db-for-update', 'database', /^lock on row \S+ lock held · of client-1/m],
  ])('of %s shows what its holder has on %s', (lock, node, expected) => {
    const { sequence, sentences } = drawn(lock, { clients: 1 })
    const step = sentences.findIndex((text) => text.includes('client-1 gets the lock'))
    const lane = sequence.lanes.findIndex((one) => one.node === node)
    const entries = [...(entriesAfter(sequence, step).get(lane)?.values() ?? [])]
    expect(entries.map((one) => `${one.name} ${entryText(one, 0)}`).join('\n')).toMatch(expected)
  })
})

describe('a client that never gets the lock', () => {
  const stuck = drawn('db-insert', {
    workload: { startMs: [0, 50] },
    faults: [{ kind: 'crash', node: 'client-1', at: HOLDS }],
  })

  it('waits for the row of the client that has crashed', () => {
    expect(stuck.sequence.waits).toEqual([
      expect.stringMatching(
        /^client-2 waits for row method_lock lock of client-1, which has crashed; .* → duplicate key$/,
      ),
    ])
  })

  it('has its first attempt drawn, and its retries folded', () => {
    const [fold] = stuck.sequence.folds
    expect(stuck.sentences.slice(0, fold?.first).join()).toContain('client-2 does not get the lock')
    expect(fold?.text).toMatch(/repeated steps in .* client-2 INSERT ×/)
  })
})

describe('a grant while another client holds the lock', () => {
  it('is marked, and the diagram opens there', () => {
    const { sequence, sentences } = drawn('no-lock')
    expect(sequence.steps[sequence.opensAt]).toMatchObject({ isHarm: true })
    expect(sentences[sequence.opensAt]).toBe('client-2 gets the lock too')
  })
})

describe('a diagram for Mermaid', () => {
  it('has the messages if mermaidOf gets the run', () => {
    const { story, run } = drawn('redlock', { clients: 1 })
    expect(mermaidOf(story)).not.toContain('SET lock')
    expect(mermaidOf(story, undefined, run)).toContain('SET lock')
  })

  it('says how many rows of a long run it leaves out, and ends each bar', () => {
    const text = mermaidText(drawn('redis-set-px', { rounds: 30 }).sequence)
    expect(text).toMatch(/\d+ later rows left out/)
    expect(text.match(/ activate /g)).toHaveLength(text.match(/ deactivate /g)?.length ?? 0)
  })
})
