/** `diff` and `check` understand edits: a repair that uncovers another defect, and new or lost tokens. */

import { describe, expect, it } from 'vitest'
import { checkedVersion } from '../support/helpers/checked-version.ts'
import { diffOn } from '../support/helpers/compared-versions.ts'
import { locksim } from '../support/helpers/on-a-page.ts'
import { randomRuns } from '../support/runner/search/random-runs.ts'
import { referenceIn, unwrapped } from './answer-of.ts'

const runs = {
  model: randomRuns({ ci: 200, search: 600 }),
  realCode: randomRuns({ ci: 40, search: 200 }),
  check: randomRuns({ ci: 10, search: 200 }),
}

const versionsOf = (before: string, after: string) =>
  [referenceIn(before), referenceIn(after)] as const
const NEW_TOKENS = versionsOf('renewing.sim.mjs', 'tokens.sim.mjs')
const NEW_EXPIRY = versionsOf('dynamo-nowait.mjs#published', 'dynamo-nowait.mjs#repaired')

describe('diff', () => {
  it('does not fail for a defect that the repair uncovers, nor for the limits of a lease', async () => {
    const { code, text } = await diffOn(NEW_EXPIRY, `--runs ${runs.model}`, ['cut-off'])
    expect(text).toMatch(/a defect that was hidden in \S+ client-1 does not renew its lease/)
    expect(text).toContain('a new limitation: two clients get in when the holder cannot reach')
    expect(code).toBe(0)
  })

  it('calls new tokens a change, and lost ones a regression', async () => {
    const flags = `--runs ${runs.realCode} --faults pause`
    expect(await diffOn(NEW_TOKENS, flags)).toMatchObject({
      code: 0,
      text: expect.stringContaining('new: it gives fencing tokens'),
    })
    expect(await diffOn(NEW_TOKENS.toReversed(), flags)).toMatchObject({
      code: 1,
      text: expect.stringContaining('no longer gives fencing tokens'),
    })
  })

  it('shows with --fencing all that tokens end the harm of a pause, but not that of lost data', async () => {
    const flags = `--runs ${runs.realCode} --fencing all --faults pause,crash,failover`
    const { code, text } = await diffOn(NEW_TOKENS, flags, ['late', 'forgets', 'failover'])
    expect(text).toMatch(
      /no longer found:.* ✓ the old version’s failure: two clients get in when a client is paused/,
    )
    expect(text).not.toMatch(/✓ two clients get in when (redis restarts|a replica)/)
    expect(code).toBe(0)
  })

  it('finishes examining its candidate when the time is over', async () => {
    const versions = versionsOf('renewing.sim.mjs', 'plain-del.sim.mjs')
    const { code, out } = await locksim(['diff', ...versions, '--time', '1ms', '--workers', '1'])
    expect(unwrapped(out)).toContain('it has a defect (a request ends a lock that is not its own)')
    expect(code).toBe(1)
  })
})

describe('check', () => {
  const checked = async ([before, after]: readonly [string, string]) => ({
    before: await checkedVersion(before, runs.check, { effort: 0 }),
    after: await checkedVersion(after, runs.check, { effort: 0 }),
  })

  it('calls new tokens a change, and lost ones a regression', async () => {
    const { before, after } = await checked(NEW_TOKENS)
    const { differences, notes } = after.check(before.record())
    expect(differences).toEqual([])
    expect(notes.join()).toContain('new: it gives fencing tokens')
    expect(before.check(after.record()).differences).toContainEqual(
      expect.objectContaining({ message: expect.stringContaining('no longer gives tokens') }),
    )
  })

  it('finds a new defect, although its guarantee was violated before', async () => {
    const { before, after } = await checked(
      versionsOf('redbeat-error.mjs#repaired', 'redbeat-error.mjs#published'),
    )
    expect(after.check(before.record()).differences[0]).toMatchObject({
      message: expect.stringContaining('a new defect, without-lock: '),
      repair: { text: expect.stringContaining('count an error, a timeout or a late answer') },
    })
  })

  it('names the repair, and does not blame the defect that it uncovers', async () => {
    const { before, after } = await checked(NEW_EXPIRY)
    const { differences, notes } = after.check(before.record())
    expect(notes.join()).toMatch(/no longer found.* the lock of a dead client does not end/)
    expect(differences.filter(({ kind }) => kind === 'broken' || kind === 'fails')).toEqual([])
  })
})
