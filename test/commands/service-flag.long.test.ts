/** `--service`: facts about the user's servers, so that nothing is reported that cannot happen to them. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { drawPlan } from '../../runs/plans/random/draw.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { diffOn } from '../support/helpers/compared-versions.ts'
import { locksim } from '../support/helpers/on-a-page.ts'

const CRASH = 'run redis-set-px --scenario crash-restart'
const ALWAYS = '--service persistence=always'
const FUZZ = 'fuzz redis-set-px --runs 300 --effort 0 --workers 1 --json'

const newFolder = (): string => {
  const folder = mkdtempSync(join(tmpdir(), 'locksim-service-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

const endingsIn = (json: string): readonly string[] =>
  JSON.parse(json).found.flatMap(({ ending }: { ending?: { name: string } }) => ending?.name ?? [])

describe('run --service', () => {
  it('is the advice for lost data, and the run holds with it', async () => {
    const lost = await locksim(CRASH)
    expect(lost.code).toBe(1)
    expect(lost.out.replaceAll(/\s+/g, ' ')).toMatch(new RegExp(`${ALWAYS}, see \\S+ \\(it fixed `))
    const kept = await locksim(`${CRASH} ${ALWAYS}`)
    expect(kept.code).toBe(0)
    expect(kept.out).toContain(`again: npx locksim ${CRASH} --seed 0 ${ALWAYS}\n`)
  })

  it('is saved with the plan, and overrides what a plan sets', async () => {
    const plan = join(newFolder(), 'plan.json')
    await locksim([...`${CRASH} ${ALWAYS}`.split(' '), '--save', plan])
    expect((await locksim(['replay', plan, '--full'])).out).toMatch(
      /servers with\s+persistence=always/,
    )
    expect((await locksim(['run', '--plan', plan])).code).toBe(0)
    expect((await locksim(['run', '--plan', plan, '--service', 'persistence=none'])).code).toBe(1)
  })

  it.each([
    ['--scenario failover --service replication=none', 'have no replicas (replication=none)'],
    ['--under failover --service replication=none', 'have no replicas (replication=none)'],
    [`--under server-loss ${ALWAYS}`, 'keep their data (persistence=always)'],
    ['--under server-crash --service persistence=none', 'lose data (persistence=none)'],
  ])('says why %s cannot happen', async (options, why) => {
    const { code, out } = await locksim(`run redis-set-px ${options}`)
    expect(out).toContain(`does not apply to redis-set-px: its servers ${why}`)
    expect(code).toBe(4)
  })

  it('applies to those of several locks that have the option', async () => {
    const { code, out } = await locksim(
      `run redis-set-px etcd-mutex --scenario crash-restart ${ALWAYS}`,
    )
    expect(out).toMatch(/redis-set-px[^]*etcd-mutex/)
    expect(code).toBe(0)
  })

  it('reads a duration with its unit', async () => {
    const { code, out } = await locksim(`${CRASH} --service delayedRestartMs=1m`)
    expect(out).toContain('--service delayedRestartMs=60000')
    expect(code).not.toBe(1)
  })

  it.each([
    ['run redlock --service persistence', 'expected name=value, e.g. persistence=always'],
    ['run redlock --service persistance=always', 'did you mean "persistence"?'],
    ['fuzz redlock --service persistence=yes', 'expected one of none, everysec, always'],
    [`run etcd-mutex ${ALWAYS}`, '--service of etcd: unknown option "persistence"'],
    [
      `diff kubernetes-lease etcd-mutex ${ALWAYS}`,
      '--service of etcd: unknown option "persistence"',
    ],
    ['check test/corpus --only redlock --service fsync=1', 'unknown option "fsync"'],
    ['run redlock --set persistence=always', `an option of its servers: use ${ALWAYS}`],
  ])('refuses %s', async (line, message) => {
    const { code, err } = await locksim(line)
    expect(err).toContain(message)
    expect(code).toBe(2)
  })
})

describe('plans that are drawn for stated servers', () => {
  it.each(['redis-set-px', 'redisson-lock', 'redlock'])(
    'of %s lose no disk, promote no replica, and set no other persistence',
    (name) => {
      const service = { persistence: 'everysec', replication: 'none' }
      const plans = (options: object) =>
        Array.from({ length: 150 }, (_, seed) => drawPlan(algorithmNamed(name), seed, options))
      const RULED_OUT = /losesDisk|"failover"|"services":\{"redis"/
      expect(JSON.stringify(plans({}))).toMatch(RULED_OUT)
      expect(JSON.stringify(plans({ service }))).not.toMatch(RULED_OUT)
      expect(JSON.stringify(plans({ service }))).toMatch(/"kind":"crash","node":"redis/)
    },
  )

  it('are refused for an option that no service has', () => {
    const service = { persistance: 'always' }
    expect(() => drawPlan(algorithmNamed('redlock'), 0, { service })).toThrow(/"persistence"\?/)
  })
})

describe('campaigns with --service', () => {
  it('fuzz reports only the limits that these servers have', async () => {
    const limits = async (options: string) => endingsIn((await locksim(FUZZ + options)).out)
    expect(await limits('')).toEqual(expect.arrayContaining(['late', 'forgets', 'failover']))
    const durable = await limits(` ${ALWAYS}`)
    expect(durable).toEqual(expect.arrayContaining(['late', 'failover']))
    expect(durable).not.toContain('forgets')
    const single = await limits(' --service persistence=everysec --service replication=none')
    expect(single).toEqual(expect.arrayContaining(['late', 'forgets']))
    expect(single).not.toContain('failover')
  })

  it('fuzz says what it assumed, and keeps it in each smallest plan', async () => {
    const { found, coverage } = JSON.parse((await locksim(`${FUZZ} ${ALWAYS}`)).out)
    expect(coverage[0].service).toEqual({ persistence: 'always' })
    expect(found.length).toBeGreaterThan(2)
    for (const { plan } of found) expect(plan.statedOptions).toEqual({ persistence: 'always' })
    const { out } = await locksim(`fuzz redis-set-px --runs 50 --workers 1 ${ALWAYS}`)
    expect(out).toContain('50 random runs with persistence=always;')
    expect(out).toContain(`--seed 0 ${ALWAYS}\n`)
  })

  it('diff does not blame a version for what cannot happen', async () => {
    const diff = (more = '') =>
      diffOn(['redlock', 'redis-set-px'], `--faults crash,failover --runs 100${more}`, ['failover'])
    const { code, out } = await diff()
    expect(out).toMatch(/is worse than redlock: it has a limitation \(failover/)
    expect(code).toBe(1)
    const single = await diff(' --service replication=none')
    expect(single.out.replaceAll('crash,failover', '')).not.toContain('failover')
  })

  it('check takes over what fuzz was told, and records it', async () => {
    const folder = newFolder()
    await locksim([...`${FUZZ} ${ALWAYS}`.split(' '), '--out', folder])
    expect((await locksim(['check', folder, '--workers', '1', '--update'])).code).toBe(0)
    const { verdicts } = JSON.parse(readFileSync(join(folder, 'redis-set-px.json'), 'utf8'))
    expect(verdicts.service).toEqual({ persistence: 'always' })
    expect(verdicts.endings).toEqual(['failover'])
    const { code, out } = await locksim(['check', folder, '--workers', '1'])
    expect(out).toMatch(/as recorded: [^]* with\s+persistence=always/)
    expect(code).toBe(0)
  })

  it('check says which counterexamples no longer apply, and how to record that', async () => {
    const folder = newFolder()
    const check = (options = '') =>
      locksim(['check', folder, ...`--workers 1 ${options}`.trim().split(' ')])
    await locksim([...FUZZ.split(' '), '--out', folder])
    await check('--update')
    const facts = `${ALWAYS} --service replication=none`
    const { code, out } = await check(facts)
    const text = out.replaceAll(/\s+/g, ' ')
    expect(text).toContain('does not apply any more: its servers have no replicas')
    expect(text).toContain('was tested and held with persistence=always')
    expect(out).toContain(`${facts} --update\n`)
    expect(code).toBe(1)
    await check(`${facts} --update`)
    expect((await check()).code).toBe(0)
    expect((await check('--service persistence=none')).out).toContain('forgets')
  })
})
