/** A picture shows at every moment what the events say, under random faults. */

import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import type { TraceEvent } from '#sim'
import { pictured } from '../../../../test/support/helpers/pictures.ts'
import { drawPlan } from '../../../plans/random/draw.ts'
import { parsePlan, PLAN_FORMAT } from '../../../engine/plan/plan.ts'
import type { PlanInput } from '../../../engine/plan/plan.ts'
import { algorithmNamed } from '../../../engine/plan/resolve.ts'
import { Runner } from '../../../engine/runner/runner.ts'
import type { Picture } from './picture.ts'
import type { Span } from './span.ts'

const pictureOfPlan = (algorithm: string, plan: Omit<PlanInput, 'format' | 'algorithm'>) =>
  pictured(algorithmNamed(algorithm), parsePlan({ format: PLAN_FORMAT, algorithm, ...plan }))
    .picture

/** Follows the events: which nodes are paused or down, which clients believe, and to which holds the lock is granted. */
const startState = () => {
  const pauses = new Map<string, number>()
  const down = new Set<string>()
  const beliefs = new Map<string, string>()
  const grants = new Set<string>()
  return {
    see(event: TraceEvent): void {
      const { node } = event
      if (event.kind === 'paused') pauses.set(node, (pauses.get(node) ?? 0) + 1)
      else if (event.kind === 'resumed') pauses.set(node, (pauses.get(node) ?? 0) - 1)
      else if (event.kind === 'restarted') down.delete(node)
      else if (event.kind === 'granted') beliefs.set(node, event.hold)
      else if (event.kind === 'service-granted') grants.add(event.hold)
      else if (event.kind === 'service-revoked') grants.delete(event.hold)
      else if (event.kind === 'crashed') {
        down.add(node)
        beliefs.delete(node)
      } else if (event.kind === 'releasing' || event.kind === 'lost') {
        if (beliefs.get(node) === event.hold) beliefs.delete(node)
      }
    },
    shown: () => ({
      paused: [...pauses].flatMap(([node, count]) => (count > 0 ? [node] : [])).sort(),
      down: [...down].sort(),
      beliefs: [...beliefs.values()].sort(),
      grants: [...grants].sort(),
      atOnce: beliefs.size > 1 ? [...beliefs.keys()].sort() : [],
    }),
  }
}

/** The same as the picture shows it. */
const shownAt = ({ disturbances, beliefs, grants, overlaps }: Picture, atMs: number) => {
  const during = <One extends Span>(spans: readonly One[]): readonly One[] =>
    spans.filter(({ fromMs, toMs }) => fromMs < atMs && atMs < toMs)
  const affected = during(disturbances)
  const nodesOf = (kinds: readonly string[]): readonly string[] =>
    [...new Set(affected.flatMap(({ kind, node }) => (kinds.includes(kind) ? [node] : [])))].sort()
  return {
    paused: nodesOf(['paused', 'suspended']),
    down: nodesOf(['crashed']),
    beliefs: during(beliefs)
      .map(({ hold }) => hold)
      .sort(),
    grants: during(grants)
      .map(({ hold }) => hold)
      .sort(),
    atOnce: during(overlaps)
      .flatMap(({ clients }) => clients)
      .sort(),
  }
}

const SEEDS = 3

describe('the picture of a run', () => {
  it.each(algorithms.map((algorithm) => [algorithm.name, algorithm] as const))(
    'agrees with the events of %s between any two of them',
    (_name, algorithm) => {
      const differences: unknown[] = []
      for (let seed = 0; seed < SEEDS; seed++) {
        const plan = drawPlan(algorithm, seed)
        if ('skip' in plan) continue
        const { events } = new Runner(algorithm).run(plan, 'trace')
        const { picture } = pictured(algorithm, plan)
        const state = startState()
        events.forEach((event, index) => {
          state.see(event)
          const nextMs = events[index + 1]?.atMs ?? picture.endMs
          if (nextMs === event.atMs) return
          const atMs = (event.atMs + nextMs) / 2
          const [shown, real] = [shownAt(picture, atMs), state.shown()]
          if (JSON.stringify(shown) !== JSON.stringify(real)) {
            differences.push({ seed, atMs, shown, real })
          }
        })
      }
      expect(differences).toEqual([])
    },
  )

  it('ends each of two pauses when its own fault ends', () => {
    const pause = { kind: 'pause', node: 'client-1' } as const
    const { disturbances, moments } = pictureOfPlan('redis-set-px', {
      faults: [
        { ...pause, at: 100, forMs: 6_000 },
        { ...pause, at: 2_000, forMs: 1_000 },
      ],
    })
    expect(disturbances.map(({ fault, fromMs, toMs }) => [fault, fromMs, toMs])).toEqual([
      [0, 100, 6_100],
      [1, 2_000, 3_000],
    ])
    const resumed = moments.filter(({ text }) => text.includes('resumes'))
    expect(resumed.map(({ atMs }) => atMs)).toEqual([6_100])
  })

  it('shows how long the disk of a server is slow', () => {
    const fault = { kind: 'disk', node: 'etcd-2', at: 5, forMs: 20 } as const
    const { disturbances } = pictureOfPlan('etcd-mutex', { faults: [fault] })
    expect(disturbances).toEqual([
      { kind: 'disk', node: 'etcd-2', fromMs: 5, toMs: 25, isOver: true, fault: 0 },
    ])
  })

  it('says that a client wrote without the lock if the servers never granted it', () => {
    // The row is valid until a time that the clock of the database has already passed.
    const { headline } = pictureOfPlan('shedlock', {
      clients: 1,
      rounds: 2,
      faults: [
        {
          kind: 'clock',
          node: 'database',
          at: { node: 'client-1', event: 'acquiring', nth: 2 },
          jumpMs: 600_000,
        },
      ],
    })
    expect(headline.text).toBe('Client-1 wrote without the lock')
  })

  it('says why a store that compares values refuses a write', () => {
    const { moments } = pictureOfPlan('db-version', { clients: 2 })
    expect(moments.map(({ text }) => text)).toContain(
      'the store refuses the write of client-2: the value has changed to 1',
    )
  })

  it('names the client that removed the lock of another one', () => {
    const { moments } = pictureOfPlan('redis-blind-delete', {
      workload: { startMs: [0, 11_000], workMs: 5_000 },
      faults: [
        {
          kind: 'pause',
          node: 'client-1',
          at: { node: 'client-1', event: 'read-returned', afterMs: 100 },
          forMs: 12_000,
        },
      ],
    })
    expect(moments.map(({ text }) => text)).toContain('client-1 removes the lock of client-2')
  })
})
