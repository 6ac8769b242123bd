/** Real code that gives more time to keys: which of its requests renew the lock of another client. */

import { describe, expect, it } from 'vitest'
import type { TraceEvent } from '#sim'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import { storyOf } from '../../explain/story/story.ts'
import '../../user-code/load/node-host.ts'
import { loadRealLock } from './load-real-lock.ts'

const BARE = 'redis.pExpire(name, TTL)'
const COMPARED = `redis.eval(ifOurs("'pexpire', KEYS[1], 5000"), { keys: [name], arguments: [token] })`

const sourceOf = (renewal: string, first = ''): string => `import { randomUUID } from 'node:crypto'
import { createClient } from 'redis'
const TTL = 5000
const redis = createClient({ url: 'redis://redis' })
redis.on('error', () => {})
const ready = redis.connect()
const ifOurs = (call) => \`if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call(\${call}) end return 0\`
export const acquire = async (name) => {
  await ready
  const token = randomUUID()
  ${first}
  if ((await redis.set(name, token, { PX: TTL, NX: true })) !== 'OK') return undefined
  const renew = setInterval(() => ${renewal}.catch(() => {}), TTL / 2)
  return { name, token, renew }
}
export const release = async ({ name, token, renew }) => {
  clearInterval(renew)
  await redis.eval(ifOurs("'del', KEYS[1]"), { keys: [name], arguments: [token] })
}`

/** client-1 loses the lock in a pause; client-2 gets it and crashes. */
const faults: PlanInput['faults'] = [
  {
    kind: 'pause',
    node: 'client-1',
    at: { node: 'client-1', event: 'read-returned' },
    forMs: 6_000,
  },
  { kind: 'crash', node: 'client-2', at: { node: 'client-2', event: 'granted', afterMs: 1_500 } },
]

const storyWith = (source: string) => {
  const file = realModule({ 'mine.sim.mjs': source })
  const { lock } = loadRealLock(file, file)
  const workload = { startMs: [0, 11, 8_000], workMs: 30_000 }
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: lock.name,
    clients: 3,
    workload,
    faults,
  })
  const events: TraceEvent[] = []
  const result = run(plan, { algorithm: lock, record: (event) => events.push(event) })
  return {
    ownership: result.verdicts.find(({ guarantee }) => guarantee === 'ownership'),
    story: storyOf({ ...result, plan, events }),
  }
}

describe('a renewal by real code', () => {
  it('violates ownership if it does not compare the owner, and the story shows its request', () => {
    const { ownership, story } = storyWith(sourceOf(BARE))
    expect(ownership?.witness?.events.at(-1)).toMatchObject({
      kind: 'service-prolonged',
      client: 'client-2',
      by: { client: 'client-1' },
    })
    const { rows } = highlightsOf(story, 'ownership')
    const at = rows.findIndex(({ kind }) => kind === 'service-prolonged')
    expect(rows[at]).toMatchObject({ actor: 'client-1', text: 'renews the lock of client-2' })
    expect(rows[at - 1]).toMatchObject({ actor: 'client-1', source: 'mine.sim.mjs:13' })
    expect(rows[at - 1]?.text).toContain('pexpire')
  })

  it.each([
    ['compares the owner', ''],
    [
      'is of a counter of attempts',
      "await redis.incr('attempts'); await redis.pExpire('attempts', 2000)",
    ],
    [
      'is of another key that the holder wrote',
      "await redis.set('busy', '1', { PX: 2000, NX: true }); await redis.pExpire('busy', 2000)",
    ],
  ])('is no violation if it %s', (_what, first) => {
    expect(storyWith(sourceOf(COMPARED, first)).ownership?.verdict).toBe('held')
  })
})
