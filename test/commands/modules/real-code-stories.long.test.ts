/** What the command line says about real code whose jobs share a process, or that has its own `work`. */

import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { asProject } from '../../support/helpers/as-project.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { keyLock } from '../../support/helpers/real-module.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-real-stories-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
asProject(folder)
symlinkSync(
  join(import.meta.dirname, '../../../node_modules/ioredis'),
  join(folder, 'node_modules/ioredis'),
)

const moduleOf = (name: string, text: string): string => {
  const file = join(folder, `${name}.sim.ts`)
  writeFileSync(file, text)
  return relative(process.cwd(), file).replaceAll('\\', '/')
}

/** The exit code, and all output in one line. */
const said = async (...line: readonly string[]) => {
  const { code, out, err } = await locksim(line)
  return { code, text: (out + err).replaceAll(/\s+/g, ' ') }
}

describe('jobs of one process', () => {
  const JOBS = 'client-1 and client-2 are jobs of one process'
  const SHARED_TOKEN = keyLock('let last = ""')
    .replace('&& { name, token }', '&& { name, token: (last = token) }')
    .replace('1, name, token)', '1, name, last)')
  const shared = moduleOf('shared', SHARED_TOKEN)
  const blind = moduleOf(
    'blind',
    keyLock().replace('redis.eval(SCRIPT, 1, name, token)', 'redis.del(name)'),
  )

  /** The lease of client-1 expires during its work, and it releases while client-2 has the lock. */
  const overtaken = (algorithm: string, workMs = 12_000) => [
    'run',
    algorithm,
    '--guarantee',
    'ownership',
    '--plan',
    JSON.stringify({
      format: 'locksim-plan/1',
      algorithm,
      workload: { clientsPerProcess: 2, startMs: [0, 100], workMs },
    }),
  ]

  it('are named in the first step, and the fix names the token that they share', async () => {
    const page = join(folder, 'shared.html')
    const { text } = await said(...overtaken(shared), '--html', page)
    expect(text).toContain(` ms ${JOBS} `)
    expect(text).toContain('fix: keep the owner value with its acquisition')
    expect(readFileSync(page, 'utf8')).toContain('are jobs of one process')
    expect(readFileSync(page, 'utf8')).toContain('not in a shared variable or map')
  })

  it('are named by fuzz, with the same fix', async () => {
    const { text } = await said('fuzz', shared, '--runs', '100', '--workers', '1')
    expect(text).toContain(JOBS)
    expect(text).toContain('fix: keep the owner value with its acquisition')
  })

  it('get the usual fix if separate processes have the defect too', async () => {
    const { text } = await said(...overtaken(blind))
    expect(text).toContain(JOBS)
    expect(text).toContain('fix: compare the owner and delete in one step')
  })

  it('are named in a run without a violation, and in the full report', async () => {
    expect((await said(...overtaken(shared, 500))).text).toContain(JOBS)
    expect((await said(...overtaken(shared), '--full')).text).toContain(JOBS)
  })

  it('are not named for a built-in lock, or for a module that rules them out', async () => {
    const apart = moduleOf(
      'apart',
      `${SHARED_TOKEN}\nexport const locksim = { sharesProcess: false }`,
    )
    expect((await said(...overtaken('redis-set-px'))).text).not.toContain('jobs of')
    expect((await said(...overtaken(apart))).text).not.toContain('jobs of')
  })
})

const PAYMENTS = `export const services = { payments: (request, data) => {
  if (request.method === 'POST') data.charges = (data.charges ?? 0) + 1
  return { body: { charges: data.charges ?? 0 } }
} }`
const CHARGE = `await fetch('http://payments/charge', { method: 'POST' })`
const withWork = (name: string, body: string): string =>
  moduleOf(name, keyLock(`export const work = async () => { ${body} }\n${PAYMENTS}`))

describe('a lock that does not renew its lease', () => {
  it('is not taken for one that does because its own work is short', async () => {
    const { text } = await said('describe', withWork('short', CHARGE), '--seeds', '1')
    expect(text).toContain('It is not renewed while the lock is held.')
  })
})

describe('a module whose work reads an invoice and charges it', () => {
  const invoice = withWork(
    'invoice',
    `if ((await (await fetch('http://payments/invoice')).json()).charges === 0) ${CHARGE}`,
  )
  const under = async (scenario: string) => {
    const { out } = await locksim(['run', invoice, '--scenario', scenario, '--json'])
    const { plan, tookEffect, verdicts } = JSON.parse(out) as {
      plan: { faults: unknown[] }
      tookEffect: number[]
      verdicts: { guarantee: string; verdict: string }[]
    }
    const violated = verdicts.filter(({ verdict }) => verdict === 'violated')
    return {
      missed: plan.faults.length - tookEffect.length,
      violated: violated.map(({ guarantee }) => guarantee),
    }
  }

  it.each([
    'gc-pause',
    'pause-after-check',
    'late-write',
    'slow-holder',
    'clock-jump',
    'crash-restart',
    'failover',
  ])('charges twice under %s', async (scenario) => {
    expect(await under(scenario)).toEqual({
      missed: 0,
      violated: expect.arrayContaining(['exclusion/effect']),
    })
  })

  it.each(['pause-in-flight', 'vm-suspend', 'client-clock-back', 'late-reply', 'rate-drift'])(
    'has two holders at once under %s',
    async (scenario) => {
      expect(await under(scenario)).toEqual({
        missed: 0,
        violated: expect.arrayContaining(['exclusion/belief']),
      })
    },
  )

  it('does not have a write called delayed that was not', async () => {
    const { code, text } = await said('run', invoice, '--scenario', 'gc-pause')
    expect(code).toBe(1)
    expect(text).not.toContain('delayed')
  })

  it('has the pause named by fuzz', async () => {
    const { text } = await said('fuzz', invoice, '--runs', '10', '--workers', '1')
    expect(text).toMatch(/no defect found.*a client is paused/)
  })
})

describe('work that exclusion/effect cannot judge', () => {
  const inRedis = withWork('in-redis', `await redis.incr('n')`)
  const REASON = 'work changes only data in Redis; locksim judges only requests with fetch or http'

  it.each([
    ['run', '--scenario', 'calm'],
    ['run', '--scenario', 'calm', '--full'],
    ['run', '--scenario', 'calm', '--json'],
    ['fuzz', '--runs', '10', '--workers', '1'],
    ['fuzz', '--runs', '10', '--workers', '1', '--json'],
  ] as const)('is inconclusive with its reason: %s %s %s %s', async (command, ...options) => {
    expect(await said(command, inRedis, ...options)).toEqual({
      code: 4,
      text: expect.stringContaining(REASON),
    })
  })

  it.each([
    ['idle', '', 'work makes no request;'],
    [
      'reads',
      `await redis.get('n'); await fetch('http://payments/')`,
      'work makes no successful write;',
    ],
    [
      'both',
      `await redis.incr('n'); ${CHARGE}`,
      'does not cover the data that work changes in Redis; to check these data, use `locksim new --job`',
    ],
  ])('is described as it was observed: %s', async (name, body, reason) => {
    expect((await said('run', withWork(name, body), '--scenario', 'calm')).text).toContain(reason)
  })

  it.each(['slow-holder', 'late-write'])('skips %s, and says what it needs', async (scenario) => {
    const { text } = await said('run', inRedis, '--scenario', scenario)
    expect(text).toMatch(/does not apply to in-redis: its work would have to .* with fetch or http/)
  })
})

describe('a lock in index.sim.ts', () => {
  const named = (name: string, more = ''): string => {
    mkdirSync(join(folder, name))
    return moduleOf(`${name}/index`, keyLock(more))
  }
  const before = named('before', "export const locksim = { name: 'index' }")
  const now = named('jobs')

  it('has the name of its folder, and the runs that it had under the name "index"', async () => {
    const runOf = async (lock: string) => {
      const { out } = await locksim(['run', lock, '--seed', '7', '--json'])
      const { algorithm, hash } = JSON.parse(out) as { algorithm: string; hash: string }
      return { algorithm, hash }
    }
    expect(await runOf(now)).toEqual({ ...(await runOf(before)), algorithm: 'jobs' })
  })

  it('matches what was recorded under that name', async () => {
    const saved = join(folder, 'before/saved')
    mkdirSync(saved)
    await said('check', saved, '--update', '--only', before, '--runs', '20', '--workers', '1')
    cpSync(saved, join(folder, 'jobs/saved'), { recursive: true })
    const { code, text } = await said('check', join(folder, 'jobs/saved'), '--workers', '1')
    expect(code).toBe(0)
    expect(text).toContain('jobs/index.sim.ts')
  })
})
