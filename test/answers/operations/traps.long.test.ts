/** The ways in which a search for wrong data goes wrong itself. */

import { join } from 'node:path'
import { fuzzHere, loadAlgorithms } from 'locksim'
import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { prepareReport } from '../../../bin/results/fuzz-input.ts'
import { answered } from '../../../runs/commands/fuzz/fuzz-outcome.ts'
import type { FuzzRequest } from '../../../runs/commands/fuzz/fuzz-request.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { evenlyOf } from '../../../runs/plans/systematic/operation/swept-jobs.ts'
import { fuzzBrief } from '../../../runs/output/text/fuzz-brief.ts'
import { plainStyle } from '../../../runs/output/text/style.ts'
import { runTrial } from '../../../runs/engine/runner/trial.ts'
import { checkersOf } from '../../../runs/engine/workloads/index.ts'
import { widest } from '../../support/helpers/on-a-page.ts'

const load = async (name: string): Promise<AnyAlgorithm> => {
  const reference = name.includes('#')
    ? `${name.includes('/') ? '' : 'apps/'}${name.replace('#', '.sim.mjs#')}`
    : `traps.sim.mjs#${name}`
  const [operation] = await loadAlgorithms([join(import.meta.dirname, reference)])
  return operation as AnyAlgorithm
}

const fuzzed = async (name: string, more: Partial<FuzzRequest> = {}) => {
  const request = { runs: 10, seed: 0, until: 'defect', ...more } as const
  const result = answered(fuzzHere(await load(name), request))
  const [top] = result.answer.findings
  const page = fuzzBrief(prepareReport(result, request), plainStyle)
  const { exitCode } = result.answer
  return {
    result,
    exitCode,
    page,
    text: page.replaceAll(/\s+/g, ' '),
    found: top && `${top.guarantee} ${top.ending?.name}`,
  }
}

describe('correct code is not accused', () => {
  it('if a job throws after its write was applied', async () => {
    const operation = await load('atomic')
    const at = { node: 'client-1', event: 'job-asks' } as const
    const lost = { kind: 'message', action: 'lose', from: 'database', to: 'client-1', at } as const
    const outcomes: string[] = []
    const { verdicts } = runTrial(
      new Runner(operation),
      { faults: [lost] },
      {
        checkers: checkersOf(operation),
        fact: (one) => one.kind === 'job-ended' && outcomes.push(one.outcome),
      },
    )
    expect(outcomes.sort()).toEqual(['ok', 'unknown'])
    expect(verdicts[0]).toMatchObject({ guarantee: 'invariant', verdict: 'held' })
  })

  it('if the database is down for good, so that the invariant cannot read', async () => {
    const operation = await load('atomic')
    const down = { kind: 'crash', node: 'database', at: 100 } as const
    const { verdicts } = runTrial(
      new Runner(operation),
      { faults: [down] },
      { checkers: checkersOf(operation) },
    )
    expect(verdicts[0]).toMatchObject({
      verdict: 'inconclusive',
      evidence: 'the run ended before the invariant',
    })
  })

  it('if its data are in Redis, which then loses nothing', async () => {
    const { exitCode, text } = await fuzzed('dataInRedis')
    expect(exitCode).toBe(0)
    expect(text).toContain('redis never lost a key, not even a lock')
    expect(text).toMatch(/not tried a Redis that loses its locks, a Redis failover/)
  })

  it('if its data expire on purpose', async () => {
    const { exitCode, text } = await fuzzed('sessions')
    expect(exitCode).toBe(0)
    expect(text).toMatch(/so only shorter faults were tried.* longest pause 90 s/)
  })

  it('if its jobs wait for a key that is declared to stay', async () => {
    expect((await fuzzed('throttle', { faults: [] })).exitCode).toBe(0)
  })

  it('if its second job needs the first', async () => {
    expect((await fuzzed('refund')).exitCode).toBe(0)
  })
})

describe('the sweep finds', () => {
  it.each([
    ['a lease that no key shows', 'rowLease', 'invariant late'],
    [
      'a mistake across Redis, PostgreSQL and HTTP, after a setup',
      'charge#faulty',
      'invariant interrupted',
    ],
    ['a semaphore that needs seven jobs to overflow', 'sixPermits', 'invariant late'],
    ['a MULTI that is sent again after a lost reply', 'transfer#half', 'invariant interrupted'],
    ['a write between the read and the write of the next holder', 'balance#half', 'invariant late'],
    ['work that just outlasts its lease', 'longWork', 'invariant race'],
    ['a lock that is never released', 'releasesOtherKey', 'progress race'],
    ['a connection that breaks between two requests', 'otherConnection', 'invariant interrupted'],
    ['a pause before the job reads its clock', 'lateDate', 'invariant race'],
    ['a release that is sent again', 'blindRelease', 'invariant interrupted'],
    ['keys in opposite order', 'transfer#faulty', 'progress race'],
    ['a release before the commit', 'late-commit#faulty', 'invariant race'],
    ['a race that only the seventh job has', 'lastItem', 'invariant race'],
    ['a lock that a crash leaves for ever', 'withoutTtl', 'progress interrupted'],
    ['two jobs that both take over the lock of a dead one', 'takeover', 'invariant interrupted'],
    [
      'a retry after a timeout that is longer than the lease',
      'retriesAfterTimeout',
      'invariant late',
    ],
    ['an assertion that the invariant does not await', 'unawaitedAssertion', 'invariant race'],
  ])('%s', async (_what, name, expected) => {
    const { found, exitCode, result, page, text } = await fuzzed(name)
    expect([found, exitCode, result.runs]).toEqual([expected, 1, 0])
    expect(text).not.toContain('no defect found')
    expect(widest(page)).toBeLessThanOrEqual(80)
    expect(page.match(/^ *[\d,]+ [ ▶✗⊘] /gm)?.length).toBeLessThanOrEqual(14)
  })

  it('as many pairs as it has time for, writes first', () => {
    const numbers = Array.from({ length: 100 }, (_, index) => index)
    expect(evenlyOf(numbers, 6, (one) => one >= 98)).toEqual([0, 25, 49, 74, 98, 99])
    expect(evenlyOf(numbers, 200, () => false)).toEqual(numbers)
  })
})

describe('a green result', () => {
  it('says what it assumes, and how much it has tested', async () => {
    const { text, result } = await fuzzed('atomic')
    expect(result.answer.warnings).toEqual([])
    expect(text).toMatch(/^✓ invariant held: .* ✓ traps: its invariant held in these runs/)
    expect(text).toMatch(
      /jobs \d+ of \d+ returned.* 0 runs ended before the invariant longest pause 1,200 s/,
    )
    expect(text).toContain('not tested whether interrupted work is done in the end')
    expect(text).toContain(
      'accepted no known limitations kept its data PostgreSQL never lost a commit',
    )
  })

  it('warns of an invariant that accepts a lost update, or that reads nothing', async () => {
    const weak = await fuzzed('weak', { faults: [] })
    expect(weak.exitCode).toBe(0)
    expect(weak.text).toMatch(/may be too weak: after two jobs it read 990 .* it reads 980/)
    const { text } = await fuzzed('readsNothing', { faults: [] })
    expect(text).toContain('the invariant reads no data')
    expect(text).toContain('jobs write to PostgreSQL, which the invariant does not read')
  })

  it('needs each failure to be accepted, and names them', async () => {
    const some = await fuzzed('mail', { faults: ['crash'], accept: ['interrupted'] })
    expect([some.found, some.exitCode]).toEqual(['invariant forgets', 1])
    const all = await fuzzed('mail', { faults: ['crash'], accept: ['interrupted', 'forgets'] })
    expect([all.exitCode, all.result.runs]).toEqual([0, 10])
    expect(all.text).toContain('accepted interrupted, forgets (it does go wrong then)')
    await expect(fuzzed('mail', { accept: ['race'] })).rejects.toThrow('cannot be accepted')
  })
})

it.each(['forgetsUnknown', 'countsEveryJob'])(
  'first says that the invariant of %s forgets unknown outcomes',
  async (name) => {
    const { text, exitCode } = await fuzzed(name)
    expect(exitCode).toBe(1)
    expect(text).toMatch(/\? the invariant may be wrong: .*'unknown' . traps violates/)
    expect(text).not.toContain('is a defect')
    expect(text).toMatch(/fix: if the work .* your code has to do that later. If not, assert/)
  },
)

describe('an invariant that waits', () => {
  const only = { runs: 1, faults: ['message'] } as const

  it('finds a claim that is never given back, and is not blamed for it', async () => {
    const { found, text } = await fuzzed('advice/recovery#expireClaim', only)
    expect(found).toBe('invariant interrupted')
    expect(text).toContain('This is a defect: your data go wrong when a connection breaks')
    expect(text).not.toMatch(/may be wrong|assert a range|must allow/)
  })

  it('is judged in every run, and is not said to read nothing', async () => {
    const { exitCode, text } = await fuzzed('advice/recovery#readsAfterError', only)
    expect(exitCode).toBe(0)
    expect(text).toContain('not judged 0 runs')
    expect(text).not.toMatch(/reads no data|does not read|not tested/)
  })

  it('gets both readings if it passes with other outcomes after the same wait', async () => {
    const { text } = await fuzzed('advice/recovery#undecided', only)
    expect(text).toMatch(/Either your data go wrong .*, or the invariant must allow/)
  })

  it.each([
    ['pollsForEver', /within 2 hours \(recovery.sim.mjs:\d+\); its last request was "SELECT/],
    ['hangs', /within 30 days \(recovery.sim.mjs:\d+\)/],
  ])('is inconclusive, with its line, if it %s', async (name, where) => {
    const { exitCode, text } = await fuzzed(`advice/recovery#${name}`, only)
    expect(exitCode).toBe(4)
    expect(text).toMatch(/^\? invariant inconclusive.* the invariant did not end/)
    expect(text).toMatch(where)
  })
})

it.each([
  ['wrongAlone', 'with one job and no fault, the invariant failed: it returned false'],
  ['brokenSetup', 'setup threw: division by zero'],
  ['withoutInvariant', 'no function "invariant"'],
])('refuses the module %s', async (name, message) => {
  await expect(load(name)).rejects.toThrow(message)
})
