/** `run` with several locks, and with a seed that tests nothing. */

import { describe, expect, it } from 'vitest'
import { beyondScreen, locksim, widest } from '../support/helpers/on-a-page.ts'

describe('a run of several locks', () => {
  it('says first how many failed, then why, and ends with the next command', async () => {
    const { code, out } = await locksim('run --seed 7')
    expect([code, beyondScreen(out)]).toEqual([1, []])
    expect(out).toMatch(/^\d+ of \d+ locks failed under random faults with seed 7\.\n/)
    expect(out).toMatch(/^failures: the lock, the cause and the harm \(--full .*\)\n✗ /m)
    expect(out).toMatch(/^✗ db-insert-sweeper +client pause: too many holders$/m)
    expect(out).toMatch(/^⊘ db-two-way-sync +server crash: nobody gets in$/m)
    expect(out).toMatch(/^others: \d+ held, .* \d+ inconclusive\n.*different faults/m)
    expect(out).toMatch(/npx locksim run redis-setnx-getset --seed 7\n$/)
  })

  it('shows the four main locks with their faults, and no check mark for what was not tested', async () => {
    const { out } = await locksim('run --seed 7')
    expect(out).toMatch(/^typical locks +faults in this run +mutual exclusion +liveness$/m)
    expect(out).toMatch(
      /^redis-setnx-getset +clock jump, client crash +✗ race on the data +✓ held$/m,
    )
    expect(out).toMatch(/^redlock +clock jump, wrong clock +✓ held +✓ held\nzk-sequential /m)
    expect(out).toMatch(/^db-insert +clock drift, partition +\? untested +\? inconclusive$/m)
  })

  it('puts their verdicts below their names on a narrow page', async () => {
    const { out } = await locksim('run --seed 7', { columns: 50 })
    expect(out).toContain(
      'redlock\n  faults: clock jump, wrong clock\n  mutual exclusion: ✓ held\n',
    )
    expect(widest(out)).toBeLessThanOrEqual(50)
  })

  it('blames no fault that a violation does not need, and keeps safety and liveness apart', async () => {
    const { out } = await locksim('run redis-setnx-getset redis-setnx-published --seed 7')
    expect(out).toMatch(/^2 of 2 locks failed/)
    // A client crashes in this run, too.
    expect(out).toMatch(/^✗ redis-setnx-getset +clock jump: /m)
    expect(out.match(/^.(?= redis-setnx-published +no fault needed)/gm)).toEqual(['✗', '⊘'])
  })

  it('merges equal lines to fit the screen, and counts the canaries separately', async () => {
    const { out } = await locksim('run --scenario gc-pause')
    expect(beyondScreen(out)).toEqual([])
    expect(out).toMatch(/^✗ client pause: race on the data \([^)]* redlock,/m)
    expect(out).toContain('2 faulty by design')
    expect(out).not.toContain('different faults')
  })

  it('has a line for each of a few locks, even if none failed', async () => {
    const { code, out } = await locksim('run redlock node-redlock --seed 7')
    expect(code).toBe(4)
    expect(out).toMatch(/^✓ redlock +held\n\? node-redlock +inconclusive: no fault took effect$/m)
  })
})

describe('a random run that tests nothing', () => {
  it.each(['', ' --clients 6', ' --guarantee availability'])(
    'names a seed that does, with the same options:%s',
    async (flags) => {
      const { code, out } = await locksim(`run zk-sequential --seed 5${flags}`)
      const [, line = ''] = /a seed that tests it: npx locksim (.*)\n$/.exec(out) ?? []
      expect(code).toBe(4)
      expect(line.replace(/\d+/, 'N')).toBe(`run zk-sequential --seed N${flags}`)
      expect([0, 1]).toContain((await locksim(line)).code)
    },
  )

  it('names none if no seed can test what was asked', async () => {
    const { code, out } = await locksim('run redlock --seed 7 --guarantee reentrancy')
    expect(code).toBe(4)
    expect(out).not.toContain('a seed that')
  })
})
