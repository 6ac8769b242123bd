/** `diff` and `check` understand edits: a repair that uncovers another defect, and new or lost tokens. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commandIn } from '../helpers/command-in.ts'
import { locksim } from '../helpers/on-a-page.ts'
import { randomRuns } from '../runner/search/random-runs.ts'
import { referenceIn, unwrapped } from './answer-of.ts'
import { diffWith } from './repair-pairs.ts'

const runs = {
  model: randomRuns({ ci: 200, search: 600 }),
  realCode: randomRuns({ ci: 40, search: 200 }),
  check: randomRuns({ ci: 10, search: 200 }),
}

const diff = diffWith(runs)

describe('diff', () => {
  it('does not fail for a defect that the repair uncovers, nor for the limits of a lease', async () => {
    const { code, out } = await diff('dynamo-nowait.mjs#published', 'dynamo-nowait.mjs#repaired')
    expect(out).toMatch(/a defect that was hidden in \S+ not-renewed/)
    expect(out).toContain('a new limit, cut-off')
    expect(code).toBe(0)
  })

  it('calls new tokens a change, and lost ones a regression', async () => {
    const added = await diff('renewing.sim.mjs', 'tokens.sim.mjs', '--faults', 'pause')
    expect(added).toMatchObject({
      code: 0,
      out: expect.stringContaining('new: it gives fencing tokens'),
    })
    const lost = await diff('tokens.sim.mjs', 'renewing.sim.mjs', '--faults', 'pause')
    expect(lost).toMatchObject({
      code: 1,
      out: expect.stringContaining('no longer gives fencing tokens'),
    })
  })

  it('shows with --fencing all that tokens end the harm of a pause, but not that of lost data', async () => {
    const { code, out } = await diff(
      'renewing.sim.mjs',
      'tokens.sim.mjs',
      '--fencing',
      'all',
      '--faults',
      'pause,crash,failover',
    )
    expect(out).toMatch(/no longer found:.* ✓ late two clients get in when a client is paused/)
    expect(out).not.toMatch(/✓ (forgets|failover)/)
    expect(code).toBe(0)
  })

  it('finishes examining its candidate when the time is over', async () => {
    const versions = ['renewing.sim.mjs', 'plain-del.sim.mjs'].map(referenceIn)
    const { code, out } = await locksim(['diff', ...versions, '--time', '1ms', '--workers', '1'])
    expect(unwrapped(out)).toContain('it has the defect ends-other')
    expect(code).toBe(1)
  })
})

describe('check', () => {
  /** Records one version of a lock, and checks another one in its place. */
  const checkAfterEdit = async (before: string, after: string) => {
    const project = commandIn({ 'records/.keep': '' })
    cpSync(join(import.meta.dirname, 'locks'), project.folder, { recursive: true })
    const check = async (version: string, options = '') => {
      const [file = '', exported] = version.split('#')
      const source = readFileSync(referenceIn(file), 'utf8')
      const edited =
        exported === undefined
          ? source
          : `${source.replaceAll(/^export /gm, '')}\nexport { ${exported} }\n`
      writeFileSync(join(project.folder, 'edited.mjs'), edited)
      const { code, out, err } = await project.locksim(
        `check records --only ./edited.mjs${options}`,
      )
      return { code, out: unwrapped(out + err) }
    }
    expect(await check(before, ` --update --runs ${runs.check}`)).toMatchObject({ code: 0 })
    return check(after)
  }

  it('calls new tokens a change, and lost ones a regression', async () => {
    const added = await checkAfterEdit('renewing.sim.mjs', 'tokens.sim.mjs')
    expect(added).toMatchObject({
      code: 0,
      out: expect.stringContaining('new: it gives fencing tokens'),
    })
    const lost = await checkAfterEdit('tokens.sim.mjs', 'renewing.sim.mjs')
    expect(lost).toMatchObject({
      code: 1,
      out: expect.stringContaining('no longer gives tokens'),
    })
  })

  it('finds a new defect, although its guarantee was violated before', async () => {
    const { code, out } = await checkAfterEdit(
      'redbeat-error.mjs#repaired',
      'redbeat-error.mjs#published',
    )
    expect(out).toMatch(/a new defect, without-lock: .* fix: acquire may succeed only if/)
    expect(code).toBe(1)
  })

  it('names the repair, and does not blame the defect that it uncovers', async () => {
    const { out } = await checkAfterEdit(
      'dynamo-nowait.mjs#published',
      'dynamo-nowait.mjs#repaired',
    )
    expect(out).toContain('the defect never-expires is no longer found')
    expect(out).not.toMatch(/a new (defect|limit)|Fix the lock/)
  })
})
