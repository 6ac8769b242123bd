/** The requests that the options of `fuzz`, `check` and `diff` give. Nothing is run. */

import { describe, expect, it } from 'vitest'
import { campaignOptionsOf } from '../../runs/commands/fuzz/campaign-options.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { typedFor } from '../../test/support/helpers/typed-line.ts'
import { askCheck } from './ask-check.ts'
import { askDiff } from './ask-diff.ts'
import { askFuzz, fuzzOptions } from './ask-fuzz.ts'
import { command as check } from '../commands/check.ts'
import { command as diff } from '../commands/diff.ts'
import { command as fuzz } from '../commands/fuzz.ts'
import { RUNS_MAX, RUNS_OF_EACH, RUNS_OF_ONE } from './fuzz-budget.ts'

describe('fuzz', () => {
  const asked = (line: string) => askFuzz(...typedFor(fuzz, line))

  it.each([
    ['redlock', { runs: RUNS_OF_ONE, seed: 0 }],
    ['redlock no-lock', { runs: RUNS_OF_EACH }],
    ['redlock --time 2s', { runs: RUNS_MAX, timeMs: 2_000 }],
    ['redlock --time 2s --until found', { runs: RUNS_OF_ONE, until: 'found' }],
    ['redlock --accept late,clock --accept forgets', { accept: ['late', 'clock', 'forgets'] }],
    [
      'redlock --faults pause --set ttlMs=3000',
      { faults: ['pause'], parameters: { ttlMs: 3_000 } },
    ],
    ['redlock --service persistence=always', { service: { persistence: 'always' } }],
  ])('%s asks for %j, as does the line that repeats it', async (line, expected) => {
    const { names, request } = await asked(line)
    expect(request).toMatchObject(expected)
    const again = await asked([...names, ...fuzzOptions(request)].join(' '))
    expect(campaignOptionsOf(again.request)).toEqual(campaignOptionsOf(request))
  })

  it.each([
    ['redlock', true, false],
    ['redlock no-lock', true, true],
    ['redlock no-lock --json', false, false],
    ['redlock --full', false, false],
    ['redlock --html pages', false, false],
    ['redlock --out found', false, false],
  ])('%s is brief: %s, and a table: %s', async (line, isBrief, isTable) => {
    expect(await asked(line)).toMatchObject({ isBrief, isTable })
  })
})

describe('check', () => {
  const asked = (line: string) => {
    const [[folder], options] = typedFor(check, line)
    return askCheck(folder, options)
  }

  it('leaves the seed and the runs to the record, and neither writes nor trusts unasked', () => {
    expect(asked('found --workers 3')).toStrictEqual({
      folder: 'found',
      workers: 3,
      update: false,
      trust: false,
    })
  })

  it('passes its options on', () => {
    expect(asked('--only a --only b --seed 0 --runs 9 --shard 1/2 --update')).toMatchObject({
      folder: 'test/corpus',
      only: ['a', 'b'],
      seed: 0,
      runs: 9,
      shard: '1/2',
      update: true,
    })
  })

  it.each([
    ['--json --github', 'use only one'],
    ['--shard 3/2', '--shard: found "3/2"'],
  ])('refuses %s', (line, message) => {
    expect(() => asked(line)).toThrow(message)
  })
})

describe('diff', () => {
  const versions = { before: algorithmNamed('redlock'), after: algorithmNamed('redis-set-px') }

  it.each([
    ['old new', { runs: RUNS_MAX, timeMs: 30_000, randomRunsMin: 150 }],
    ['old new --runs 9', { runs: 9 }],
    ['old new --time 1s', { runs: RUNS_MAX, timeMs: 1_000 }],
  ])('%s has the budget %j', (line, budget) => {
    expect(askDiff(versions, typedFor(diff, line)[1])).toEqual({ seed: 0, ...budget })
  })
})
