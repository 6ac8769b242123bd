/** The forms `withLock` and leader, and work in a transaction, as their users meet them. */

import { describe, expect, it } from 'vitest'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { FIRST, planScene } from '../../runs/plans/systematic/scene.ts'
import type { Scene } from '../../runs/plans/systematic/scene.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { examinedLock, sourceOfLock } from './examined-locks.ts'

const played = async (name: string, scene: Scene) => {
  const algorithm = await examinedLock(name)
  const { facts, result } = new Runner(algorithm).run(planScene(algorithm, scene, {}), 'requests')
  return {
    writers: facts.flatMap((one) => (one.kind === 'store-written' ? one.hold : [])),
    verdicts: Object.fromEntries(result.verdicts.map((one) => [one.guarantee, one.verdict])),
  }
}

const PAUSED: Scene = {
  scripts: [[{ workMs: 20_000 }], [{ atMs: 100, workMs: 4_000 }]],
  faults: [{ kind: 'pause', node: FIRST, at: 50, forMs: 11_000 }],
}

const runOf = (source: string, options = '--scenario calm') =>
  commandIn({ 'my.sim.mjs': source }).locksim(`run ./my.sim.mjs ${options}`)

describe('work whose lock reports a loss', () => {
  it('does not write after an abort, but does without a signal', async () => {
    expect((await played('wrappers#withSignal', PAUSED)).writers).toEqual([
      expect.stringMatching(/^client-2/),
    ])
    expect((await played('wrappers#repeatsInside', PAUSED)).verdicts['exclusion/effect']).toBe(
      'violated',
    )
  })

  it.each(['correct', 'byDeadline'])('is done in the next term of the leader %s', async (name) => {
    expect((await played(`elections#${name}`, PAUSED)).writers).toEqual([
      'client-2#1',
      'client-1#2',
    ])
  })
})

describe('work that fails', () => {
  const scripts = [[{ fails: 'before-write' }, { fails: 'after-write' }, {}]] as const

  it('has written only if it throws after its write', async () => {
    const { writers } = await played('wrappers#withSignal', { scripts })
    expect(writers).toEqual(['client-1#2', 'client-1#3'])
  })

  it('has not written if its transaction is rolled back', async () => {
    expect((await played('transactions#callers', { scripts })).writers).toEqual(['client-1#3'])
  })
})

describe("work in the lock's transaction", () => {
  it.each(['callers', 'timesOut'])('loses no write in a pause: %s', async (name) => {
    const { verdicts } = await played(`transactions#${name}`, PAUSED)
    expect(verdicts['exclusion/effect']).toBe('held')
  })

  it('is not safe by its declaration alone', async () => {
    const { limits } = examine(new Runner(await examinedLock('transactions#writesElsewhere')), {
      faults: ['crash', 'message'],
    })
    expect(limits).toContainEqual(expect.objectContaining({ guarantee: 'exclusion/effect' }))
  })

  const ON_KNEX = `import knex from 'knex'
const db = knex({ client: 'pg', connection: 'postgres://app@postgres/app' })
export const locksim = { worksInTransaction: true }
export const withLock = (name, work) =>
  db.transaction((tx) => tx.raw('SELECT pg_advisory_xact_lock(1)').then(() => work(tx)))`

  it('runs on knex, and says what it assumes', async () => {
    const { code, text } = await runOf(ON_KNEX, '--scenario gc-pause')
    expect(text).toContain('assumes work that writes only through its transaction')
    expect(code).toBe(0)
  })

  it('is refused if the work gets no transaction', async () => {
    const { code, err } = await runOf(ON_KNEX.replace('work(tx)', 'work()'))
    expect(err).toContain('call work(client)')
    expect(code).toBe(2)
  })
})

describe('a module', () => {
  it.each([
    ['withLock release', 'it mixes forms: release, and withLock'],
    ['withLock campaign resign', 'it mixes forms: withLock, and campaign and resign'],
    ['campaign', 'no function "resign"'],
    ['lock', 'no function "acquire"'],
  ])('that exports %s is refused with the forms that exist', async (names, why) => {
    const { code, err } = await runOf(names.replaceAll(/\w+/g, 'export const $& = () => {};'))
    expect(err).toContain(why)
    expect(err).toMatch(/acquire\(name\).*register.*withLock\(name, work\).*campaign.*due/s)
    expect(code).toBe(2)
  })

  it('with withLock beside acquire and release gets a warning', async () => {
    const { code, text } = await runOf(
      `${sourceOfLock('renewal-works')}export const withLock = () => {}`,
    )
    expect(text).toContain('locksim tests acquire and release, but not withLock')
    expect(code).toBe(0)
  })

  it('with withLock and due is a scheduler', async () => {
    const { text } = await runOf(
      `${sourceOfLock('late-reply')}export const due = { everyMs: 60_000 }`,
      '--scenario calm --full',
    )
    expect(text).toMatch(/\bonce (held|violated)/)
  })
})
