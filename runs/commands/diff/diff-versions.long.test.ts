import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import { repaired, original, throwing } from '../../../test/support/helpers/edited-locks.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { comparedGuarantees, diffOutcome, sortedDifferences } from './diff-outcome.ts'
import { diff } from './diff-versions.ts'
import type { FoundDifference } from './diff-tasks.ts'
import { noShortcutsInTest } from '../../../test/support/runner/shortcuts/shortcuts.ts'

const blind = algorithmNamed('redis-blind-delete')

describe('diff', () => {
  it('finds what got worse', async () => {
    const versions = { before: original, after: blind }
    const result = await diff(versions, { seed: 0, runs: 60, guarantee: 'ownership' })
    expect(result.found).toMatchObject([{ failing: 'after', guarantee: 'ownership' }])
    expect(diffOutcome(result).exitCode).toBe(1)
  })

  it('finds nothing between a lock and itself', async () => {
    const result = await diff(
      { before: original, after: { ...original } as AnyLock },
      { seed: 0, runs: 100 },
    )
    expect(result).toMatchObject({ found: [], runs: 100, stopped: 'runs' })
    expect(diffOutcome(result).exitCode).toBe(0)
  })

  it('does not say that a lock is no worse if its own code fails', async () => {
    const result = await diff({ before: original, after: throwing }, { seed: 0, runs: 20 })
    expect(diffOutcome(result).exitCode).toBe(2)
  })

  const refusing: AnyLock = {
    ...original,
    *acquire() {
      return undefined
    },
  }

  it('does not say so either if no client ever got the lock', async () => {
    const versions = { before: original, after: refusing } as const
    const result = await diff(versions, { seed: 0, runs: 20, guarantee: 'ownership' })
    expect(diffOutcome(result)).toMatchObject({ exitCode: 4 })
  })

  it('nor if the old version violated what the new one never tested', async () => {
    const claims = [{ guarantee: 'exclusion/effect', from: 'its users' }] as const
    const versions = { before: { ...original, claims }, after: { ...refusing, claims } } as const
    const result = await diff(versions, { seed: 0, runs: 20, guarantee: 'exclusion/effect' })
    expect(result.found).toMatchObject([{ failing: 'before' }])
    expect(diffOutcome(result)).toMatchObject({ exitCode: 4 })
  })

  it('ends at its time limit, but not before the first runs', async () => {
    const result = await diff(
      { before: original, after: repaired },
      { seed: 0, runs: 1e9, timeMs: 1, guarantee: 'ownership' },
    )
    expect(result.stopped).toBe('time')
    expect(result.runs).toBe(200)
  })

  it('ends when it is interrupted, and keeps what was run', async () => {
    noShortcutsInTest()
    const controller = new AbortController()
    const result = await diff(
      { before: original, after: repaired },
      {
        seed: 0,
        runs: 1e9,
        signal: controller.signal,
        progress: ({ runs }) => runs > 0 && controller.abort(),
      },
    )
    expect(result).toMatchObject({ stopped: 'interrupted', runs: 200 })
  })

  it('compares the order of tokens even if the lock documents nothing', () => {
    const plain = { ...original, claims: [] }
    const withTokens = { ...repaired, claims: [] }
    expect(comparedGuarantees({ before: plain, after: plain })).not.toContain('fencing')
    expect(comparedGuarantees({ before: plain, after: withTokens })).toContain('fencing')
  })

  it('does not praise a version for a guarantee that it violates with other plans', () => {
    const found = [
      { failing: 'after', guarantee: 'ownership' },
      { failing: 'before', guarantee: 'ownership' },
      { failing: 'before', guarantee: 'fencing' },
    ] as FoundDifference[]
    expect(
      sortedDifferences(found, {
        before: algorithmNamed('redlock'),
        after: algorithmNamed('redlock'),
      }).found,
    ).toEqual([found[0], found[2]])
  })

  it('refuses a parameter that one of the versions does not have', async () => {
    const request = { seed: 0, runs: 1, parameters: { nope: 1 } }
    await expect(diff({ before: original, after: blind }, request)).rejects.toThrow(
      'no parameter "nope"',
    )
  })
})
