/** Which plans a comparison runs, and on which servers. */

import { describe, expect, it } from 'vitest'
import { askDiff } from '../../bin/ask-diff.ts'
import { locksim } from '../../test/helpers/on-a-page.ts'
import { algorithmNamed } from '../plan/resolve.ts'
import { keyLock, realModule } from '../../test/helpers/real-module.ts'
import { diff } from './diff-versions.ts'

describe('each version has its own servers', () => {
  const POOLER = './test/answers/locks/pooler.sim.mjs'

  it.each([
    ['repaired', 'published', '', 1],
    ['unstated', 'published', '', 1],
    ['published', 'unstated', '', 0],
    ['repaired', 'published', ' --service pooler=none', 0],
  ] as const)('so from %s to %s%s the exit code is %i', async (old, now, more, code) => {
    const line = `diff ${POOLER}#${old} ${POOLER}#${now} --runs 30 --faults pause${more}`
    expect(await locksim(line)).toMatchObject({ code })
  })

  it('so a Redis that no longer keeps its data is worse', async () => {
    const versions = ['always', 'none'].map((persistence) =>
      realModule({
        'a.sim.ts': keyLock(
          `export const locksim = { service: { persistence: '${persistence}' } }`,
        ),
      }),
    )
    const { out } = await locksim([
      'diff',
      ...versions,
      '--runs',
      '30',
      '--faults',
      'crash',
      '--json',
    ])
    expect(JSON.parse(out).conclusion).toMatch(/is worse .* the limit forgets/)
  })
})

describe('the budget', () => {
  it('of 100 plans can pass, and the report counts the prepared plans that are left out', async () => {
    const versions = ['', '// edited'].map((more) => realModule({ 'a.sim.ts': keyLock(more) }))
    const { code, out } = await locksim(['diff', ...versions, '--runs', '100'])
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(/\d+ prepared plans left out/)
    expect(code).toBe(0)
  })

  it('by default covers the prepared plans and 150 random ones, however slow the machine is', async () => {
    const versions = {
      before: algorithmNamed('redis-set-px'),
      after: algorithmNamed('redisson-lock'),
    }
    const slowly = (options: object) =>
      diff(versions, { ...askDiff(versions, { guarantee: 'fairness', ...options }), timeMs: 1 })
    const prepared = 1 + (await slowly({ runs: 1 })).preparedLeftOut
    const { runs, preparedLeftOut } = await slowly({})
    expect(preparedLeftOut).toBe(0)
    expect(runs).toBeGreaterThanOrEqual(prepared + 150)
    expect((await slowly({ time: 1 })).runs).toBeLessThan(runs)
  })
})
