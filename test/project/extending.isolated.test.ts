/** Defines a fault, a lock, a checker and a workload, and registers each as one more entry. Everything else must follow from the definition. */

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as v from 'valibot'
import { afterAll, describe, expect, it } from 'vitest'
import { isLock } from '#algorithms'
import { mark, sleep } from '#sim'
import type { FactEvent, Process } from '#sim'
import { algorithms } from '../../algorithms/index.ts'
import { defineAlgorithm } from '../../algorithms/algorithm.ts'
import { duration } from '../../algorithms/parameters.ts'
import { ownersOf } from '../../algorithms/redis/redis-holders.ts'
import { checkers, lockCheckers } from '../../checkers/index.ts'
import { defineChecker } from '../../checkers/checker.ts'
import { held, untested, violated } from '../../checkers/verdict.ts'
import { endingBy } from '../../runs/engine/endings/limit-ways.ts'
import type { Counterexample } from '../../runs/explain/shrink/counterexample.ts'
import type { ClientState, Shared } from '../../runs/engine/workloads/lock/lock-client.ts'
import type { WorkloadDefinition } from '../../runs/engine/workloads/workload.ts'
import {
  anyNode,
  common,
  defineFault,
  drawMoment,
  lasting,
  milliseconds,
  nodeName,
} from '../../sim/faults/fault.ts'
import { faults as faultKinds } from '../../sim/faults/index.ts'
import { lastingWords } from '../../sim/faults/words.ts'

/** Delays everything that a node sends. `byMs` is required. */
const schema = v.strictObject({
  kind: v.literal('congestion'),
  node: nodeName,
  ...common,
  ...lasting,
  byMs: milliseconds,
  /** Only messages to these nodes. */
  towards: v.optional(v.array(nodeName)),
})

const congestion = defineFault<v.InferOutput<typeof schema>>({
  kind: 'congestion',
  summary: 'everything that a node sends is late',
  schema,
  holdsUp: ({ byMs }) => ({ what: 'messages', lingersMs: byMs }),
  text: ({ node, byMs }) => `what ${node} sends is ${byMs} ms late`,
  past: (plan) => `what ${plan.node} sent was ${plan.byMs} ms late${lastingWords(plan, plan.node)}`,
  begin(world, { node, byMs, towards }, tookEffect) {
    tookEffect()
    const from = world.node(node)
    const rules = world.nodes
      .filter((to) => to !== from && towards?.includes(to.name) !== false)
      .map((to) => ({
        to,
        rule: {
          operation: undefined,
          skip: 0,
          left: Infinity,
          action: { kind: 'delay', byMs } as const,
          applied() {},
        },
      }))
    for (const { to, rule } of rules) world.addRule(from, to, rule)
    return () => {
      for (const { to, rule } of rules) world.removeRule(from, to, rule)
    }
  },
  draw: (stream, cast) => ({
    kind: 'congestion',
    node: anyNode(stream, cast),
    at: drawMoment(stream, cast),
    byMs: 1 + stream.pick(cast.leaseMs * 2),
    ...(stream.pick(2) === 0 ? { towards: [...cast.stores] } : {}),
  }),
})

/** A lock with a defect: its release deletes the key of any holder. */
const hastyLock = defineAlgorithm({
  name: 'hasty-lock',
  summary: 'one Redis key, deleted by whoever is done',
  sources: ['this test'],
  steps: ['Acquire: SET lock NX PX.', 'Release: DEL lock.'],
  useWhen: 'Never.',
  claims: [{ guarantee: 'ownership', from: 'nobody' }],
  needs: { redis: 1 },
  parameters: { ttlMs: duration(1_000, 'how long the key lives') },
  gives: () => ({ token: false, validity: false }),
  leaseMs: ({ ttlMs }) => ttlMs,
  *acquire(me, { ttlMs }): Process<object | undefined> {
    const stored = yield* me.services.redis.primary.setIfAbsent(me.lock, me.token(), ttlMs)
    return stored.ok && stored.value ? {} : undefined
  },
  *release(me) {
    const deleted = yield* me.services.redis.primary.del(me.lock)
    return deleted.ok ? 'ok' : 'unknown'
  },
  holders: ({ redis }, lock) => ownersOf(redis, lock),
})

const MS_MAX = 5_000

/** Checks how long clients hold the lock. */
const brevity = defineChecker({
  guarantee: 'brevity',
  kind: 'safety',
  summary: 'nobody holds the lock for more than five seconds',
  source: 'this test',
  sees: ['granted', 'releasing'],
  start() {
    const since = new Map<string, FactEvent>()
    let clash: FactEvent[] = []
    return {
      see(event) {
        if (event.kind === 'granted') since.set(event.node, event)
        const granted = since.get(event.node)
        if (event.kind !== 'releasing' || granted === undefined) return
        if (event.atMs - granted.atMs > MS_MAX && clash.length === 0) clash = [granted, event]
      },
      end() {
        if (since.size === 0) return untested('nobody got the lock')
        if (clash.length === 0) return held('short holds only', {})
        const proof = [`However, ${clash[0]?.node} held the lock for too long.`]
        return violated('a long hold', {}, { events: clash, proof })
      },
    }
  },
})

/** A lock for start-up tasks, which no client waits for. */
const startupLock = { ...hastyLock, name: 'startup-lock', claims: [] }

/** Asks once, and gives up after a refusal. */
function* askOnce(shared: Shared, member: ClientState): Process {
  yield* sleep(member.startMs)
  const client = yield* opened(shared, member)
  const hold = yield* askForLock(member)
  const grant = yield* shared.algorithm.acquire(client.me, shared.parameters)
  if (grant === undefined) yield* mark({ kind: 'denied', hold })
  else yield* holdLock(shared, client, hold, grant)
  yield* leave(member.node, true)
}

/** Seven clients start at once in a drawn plan. Only its systematic runs have one that starts after the lease. */
const startup: WorkloadDefinition = (algorithm) => {
  if (algorithm.name !== startupLock.name || !isLock(algorithm)) return undefined
  const base = workloadOfLock(algorithm)
  return {
    ...base,
    clients: { ...base.clients, start: (context) => startLock(algorithm, context, askOnce) },
    plans: {
      ...base.plans,
      drawShape: () => ({
        clients: 7,
        rounds: 1,
        workload: { workMs: 10 },
        network: { latencyMs: { minMs: 1, maxMs: 1 } },
      }),
    },
    failures: {
      readEnding: (_run, guarantee) =>
        guarantee === 'exclusion/effect' ? endingBy('repeated') : undefined,
    },
  }
}

Object.assign(faultKinds, { congestion })
const register = (registry: readonly object[], entry: object) => (registry as object[]).push(entry)
register(algorithms, hastyLock)
register(algorithms, startupLock)
register(checkers, brevity)
register(lockCheckers, brevity)

// Loaded only now, to see the new entries. Commands use one thread, because others would not have them.
const { locksim } = await import('../support/helpers/on-a-page.ts')
const { workloads } = await import('../../runs/engine/workloads/index.ts')
const { askForLock, holdLock, opened } =
  await import('../../runs/engine/workloads/lock/lock-client.ts')
const { workloadOfLock } = await import('../../runs/engine/workloads/lock/lock-workload.ts')
const { startLock } = await import('../../runs/engine/workloads/lock/start-lock.ts')
const { leave } = await import('../../runs/engine/workloads/stopping.ts')
Object.assign(workloads, [startup, ...workloads])

const folder = mkdtempSync(join(tmpdir(), 'locksim-extending-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** The printed words, whatever the width of the page. */
const unwrapped = (text: string): string => text.replace(/\s+/g, ' ')

describe('a new fault', () => {
  /** The counterexample that the campaign has saved. Its name ends with the cause. */
  const found = (): string => {
    const isWanted = (name: string): boolean => name.startsWith('redis-set-px.exclusion-effect.')
    return join(folder, readdirSync(folder).find(isWanted) ?? 'none')
  }

  it('is listed', async () => {
    expect((await locksim('list faults')).out).toContain(congestion.summary)
  })

  it('is drawn and shrunk, and described in the cause', async () => {
    const line = `fuzz redis-set-px --faults congestion --runs 100 --workers 1 --full --out ${folder}`
    const { code, out, err } = await locksim(line)
    expect({ code, err }).toEqual({ code: 1, err: '' })
    expect(unwrapped(out)).toMatch(/what client-1 sent was [\d,]+ ms late right after it/)

    const { plan, minimal } = JSON.parse(readFileSync(found(), 'utf8')) as Counterexample
    expect(minimal).toBe(true)
    expect(plan.faults).toEqual([
      { kind: 'congestion', node: 'client-1', at: expect.anything(), byMs: expect.any(Number) },
    ])
  })

  it('is shown in a run, and replayed from a file', async () => {
    const { code, out } = await locksim(`replay ${found()} --full`)
    expect(code).toBe(1)
    expect(unwrapped(out)).toMatch(/▶ what client-1 sends is [\d,]+ ms late/)
    expect(out).toContain((JSON.parse(readFileSync(found(), 'utf8')) as Counterexample).hash)
  })

  it('is refused without its required fields', async () => {
    const path = join(folder, 'plan.json')
    const faults = [{ kind: 'congestion', node: 'client-1', at: 0 }]
    writeFileSync(path, JSON.stringify({ format: 'locksim-plan/1', algorithm: 'redlock', faults }))
    const { code, err } = await locksim(`run --plan ${path}`)
    expect(code).toBe(2)
    expect(err).toContain('faults.0.byMs')
  })

  it('has only weaker plans that can be run', async () => {
    const { algorithmNamed, drawPlan, parsePlan, weakenings } =
      await import('../../runs/api/library.ts')
    const lock = algorithmNamed('redlock')
    const drawn = Array.from({ length: 360 }, (_, seed) => drawPlan(lock, seed))
    const congested = drawn.filter(({ faults }) =>
      faults.some(({ kind }) => kind === (congestion.kind as string)),
    )
    expect(congested.length).toBeGreaterThan(3)
    for (const plan of congested.slice(0, 2)) {
      for (const weaker of weakenings(plan, lock)) expect(() => parsePlan(weaker)).not.toThrow()
    }
  })
})

describe('a new lock', () => {
  it('is run, with the guarantee that it claims', async () => {
    const { code, out } = await locksim('run hasty-lock --scenario gc-pause --full')
    expect(code).toBe(1)
    expect(out).toMatch(/ ownership \*/)
  })

  it('is fuzzed', async () => {
    const { code, out } = await locksim('fuzz hasty-lock --runs 50 --workers 1')
    expect(code).toBe(1)
    expect(out).toMatch(/^✗ hasty-lock violates ownership: .*removes the lock/m)
  })

  it('is described, with its own texts and its violations', async () => {
    const { code, out } = await locksim('describe hasty-lock --seeds 1 --workers 1')
    expect(code).toBe(0)
    for (const words of [hastyLock.summary, ...(hastyLock.steps ?? []), 'Never.']) {
      expect(unwrapped(out)).toContain(words)
    }
  })
})

describe('a new checker', () => {
  it('checks a run, and gives its proof', async () => {
    const { out } = await locksim('run redlock --scenario gc-pause --full')
    expect(out).toMatch(/brevity\s+violated\s+a long hold/)
    expect(out).toContain('However, client-1 held the lock for too long.')
  })

  it('is named in the matrix of one lock, and has a column in the table of several', async () => {
    expect((await locksim('matrix redlock --seeds 1 --workers 1')).out).toContain(
      'violated: brevity',
    )
    const { out } = await locksim('run redlock redis-set-px --scenario calm --full')
    expect(unwrapped(out)).toContain('│ brevity')
  })

  it('can be used for shrinking, and is named in the cause', async () => {
    const line = 'fuzz redis-set-px --guarantee brevity --runs 100 --workers 1'
    const { out } = await locksim(line)
    expect(unwrapped(out)).toMatch(
      / ✗ redis-set-px violates brevity: .*client-1 held the lock for too long/,
    )
  })

  it('is listed by the error about an unknown guarantee', async () => {
    const { code, err } = await locksim('fuzz redlock --guarantee brevty')
    expect(code).toBe(2)
    expect(err).toContain('brevity')
  })
})

describe('a new workload', () => {
  it('draws the plans, and runs its own clients', async () => {
    const { plan, tally } = JSON.parse((await locksim('run startup-lock --under none --json')).out)
    expect(plan.clients).toBe(7)
    expect(tally).toMatchObject({ attempts: 7, grants: 1, denials: 6 })
  })

  it('runs the scenarios', async () => {
    const { out } = await locksim('run startup-lock --scenario calm --clients 4 --json')
    expect(JSON.parse(out).tally).toMatchObject({ attempts: 4, grants: 1 })
  })

  it('is searched and shrunk, and its reader names the ending, which decides the repair', async () => {
    const { out } = await locksim('fuzz startup-lock --runs 1 --faults pause --workers 1 --json')
    expect(JSON.parse(out).found[0]).toMatchObject({
      runs: 0,
      minimal: true,
      ending: { name: 'repeated' },
      fix: { text: expect.stringContaining('idempotent') },
    })
  })
})
