/** What the examination changes in the commands: limits that are accepted, records, and versions. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { LIMITS } from '../../runs/engine/endings/endings.ts'
import { checkedVersion } from '../support/helpers/checked-version.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { diffOn } from '../support/helpers/compared-versions.ts'
import { examineEdit } from '../support/helpers/examined-edit.ts'
import { realModule } from '../support/helpers/real-module.ts'
import { sourceOfLock } from './examined-locks.ts'

const WORKS = sourceOfLock('renewal-works')
const SWAPPED = sourceOfLock('renewal-swapped')
const accepting = (source: string, names: string) =>
  `${source}\nexport const locksim = { accepts: [${names}] }`

const NO_RENEWAL = WORKS.replace(
  /const timer = [^]*?\n {2}return/,
  'const timer = undefined\n  return',
)
/** Two defects of the name `ends-other`: in the release, and in a failed acquire. */
const BLIND_RELEASE = WORKS.replace('redis.eval(RELEASE, 1, name, owner)', 'redis.del(name)')
const BLIND_TWICE = BLIND_RELEASE.replace(
  'return false',
  'return redis.del(name).then(() => false)',
)

const recorded = async (source: string) => {
  const { folder, locksim } = commandIn({ 'my.sim.mjs': source })
  mkdirSync(join(folder, 'records'))
  expect(
    (await locksim('check records --only ./my.sim.mjs --runs 5 --effort 0 --update')).code,
  ).toBe(0)
  const checkWith = (text: string) => {
    writeFileSync(join(folder, 'my.sim.mjs'), text)
    return locksim('check records --trust')
  }
  /** Makes the record one of 0.2.0, which has digests only in its counterexamples. */
  const age = ({ hasDigests }: { hasDigests: boolean }): void => {
    const path = join(folder, 'records/my.sim.json')
    const record = JSON.parse(readFileSync(path, 'utf8'))
    const { seed, runs, guarantees } = record.verdicts
    record.verdicts = { locksim: '0.2.0', seed, runs, guarantees, endings: ['forgets', 'failover'] }
    if (!hasDigests) record.counterexamples = {}
    writeFileSync(path, JSON.stringify(record))
  }
  return { checkWith, age }
}

const moduleOf = (source: string) => realModule({ 'my.sim.mjs': source })
const checked = (source: string) => checkedVersion(moduleOf(source), 5)
const diffOf = (...sources: readonly string[]) =>
  diffOn(sources.map(moduleOf), '--runs 10 --faults pause')

describe('a correct lock', () => {
  it('gets the exit code 0 with the line that its first screen shows', async () => {
    const { folder, locksim } = commandIn({ 'my.sim.mjs': NO_RENEWAL })
    const first = await locksim('fuzz ./my.sim.mjs --runs 30 --effort 0')
    expect(first.code).toBe(1)
    expect(first.text).toMatch(
      / ! my: no defect found .* lease 10 s.* if long-work .* → renew the lease late /,
    )
    writeFileSync(
      join(folder, 'my.sim.mjs'),
      accepting(NO_RENEWAL, /accepts: \[(.*?)]/.exec(first.text)?.[1] ?? ''),
    )
    const second = await locksim('fuzz ./my.sim.mjs --runs 30 --effort 0')
    expect(second.text).toMatch(/ ✓ my: no defect found, and its known limitations are accepted/)
    expect(second.code).toBe(0)
  })

  it('fails for a limit that is not accepted, also with --until found', async () => {
    const { code, text } = await commandIn({}).locksim(
      'fuzz redis-set-px --runs 50 --until found --accept long-work,late,clock,forgets',
    )
    expect(text).toContain('Exit code 1, because of failover')
    expect(code).toBe(1)
  })

  it('gets a note on long work if the faults are chosen', async () => {
    const { code, text } = await commandIn({}).locksim('fuzz redis-set-px --runs 100 --faults disk')
    expect(text).toContain('a job of more than 10 s loses the lock (long-work); renew the lease')
    expect(code).toBe(0)
  })
})

describe('a defect', () => {
  it('cannot be accepted', async () => {
    const { locksim } = commandIn({ 'my.sim.mjs': accepting(SWAPPED, "'not-renewed'") })
    for (const line of ['fuzz ./my.sim.mjs', 'fuzz redlock --accept ends-other'])
      expect(await locksim(line)).toMatchObject({
        code: 2,
        err: expect.stringContaining('a defect cannot be accepted'),
      })
    expect(
      (await locksim(`fuzz redis-blind-delete --runs 20 --accept ${LIMITS.join()}`)).code,
    ).toBe(1)
  })

  it('does not hide another of the same name from check, and may move', async () => {
    const saved = (await checked(BLIND_RELEASE)).record()
    const moved = `\n\n${BLIND_RELEASE.replace('redis.del(name)', "redis.incr('count').then(() => redis.del(name))")}`
    expect((await checked(moved)).check(saved).differences).toEqual([])
    expect((await checked(BLIND_TWICE)).check(saved).differences[0]?.message).toContain(
      '(hands-off, acquire, no fault)',
    )
  })

  it('does not hide another of the same name from diff', async () => {
    expect(await diffOf(BLIND_RELEASE, BLIND_TWICE)).toMatchObject({
      code: 1,
      text: expect.stringContaining('client-2’s acquire sends DEL lock'),
    })
  })
})

describe('check', () => {
  it.each([
    ['long work no longer keeps the lock', NO_RENEWAL],
    [
      'the lease after a renewal has changed from 10 s to 5 s',
      WORKS.replace('owner, 10_000', 'owner, 5_000'),
    ],
  ])('fails if %s', async (words, source) => {
    const { differences } = await examineEdit(WORKS, source)
    expect(differences.map(({ message }) => message).join()).toContain(words)
  })

  it('only notes an accepts that has grown', async () => {
    expect(await examineEdit(WORKS, accepting(WORKS, "'late'"))).toEqual({
      differences: [],
      notes: [expect.stringContaining('its `accepts` has grown by late')],
    })
  })

  it('passes an unchanged lock whose defect only newer systematic runs show', async () => {
    const source = `${sourceOfLock('wrappers')}export const { withLock } = noFinally\n`
    const version = await checked(source)
    const { record, files } = version.record()
    // In the first edition of the systematic runs, no work failed.
    const older = {
      ...record,
      examination: 1,
      brokenRules: [],
      endings: LIMITS.filter((name) => record.endings?.includes(name)),
      guarantees: { ...record.guarantees, 'deadlock-freedom': 'held' as const },
    }
    const { differences, notes } = version.check({ record: older, files })
    expect(differences).toEqual([])
    expect(notes.join()).toMatch(/locksim finds more now: .*not-released/)
    const edited = { ...older, code: { ...record.code, ioredis: '1.0.0' } }
    expect(version.check({ record: edited, files }).differences[0]?.message).toMatch(
      /^your lock has changed .*not-released/,
    )
  })

  it('fails for a broken rule and a record of 0.2.0 only if the code has changed', async () => {
    const { checkWith, age } = await recorded(SWAPPED)
    age({ hasDigests: true })
    expect(await checkWith(SWAPPED)).toMatchObject({
      code: 0,
      text: expect.stringMatching(/locksim finds more now: .*not-renewed/),
    })
    expect(await checkWith(`${SWAPPED}// edited`)).toMatchObject({
      code: 1,
      text: expect.stringContaining('your lock has changed'),
    })
    age({ hasDigests: false })
    expect((await checkWith(SWAPPED)).out.split('\n')[0]).toContain('needs --update')
  })
})

describe('diff', () => {
  it('fails if long work no longer keeps the lock', async () => {
    expect(await diffOf(WORKS, NO_RENEWAL)).toMatchObject({
      code: 1,
      text: expect.stringMatching(
        /long work no longer keeps the lock.* fix: renew .* show: .* --plan /,
      ),
    })
  })

  it('does not call a repair worse because of long work, and fails only for another lease', async () => {
    const blind = NO_RENEWAL.replace('redis.eval(RELEASE, 1, name, owner)', 'redis.del(name)')
    const { code, text } = await diffOf(blind, NO_RENEWAL.replace('10_000', '8_000'))
    expect(text).toMatch(
      /needs a review.* the lease has changed from 10 s to 8 s.* no longer found: ✓ .*client-/,
    )
    expect(code).toBe(1)
  })
})

it('limit names the lease that a renewal sets', async () => {
  const { text } = await commandIn({ 'my.sim.mjs': sourceOfLock('short-renewal') }).locksim(
    'limit ./my.sim.mjs --pause 10s',
  )
  expect(text).toMatch(/a TTL of 1[23] s in each renewal.* 5 s after a renewal/)
})
