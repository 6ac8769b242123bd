/** Which plans a comparison runs, and on which servers. */

import { describe, expect, it } from 'vitest'
import { askDiff } from '../../../bin/options/ask-diff.ts'
import { diffOn } from '../../../test/support/helpers/compared-versions.ts'
import { beyondScreen } from '../../../test/support/helpers/on-a-page.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { keyLock, realModule } from '../../../test/support/helpers/real-module.ts'
import { diff } from './diff-versions.ts'

describe('each version has its own servers', () => {
  const POOLER = './test/answers/locks/pooler.sim.mjs'

  it.each([
    ['repaired', 'published', '', 1],
    ['unstated', 'published', '', 1],
    ['published', 'unstated', '', 0],
    ['repaired', 'published', ' --service pooler=none', 0],
  ] as const)('so from %s to %s%s the exit code is %i', async (old, now, more, code) => {
    const versions = [old, now].map((name) => `${POOLER}#${name}`)
    expect(await diffOn(versions, `--runs 30 --faults pause${more}`)).toMatchObject({ code })
  })

  const onServers = (service: object) =>
    realModule({ 'a.sim.ts': keyLock(`export const locksim = ${JSON.stringify({ service })}`) })

  it('so a Redis that no longer keeps its data is worse', async () => {
    const versions = [{ persistence: 'always' }, { persistence: 'none' }].map(onServers)
    const { out } = await diffOn(versions, '--runs 30 --faults crash --json')
    expect(JSON.parse(out).conclusion).toMatch(/is worse .* a limitation \(forgets: /)
  })

  it('so a Redis that keeps its data and has no replica has two limits less', async () => {
    const versions = [{}, { persistence: 'always', replication: 'none' }].map(onServers)
    const { code, out, text } = await diffOn(versions, '--runs 150', ['forgets', 'failover'])
    expect(text).toMatch(
      /^✓ .* no longer has 2 limitations \((forgets: .*; failover|failover: .*; forgets): /,
    )
    expect(beyondScreen(out)).toEqual([])
    expect(code).toBe(0)
  })
})

describe('the budget', () => {
  it('of 100 plans can pass, and the report counts the prepared plans that are left out', async () => {
    const versions = ['', '// edited'].map((more) => realModule({ 'a.sim.ts': keyLock(more) }))
    const { code, text } = await diffOn(versions, '--runs 100')
    expect(text).toMatch(/and left out \d+ runs of known/)
    expect(code).toBe(0)
  })

  it('by default covers the prepared plans and 150 random ones, however slow the machine is', async () => {
    const versions = {
      before: algorithmNamed('redis-set-px'),
      after: algorithmNamed('redisson-lock'),
    }
    const slowly = (options: object) =>
      diff(versions, {
        ...askDiff(versions, { guarantee: 'fairness', effort: 0, ...options }),
        timeMs: 1,
      })
    const prepared = 1 + (await slowly({ runs: 1 })).preparedLeftOut
    const { runs, preparedLeftOut } = await slowly({})
    expect(preparedLeftOut).toBe(0)
    expect(runs).toBeGreaterThanOrEqual(prepared + 150)
    expect((await slowly({ time: 1 })).runs).toBeLessThan(runs)
  })
})
