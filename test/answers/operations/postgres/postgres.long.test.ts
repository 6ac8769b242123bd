/** Answers that depend on what happens inside PostgreSQL: stalled statements, deadlocks, replicas, and other plans. */

import { describe, expect, it, vi } from 'vitest'
import type { AnyAlgorithm, Operation } from '#algorithms'
import type { TraceEvent } from '#sim'
import { jobErrorsText } from '../../../../runs/engine/requests/job-errors.ts'
import { run, Runner } from '../../../../runs/engine/runner/runner.ts'
import { formatRun } from '../../../../runs/api/format-run.ts'
import { toBeNoWorseThan } from '../../../../runs/api/vitest/to-be-no-worse-than.ts'
import { toHold } from '../../../../runs/api/vitest/to-hold.ts'
import { currentHost } from '../../../../runs/engine/plan/host.ts'
import { answerRun } from '../../../../runs/explain/answer/run-answer.ts'
import { examine } from '../../../../runs/explain/examine/examine.ts'
import { jobScene, planJobScene } from '../../../../runs/plans/systematic/operation/job-scenes.ts'
import { loadAlgorithms } from '../../../../runs/user-code/load/load-locks.ts'
import { CASES } from '../advice/cases.ts'
import { POSTGRES_TRUTH, referenceTo } from './truth.ts'

const load = async (name: string) => (await loadAlgorithms([referenceTo(name)]))[0] as AnyAlgorithm

const examined = async (name: string) =>
  examine(new Runner(await load(name)), {
    endsAtDefect: true,
    faults: ['pause', 'disk', 'stall', 'lag'],
    effort: 0,
  })

const played = async (name: string, scene = jobScene(1, [0]), stated = {}) => {
  const algorithm = (await load(name)) as Operation
  const events: TraceEvent[] = []
  const result = run(planJobScene(algorithm, scene, stated), {
    algorithm,
    record: (one) => events.push(one),
  })
  return { result, events, answer: answerRun(result, { effort: 'defects' }) }
}

const warningsOf = async (...given: Parameters<typeof played>) =>
  (await played(...given)).answer.warnings.join('\n')

/** `advice.long` sweeps these. */
const ADVISED = Object.values(CASES).flatMap(({ before, after }) => [before, after])

it.each(Object.entries(POSTGRES_TRUTH).filter(([name]) => !ADVISED.includes(`postgres/${name}`)))(
  '%s is %s after the systematic runs',
  async (name, truth) => {
    const { defects, limits, caveats } = await examined(name)
    const answer = defects[0]?.ending ?? limits[0]?.ending ?? (caveats ? 'warned of' : 'green')
    expect(answer).toBe(truth === 'red' ? 'race' : truth)
  },
)

describe('a lock', () => {
  it.each([
    ['oneStatement', 'stall'],
    ['onReplica', 'lag'],
  ])('%s has a defect that needs a %s, and its repair has none', async (name, kind) => {
    expect((await examined(`locks#${name}`)).defects[0]?.plan.faults).toMatchObject([{ kind }])
    expect((await examined(`locks#${name}Fixed`)).defects).toEqual([])
  })
})

it('the story shows where a statement stalls, and when it goes on', async () => {
  const { result, events } = await played('statements#seat', CASES.lockThenRead.scene as never)
  expect(formatRun(result, { events })).toMatch(
    /job 1’s SELECT stalls for 200 ms after its snapshot[^]*job 2 +INSERT[^]*job 1 +SELECT.*\(stalled\)/,
  )
})

it('the story says which two writes shared a millisecond', async () => {
  const { result, events } = await played('times#millis', CASES.countVersions.scene as never)
  expect(formatRun(result, { events })).toMatch(/UPDATE[^]*this write shares a millisecond with/)
})

describe('a deadlock', () => {
  it('has both statements and their rows in the proof and in the story', async () => {
    const { result, events } = await played('deadlocks#keyOrder')
    expect(
      result.verdicts.find(({ guarantee }) => guarantee === 'progress')?.witness?.proof,
    ).toEqual([
      'Job 1 waited behind job 2 for the row (id)=(1) of tickets: INSERT INTO files VALUES ($1, 1, 1).',
      'Job 2 waited behind job 1 for the row (id)=(1) of runs: SELECT id FROM runs WHERE id = 1 FOR UPDATE.',
      'PostgreSQL aborted job 1 in a deadlock (40P01).',
    ])
    expect(formatRun(result, { events })).toMatch(
      /job 1 +waits behind job 2[^]*job 2 +waits behind job 1/,
    )
  })

  it('of a job with itself has the right statement for each row', async () => {
    const { result, events, answer } = await played('deadlocks#parallel', jobScene(1, []))
    const story = formatRun(result, { events })
    expect(answer.broken).toHaveLength(1)
    expect(story.match(/waits behind itself[^=]*=\((\d)\)[^+]*\+[^=]*=\s+\1/g)).toHaveLength(2)
  })

  it('is no defect if a fault has made it up', async () => {
    const { answer } = await played(
      'deadlocks#upgradeFixed',
      jobScene(1, [20], {
        faults: [
          { kind: 'pause', node: 'client-1', at: 12, forMs: 2_000 },
          { kind: 'refuse', node: 'database', error: '40P01', at: 0 },
        ],
      }),
    )
    expect(answer.broken).toEqual([])
  })
})

describe('the errors of jobs', () => {
  it.each([
    ['impatient', /^failed only beside others: \d+ × lock not available \(55P03\)$/],
    ['retried', /^caught: \d+ × deadlock \(40P01\)$/],
  ])('are counted for %s', async (name, text) => {
    expect(jobErrorsText((await examined(`deadlocks#${name}`)).sweep?.errors)).toMatch(text)
  })

  it('are in the answer on a single run', async () => {
    expect(await warningsOf('deadlocks#impatient')).toMatch(
      /only beside others: 1 × lock not available/,
    )
  })
})

describe('a warning', () => {
  it('names the line of a statement whose plan matters', async () => {
    expect((await examined('statements#claim')).caveats).toEqual([
      expect.stringMatching(/^statements\.sim\.mjs:\d+, "UPDATE tasks .* more than once/),
    ])
  })

  it.each([
    ['unnamed', /hosts db-replica and db .* readReplicas: \['db-replica'\]/],
    ['misspelled', /names db-replika, but .* db-replica:5432/],
    ['twoDatabases', /^the databases app and reports were treated as one/],
    ['oneServer', /^$/],
    ['staleFixed', /^$/],
  ])('on the hosts of %s matches %s', async (name, text) => {
    expect(await warningsOf(`replica#${name}`)).toMatch(text)
  })

  it('on a lock is also printed by a matcher that passes', async () => {
    const [lock, options] = [await load('locks#unnamed'), { under: [], runs: 8, effort: 0 }]
    const warn = vi.spyOn(currentHost(), 'warn').mockReturnValue()
    expect(toHold(lock, 'exclusion/effect', options).pass).toBe(true)
    expect(toBeNoWorseThan({ ...lock, name: 'next' }, lock, options).pass).toBe(true)
    expect(warn.mock.calls.join()).toMatch(/: the hosts .* next: the hosts /)
    warn.mockRestore()
  })

  it('says that a real synchronous replica can still lag', async () => {
    expect(await warningsOf('replica#stale', undefined, { replication: 'synchronous' })).toContain(
      'remote_apply',
    )
  })
})

describe('a read replica', () => {
  it('refuses writes', async () => {
    await expect(load('replica#writing')).rejects.toThrow(
      'cannot execute UPDATE in a read-only transaction',
    )
  })

  it('needs replication', async () => {
    await expect(played('replica#stale', undefined, { replication: 'none' })).rejects.toThrow(
      'leave out replication=none',
    )
  })
})

it.each([
  [{ kind: 'stall', node: 'client-1', after: 'lock', byMs: 5 }, 'use "pause" for a whole process'],
  [
    { kind: 'stall', node: 'database', from: 'database', after: 'lock', byMs: 5 },
    '"from" names the client',
  ],
  [{ kind: 'lag', node: 'database', forMs: 5 }, 'names them in readReplicas'],
])('the fault %j is an input error', async (fault, message) => {
  const scene = jobScene(1, [], { faults: [{ ...fault, at: 0 } as never] })
  await expect(played('statements#seat', scene)).rejects.toThrow(message)
})
