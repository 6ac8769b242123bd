/** What people ask of `fuzz` and `run`, and the answer that they must get. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import { commandIn } from '../support/helpers/command-in.ts'
import { redisOf } from '../support/helpers/edited-locks.ts'
import { beyondScreen, locksim } from '../support/helpers/on-a-page.ts'
import { belowVerdicts, headlineIn } from '../support/helpers/report-parts.ts'
import { lockNamed, namesOf, referenceIn, unwrapped } from './answer-of.ts'
import { answersOn } from './saved-answers.ts'

const answerOf = answersOn('questions')
const example = (name: string) =>
  readFileSync(join(import.meta.dirname, '../examples', name), 'utf8')

describe('is my ordinary Redis lock safe?', () => {
  it('has the pause even if the campaign is too short to meet it', async () => {
    const { limits } = answerOf(await lockNamed('redis-set-px'), { runs: 1 })
    expect(namesOf(limits)).toEqual(['long-work', 'late', 'forgets', 'failover', 'clock'])
  })

  it('has only the limits that the faults allow', async () => {
    const lock = await lockNamed('redis-set-px')
    expect(namesOf(answerOf(lock, { runs: 200, faults: ['pause'] }).limits)).toEqual(['late'])
    expect(answerOf(lock, { runs: 200, faults: [] }).limits).toEqual([])
  })

  it('changes when the store checks tokens, and promises no tokens against lost data', async () => {
    const { limits, defects, screen } = answerOf(await lockNamed('tokens.sim.mjs'), {
      runs: 200,
      fencing: 'all',
    })
    expect([namesOf(defects), namesOf(limits)]).toEqual([[], ['forgets', 'failover']])
    expect(unwrapped(screen)).toMatch(
      / ! tokens: no defect found .* data, if forgets redis restarts/,
    )
    expect(limits.map(({ repair }) => repair.text).join()).not.toContain('token')
    expect(limits.some(({ anyLease }) => anyLease)).toBe(false)
  })

  it('protects the data with tokens, as long as its servers lose nothing', async () => {
    const service = { persistence: 'always', replication: 'none' }
    const project = commandIn({
      'fenced-lock.ts': example('fenced-lock.ts'),
      'fenced-lock.sim.ts': `${example('fenced-lock.sim.ts')}export const locksim = ${JSON.stringify({ service })}`,
    })
    const line = 'fuzz ./fenced-lock.sim.ts --runs 50 --fencing all'
    const { code, out, err, text } = await project.locksim(`${line} --html pages`)
    const answer = 'fenced-lock: no defect found, and it protected your data in these runs'
    expect(text).toMatch(new RegExp(` ✓ ${answer}`))
    expect(text).toContain('50 random runs with persistence=always, replication=none')
    expect(readFileSync(join(project.folder, 'pages/index.html'), 'utf8')).toContain(answer)
    expect([code, err, beyondScreen(belowVerdicts(out))]).toEqual([0, '', []])
    expect(await project.locksim(`${line} --service persistence=none`)).toMatchObject({
      code: 1,
      text: expect.stringMatching(/^! .*restarts/),
    })
  })
})

describe('does my renewal work?', () => {
  it.each(['no-renewal.mjs#published', 'renewed-once.mjs#published'])(
    '%s fails without any fault',
    async (name) => {
      const { defects, screen } = answerOf(await lockNamed(name), { runs: 200 })
      expect(defects).toMatchObject([{ ending: { name: 'not-renewed' }, anyLease: false }])
      expect(unwrapped(screen)).toMatch(
        / ✗ \S+ violates mutual exclusion: client-\d loses the lock 10 s into its work\. This is a defect\. No fault is needed/,
      )
    },
  )

  it('shows the bare PEXPIRE with its line and its reply', async () => {
    const { screen } = answerOf(await lockNamed('bare-pexpire.sim.mjs'), { runs: 50 })
    expect(headlineIn(screen)).toBe(
      'bare-pexpire violates ownership: client-1 renews the lock of client-2.',
    )
    expect(screen).toMatch(/PEXPIRE my-lock 10000 \(line 27\) → 1[^]*lock\.mjs:27/)
  })

  it('is found although a store that checks tokens hides the harm', async () => {
    const broken = await lockNamed('no-renewal.mjs#published')
    const fenced = {
      ...broken,
      gives: () => ({ token: true, validity: false }),
      *acquire(...given: Parameters<AnyLock['acquire']>) {
        const held = yield* (broken as AnyLock).acquire(...given)
        const counted = held && (yield* redisOf(given[0]).incr('token'))
        return counted?.ok === true ? { ...held, token: counted.value } : undefined
      },
    }
    expect(namesOf(answerOf(fenced, { runs: 50, fencing: 'all', faults: [] }).defects)).toEqual([
      'not-renewed',
    ])
  })
})

describe('the search for a defect', () => {
  it('does not stop at a limit with --until defect', async () => {
    const lock = referenceIn('redbeat-extend.mjs#published')
    const { out } = await locksim(['fuzz', lock, '--until', 'defect', '--workers', '1', '--json'])
    const { found, runs } = JSON.parse(out) as { runs: number; found: readonly object[] }
    expect(found[0]).toMatchObject({ ending: { name: 'renews-other', isDefect: true } })
    expect(runs).toBeLessThan(10_000)
  })
})

describe('what do I change?', () => {
  it('is to compare the owner if the release is a plain DEL, which is shown with its line', async () => {
    const lock = referenceIn('plain-del.sim.mjs')
    const { out } = await locksim(['fuzz', lock, '--until', 'defect', '--faults', 'pause'])
    const text = unwrapped(out)
    expect(text).toMatch(/ ✗ plain-del violates ownership: client-\d removes the lock of client-\d/)
    expect(text).toMatch(/DEL my-lock \(line 40\) → 1 the lock was held by client-2/)
    expect(text).toContain('fix: compare the owner and delete in one step')
  })

  it.each([
    ['que-pool', /pg_advisory_unlock 'lock' \(line \d+\) → false.* fix: unlock on the connection/],
    ['goodjob-twice', /pg_advisory_unlock 'lock' \(line \d+\) → true.* fix: unlock as often/],
  ])(
    'for %s is not a TTL, and the story of a run has the reply that explains it',
    async (name, expected) => {
      const { out } = await locksim([
        'run',
        referenceIn(`${name}.mjs#published`),
        '--scenario',
        'calm',
      ])
      expect(unwrapped(out)).toMatch(expected)
      expect(out).not.toContain('TTL')
    },
  )

  it('is a setting of the lock only if that was tried', async () => {
    const { defects } = answerOf(await lockNamed('kubernetes-lease'), { runs: 500 })
    expect(defects[0]?.repair).toMatchObject({ options: '--set releaseLooks=true' })
    expect(defects[0]?.repair.triedIn).toBeGreaterThan(2)
  })
})
