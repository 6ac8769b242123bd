/** Reports on published locks name the causes that a run needs, and no others. */

import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commandIn } from '../support/helpers/command-in.ts'
import { locksim } from '../support/helpers/on-a-page.ts'

const screenOf = async (line: string): Promise<string> =>
  (await locksim(line)).out.replaceAll(/\s+/g, ' ')

const screenOfPlan = (plan: object): Promise<string> => {
  const path = join(mkdtempSync(join(tmpdir(), 'plan-')), 'plan.json')
  writeFileSync(path, JSON.stringify({ format: 'locksim-plan/1', ...plan }))
  return screenOf(`run --plan ${path}`)
}

describe('a defect without a fault', () => {
  it('names the long job that it needs', async () => {
    const scripts = [[{ workMs: 14_000 }], [{ atMs: 22, workMs: 7_000 }]]
    expect(await screenOfPlan({ algorithm: 'memcached-add', workload: { scripts } })).toContain(
      'No fault is needed, but the work took 14 s, longer than the lease of 10 s.',
    )
  })

  it('blames no lease for long work if none has expired', async () => {
    const scripts = [[{ workMs: 105_000 }], [{ atMs: 50, workMs: 100 }]]
    const plan = { algorithm: 'zk-sequential-published', workload: { scripts } }
    expect(await screenOfPlan(plan)).toContain('No fault is needed, but the work took 105 s.')
  })

  it('names the number of servers, if that is not the usual one', async () => {
    expect(await screenOfPlan({ algorithm: 'node-redlock', servers: 4 })).toContain(
      'No fault is needed, but the run has 4 servers.',
    )
  })
})

describe('a holder that loses its lock', () => {
  it('is not said to give it back if another client has taken it', async () => {
    const at = { node: 'redis', event: 'service-granted', nth: 2 }
    const faults = [{ kind: 'crash', node: 'redis', at, forMs: 110 }]
    expect(await screenOfPlan({ algorithm: 'redis-setnx-published', faults })).toContain(
      'client-2 takes the lock of client-1',
    )
  })

  it('is not said to give it back if the release of its earlier job arrives late', async () => {
    expect(await screenOf('run db-insert-reentrant --column holder-cut-off')).toContain(
      'a late release of client-1 frees the lock that it has entered again',
    )
  })
})

it('says that a client whose crash blocks a queue was only waiting', async () => {
  const scripts = [
    [{ atMs: 22, workMs: 1_000 }],
    [{ workMs: 21_000 }],
    [{ atMs: 28_506, workMs: 1_000 }],
  ]
  const faults = [
    { kind: 'crash', node: 'client-1', at: { node: 'client-2', event: 'write-sent' } },
  ]
  const plan = {
    locksim: '0.5.0',
    algorithm: 'redisson-fair',
    clients: 3,
    workload: { scripts },
    faults,
  }
  expect(await screenOfPlan(plan)).toContain('has crashed while it was waiting')
})

describe('a cell of the table', () => {
  it('blames no defect if etcd has warned its holder at the grant', async () => {
    expect(await screenOf('run etcd-mutex --column server-restart')).not.toContain('is a defect')
  })

  it('switches to the standby of a lock that has one, when its primary dies', async () => {
    expect(await screenOf('run db-two-way-sync --column server-dies')).toContain(
      'database-2 was promoted',
    )
  })
})

describe('a scheduler that only claims that no work is done twice', () => {
  it('is not accused of a broken claim if it misses a run', async () => {
    const faults = [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }]
    const screen = await screenOfPlan({
      locksim: '0.5.0',
      algorithm: 'laravel-scheduler',
      rounds: 3,
      faults,
    })
    expect(screen).toContain('due work was missed; the lock only claims that none is done twice')
    expect(screen).toContain('The lock does not claim to prevent it.')
  })
})

describe('a campaign in which the code of a model throws', () => {
  it('does not begin by saying that its guarantees held', async () => {
    const { locksim: inFolder } = commandIn({
      'lock.mjs': `import { algorithmNamed, defineAlgorithm } from 'locksim'
        const base = algorithmNamed('redis-set-px')
        export default defineAlgorithm({
          ...base,
          name: 'throws-sometimes',
          *release(me, held, parameters) {
            if (me.name === 'client-3') throw new Error('no third client')
            return yield* base.release(me, held, parameters)
          },
        })`,
    })
    const { code, text } = await inFolder(
      'fuzz ./lock.mjs --runs 20 --effort 0 --faults message --workers 1',
    )
    expect(code).not.toBe(0)
    expect(text).toMatch(/\? liveness inconclusive: its own code failed in \d+ runs?/)
    expect(text).not.toMatch(/✓ \w[\w ]* held/)
  })
})

describe('commit protocols', () => {
  it('two-phase commit blocks without its coordinator, and breaks no promise', async () => {
    const screen = await screenOf('run two-phase-commit --scenario coordinator-lost')
    expect(screen).toContain('two-phase-commit violates blocking')
    expect(screen).not.toContain('violated, although claimed')
  })

  it('three-phase commit disagrees under a partition, which is outside its assumptions', async () => {
    expect(await screenOf('run three-phase-commit --scenario pre-commit-partition')).toContain(
      'agreement violated, but outside its assumptions',
    )
  })
})

describe('the page of a lock', () => {
  it('shows the assumptions of a lock, and the wrong clocks of its example', async () => {
    const screen = await screenOf('describe redlock --seeds 1 --workers 1')
    expect(screen).toContain(
      'These guarantees assume that no server loses its data, and that clocks',
    )
    expect(screen).toMatch(/clock-drift ✗ violated, outside its assumptions/)
    expect(screen).toMatch(/Example: .* the clocks of redis-1 ran fast/)
  })

  it('blames no class of faults for what fails without any', async () => {
    expect(await screenOf('describe redis-setnx-published --seeds 20 --workers 1')).toContain(
      'two clients at once even without faults',
    )
  })
})
