/** Tests what the fault `stop` does to the process of a model. */

import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm, AnyLock, Client, Needs } from '#algorithms'
import { changedLock } from '../../runs/engine/plan/changed-lock.ts'
import { parsePlan, PLAN_FORMAT } from '../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { note, sleep, spawn } from '../kernel/index.ts'
import type { FactEvent, Process } from '../kernel/index.ts'

const redis = algorithmNamed('redis-set-px') as AnyLock
const SHOWN = ['granted', 'write-sent', 'stopping', 'withdrew', 'restarted', 'finished']

const lineOf = (event: FactEvent): string | undefined => {
  if (event.kind === 'crashed') return event.stopped ?? 'crashed'
  if (event.kind === 'note') return event.text
  return SHOWN.includes(event.kind) ? event.kind : undefined
}

/** A run with a latency of 1 ms, and what happens to a node in it. */
const played = (input: Partial<PlanInput>, algorithm: AnyAlgorithm = redis) => {
  const facts: FactEvent[] = []
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: algorithm.name,
    clients: 1,
    rounds: 2,
    network: { latencyMs: { minMs: 1, maxMs: 1 } },
    ...input,
    workload: { workMs: 1_000, thinkMs: 500, ...input.workload },
  })
  const result = run(plan, { algorithm, fact: (event) => facts.push(event) })
  const of = (node: string): readonly string[] =>
    facts.flatMap((event) => {
      const line = event.node === node ? lineOf(event) : undefined
      return line === undefined ? [] : [`${event.atMs} ${line}`]
    })
  return { result, of, lines: of('client-1') }
}

const stop = (at: number, more = {}) => ({ kind: 'stop', node: 'client-1', at, ...more }) as const

describe('a model that gets SIGTERM', () => {
  it('completes its work, begins no other, and exits', () => {
    const { lines, result } = played({ faults: [stop(100)] })
    expect(lines).toEqual([
      '2 granted',
      '100 stopping',
      '1004 write-sent',
      '1008 withdrew',
      '1008 exited',
    ])
    expect([result.why, result.remarks]).toEqual(['finished', []])
  })

  it('is killed if its work takes longer than the grace period', () => {
    const { lines } = played({ faults: [stop(100, { graceMs: 300 })] })
    expect(lines).toEqual(['2 granted', '100 stopping', '400 killed'])
  })

  it('exits at once between two rounds, and before it has started', () => {
    expect(played({ faults: [stop(1_200)] }).lines.slice(-2)).toEqual([
      '1200 stopping',
      '1200 exited',
    ])
    const late = played({ workload: { startMs: [900] }, faults: [stop(100)] })
    expect(late.lines).toEqual(['100 stopping', '100 exited'])
  })

  it('is replaced by a process that does the remaining rounds, and outlives the old grace period', () => {
    const { lines, result } = played({ faults: [stop(100, { graceMs: 1_500, restartMs: 92 })] })
    expect(lines.slice(4)).toEqual([
      '1008 exited',
      '1100 restarted',
      '1102 granted',
      '2104 write-sent',
      '2108 finished',
    ])
    expect(result.faultsOverAtMs).toBe(1_100)
  })

  it('is replaced also if it crashes in the grace period', () => {
    const crash = { kind: 'crash', node: 'client-1', at: 200 } as const
    const { lines, result } = played({ faults: [stop(100, { restartMs: 50 }), crash] })
    expect(lines.slice(1, 4)).toEqual(['100 stopping', '200 crashed', '250 restarted'])
    expect([lines.at(-1), result.why]).toEqual([expect.stringMatching(/finished$/), 'finished'])
  })

  it('exits only when it is no longer paused, but is killed during a pause', () => {
    const pause = { kind: 'pause', node: 'client-1', at: 1_100, forMs: 300 } as const
    const endWith = (graceMs: number) => played({ faults: [pause, stop(1_200, { graceMs })] }).lines
    expect([endWith(900).at(-1), endWith(50).at(-1)]).toEqual(['1400 exited', '1250 killed'])
  })

  it('ignores a second signal', () => {
    const { lines, result } = played({ faults: [stop(100), stop(200, { graceMs: 1 })] })
    expect([lines.at(-1), result.landed]).toEqual(['1008 exited', [0]])
  })

  it('lives until all clients of its process have completed their work', () => {
    const faults = [{ ...stop(100), node: 'client-2' }]
    const workload = { clientsPerProcess: 2, startMs: [0, 50], retryMs: 200 }
    const { of } = played({ clients: 2, workload, faults })
    expect(of('client-1').at(-1)).toBe('1008 exited')
    expect(of('client-2')).toEqual([
      '100 stopping',
      expect.stringMatching(/^\d{3} withdrew$/),
      '1008 exited',
    ])
  })

  it('completes its transaction if it is a coordinator', () => {
    const at = { node: 'client-1', event: 'transaction-began' } as const
    const { lines, result } = played(
      { faults: [{ kind: 'stop', node: 'client-1', at }] },
      algorithmNamed('two-phase-commit'),
    )
    expect(lines.at(-1)).toMatch(/^\d\d? exited$/)
    expect(result.verdicts.filter(({ verdict }) => verdict === 'violated')).toEqual([])
  })

  it('is killed if it is a job that goes on for ever', () => {
    const faults = [{ ...stop(100, { graceMs: 300 }), node: 'sweeper' }]
    const { of } = played({ faults }, algorithmNamed('db-insert-sweeper'))
    expect(of('sweeper')).toEqual(['100 stopping', '400 killed'])
  })
})

describe('the code of a model', () => {
  const besides = (background: (me: Client<Needs, unknown>) => Process): AnyLock =>
    changedLock(redis, {
      *open(me) {
        yield* spawn('background', background(me as Client<Needs, unknown>))
      },
    })
  const faults = [stop(500, { restartMs: 92 })]

  it('reads `me.stopping`, which is false again in the next process', () => {
    const lock = besides(function* (me) {
      for (;;) {
        yield* sleep(400)
        yield* note(`is ${me.stopping}`)
      }
    })
    const notes = played({ faults }, lock).lines.filter((line) => line.includes(' is '))
    expect(notes).toEqual(['400 is false', '800 is true', '1500 is false', '1900 is false'])
  })

  it('waits with `me.untilStopping()`, also if the signal has come before', () => {
    const lock = besides(function* (me) {
      yield* me.untilStopping()
      yield* sleep(10)
      yield* me.untilStopping()
    })
    const notes = played({ faults }, lock).lines.filter((line) => line.includes('handles'))
    expect(notes).toEqual(['500 handles SIGTERM', '510 handles SIGTERM'])
  })
})

describe('a plan that stops a server', () => {
  it('is refused with the fault to use instead', () => {
    expect(() => played({ faults: [{ ...stop(0), node: 'redis' }] })).toThrow(
      'faults.0: redis is a server, and "stop" is only for client-1; to restart a server, use "crash" with "forMs"',
    )
  })
})
