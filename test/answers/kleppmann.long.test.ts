/** Kleppmann's argument on the screen, and the scenarios in which the holder crashes or is cut off. */

import { describe, expect, it } from 'vitest'
import '../../runs/user-code/load/node-host.ts'
import { locksim } from '../support/helpers/on-a-page.ts'

const screenOf = async (line: string) => {
  const { code, out } = await locksim(line.split(' '))
  return { code, text: out.replaceAll(/\s+/g, ' ') }
}

describe('a run in which fencing saves the data', () => {
  it.each([
    ['zk-sequential', 1],
    ['etcd-mutex', 0],
    ['consul-session', 0],
  ])('says so for %s, gives no advice, and keeps its exit code', async (lock, exitCode) => {
    for (const more of ['', ' --full']) {
      const { code, text } = await screenOf(`run ${lock} --scenario gc-pause --fencing all${more}`)
      expect(text).toContain('Fencing kept the data safe')
      expect(text).not.toContain('fix:')
      expect(code).toBe(exitCode)
    }
  })

  it('names the outcome in its headline', async () => {
    const { text } = await screenOf('run zk-sequential --scenario gc-pause --fencing all')
    expect(text).toMatch(/^! .* two clients held the lock, but the store rejected the stale write/)
  })

  it.each([
    ['the store checks nothing', 'run zk-sequential --scenario gc-pause'],
    ['the tokens repeat', 'run redisson-fenced --column server-restart'],
  ])('is not claimed if %s', async (_why, line) => {
    const { code, text } = await screenOf(line)
    expect(text).not.toMatch(/kept the data safe|rejected the stale/)
    expect(code).toBe(1)
  })
})

describe('a headline', () => {
  it('tells the faults in the order in which they happen', async () => {
    const { text } = await screenOf('run redlock --scenario clock-jump')
    expect(text).toMatch(
      / ✗ redlock violates mutual exclusion: client-1 was partitioned [^;]*; the wall clock of redis-3 /,
    )
  })
})

describe('a story', () => {
  it('shows the partition of the holder, and the warning that it ignored', async () => {
    const { text } = await screenOf('run curator-mutex --under partition --seed 960')
    expect(text).toMatch(/client-1 is partitioned .* ignores the warning .* SUSPENDED/)
  })

  it('calls a grant lost only if its server comes back without it', async () => {
    const kept = await screenOf('run db-insert --scenario crash')
    expect(kept.text).toMatch(/database crashes and restarts .* INSERT .* → duplicate key/)
    expect(kept.text).not.toContain('is lost')
    const lost = await screenOf('run redis-set-px --scenario crash')
    expect(lost.text).toContain('the lock service forgets that client-1 has the lock')
  })
})

describe('the scenario', () => {
  it.each([
    ['client-crash', 'db-insert', 1, /client-1 crashes .* no client got the lock/],
    ['client-crash', 'postgres-advisory', 0, /client-1 crashes .* client-2 gets the lock/],
    ['client-crash', 'zk-sequential', 0, /client-1 crashes .* client-2 gets the lock/],
    ['crash', 'db-insert', 1, /database crashes/],
    ['partition', 'redlock', 1, /partitioned from redis-1…5 and store .* overwrote/],
    ['partition', 'zk-sequential', 1, /zookeeper-3 and store .* overwrote/],
  ])('%s gives %s the exit code %i', async (scenario, lock, exitCode, story) => {
    const { code, text } = await screenOf(`run ${lock} --scenario ${scenario}`)
    expect(text).toMatch(story)
    expect(code).toBe(exitCode)
  })
})

describe('the run behind a cell', () => {
  it.each([
    ['redlock --column holder-cut-off', 'warned (safe only if the job stops'],
    ['redlock --column holder-cut-off --full', 'warned (safe only if the job stops'],
    ['redlock --column holder-dies --ttl 3s', '3 s (no harm'],
    ['redlock --column server-restart --service persistence=always', 'ok (no harm'],
    [
      'zk-writelock --column clock-jumps',
      'stuck (waiting clients did not get the lock, even without a fault)',
    ],
  ])('names that cell, as measured with its settings: %s', async (words, cell) => {
    expect((await screenOf(`run ${words}`)).text).toContain(`cell: ${cell}`)
  })
})

describe('the description of a lock', () => {
  it.each([
    ['redlock', /partition ✗ violated: .*? --scenario partition/],
    ['postgres-advisory', /partition ✗ violated: .*? --column holder-cut-off/],
    [
      'three-phase-commit',
      /late-message ✗ violated, outside its assumptions: decisions differ .*? --sequence A20\.5/,
    ],
  ])('shows no ✓ for %s where a prepared run of that class fails', async (lock, failure) => {
    expect((await screenOf(`describe ${lock}`)).text).toMatch(failure)
  })

  it('has the row of the lock in its JSON, with a plan that run accepts', async () => {
    const { table } = JSON.parse((await locksim(['describe', 'db-insert', '--json'])).out)
    expect(table[1]).toMatchObject({ column: 'holder-dies', word: 'stuck' })
    const { out } = await locksim(['run', '--plan', JSON.stringify(table[1].plan)])
    expect(out).toMatch(/^⊘ liveness +violated/m)
  })
})
