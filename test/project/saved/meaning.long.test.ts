/** Saved files keep their meaning when defaults change. Version 0.1.0 wrote the files in this folder. */

import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { parametersOf } from '../../../runs/engine/plan/resolve.ts'
import { commandIn } from '../../support/helpers/command-in.ts'
import { CAREFUL, CARELESS } from '../../support/helpers/lock-source.ts'
import { VERSION } from '../../../runs/files/version.ts'

const jsonIn = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'))
const OLD = jsonIn(import.meta.dirname, 'counterexample-0.1.0.json')
const withFile = (value: object) => commandIn({ 'saved.json': JSON.stringify(value) })
const replayed = (value: object, name = '') => withFile(value).locksim(`replay saved.json${name}`)

describe('a counterexample without a version', () => {
  it('gets the defaults of 0.1.0 if only those violate its guarantee', async () => {
    const { code, err } = await replayed(OLD)
    expect(err).toMatch(/lost-update only with the defaults of locksim 0\.1\.0.*sessionTtlMs=30000/)
    expect(code).toBe(1)
  })

  it('keeps today’s defaults if they violate it', async () => {
    const faults = [{ ...OLD.plan.faults[0], forMs: 400_000 }]
    const { code, err } = await replayed({
      ...OLD,
      plan: { ...OLD.plan, faults, horizonMs: 900_000 },
    })
    expect(err).toContain('violates lost-update with today’s defaults')
    expect(code).toBe(1)
  })

  it('has the old values in its file after check --update', async () => {
    const { folder, locksim } = withFile({ ...OLD, hash: '0'.repeat(16) })
    expect((await locksim('check . --update --runs 1')).code).toBe(0)
    expect(jsonIn(folder, 'saved.json')).toMatchObject({ locksim: VERSION })
    expect(await locksim('replay saved.json')).toMatchObject({ code: 1, err: '' })
  })
})

describe('a counterexample that violates nothing any more', () => {
  const SAID = 'saved.json no longer violates lost-update'

  it.each(['replay saved.json', 'replay saved.json --full', 'run --plan saved.json'])(
    'says so first in %s',
    async (line) => {
      const { locksim } = withFile({ ...OLD, locksim: '0.2.0' })
      expect((await locksim(line)).out.split('\n')[0]).toContain(SAID)
      expect(JSON.parse((await locksim(`${line} --json`)).out).warnings[0]).toContain(SAID)
    },
  )

  it('does not say so if an option has changed its plan', async () => {
    const { code, text } = await withFile(OLD).locksim('run --plan saved.json --fencing all')
    expect([code, text.includes('no longer')]).toEqual([0, false])
  })
})

describe('a plan', () => {
  it('gets a note if it has no version, and uses a default that has changed', async () => {
    expect((await replayed(OLD.plan)).err).toMatch(/sessionTtlMs=30000.*"locksim": "0\.1\.0"/)
    expect((await replayed({ ...OLD.plan, parameters: { sessionTtlMs: 30_000 } })).err).toBe('')
    expect((await replayed({ ...OLD.plan, algorithm: 'redlock' })).err).toBe('')
  })

  it('is saved with the version', async () => {
    const { folder, locksim } = withFile(OLD.plan)
    await locksim('run --plan saved.json --save new.json')
    expect(jsonIn(folder, 'new.json').locksim).toBe(VERSION)
    expect(await locksim('replay new.json')).toMatchObject({ code: 0, err: '' })
  })

  it('of 0.1.0 gets every default that the release had', () => {
    const { defaults } = jsonIn(import.meta.dirname, '../../released/c393ce7e/expected/files.json')
    const released = algorithms.filter(({ name }) => name in defaults)
    expect(released.length).toBeGreaterThan(40)
    for (const lock of released) {
      const parametersIn = (locksim: string) =>
        parsePlan({ format: 'locksim-plan/1', locksim, algorithm: lock.name }).parameters
      expect(parametersOf(lock, parametersIn('0.1.0'))).toMatchObject(defaults[lock.name])
      expect([parametersIn('0.2.0'), parametersIn('0.10.0')]).toEqual([{}, {}])
    }
  })

  it('of 0.1.0 still runs with another lock', async () => {
    const { locksim } = withFile({ ...OLD.plan, locksim: '0.1.0' })
    expect(await locksim('run redlock --plan saved.json')).toMatchObject({ code: 1, err: '' })
  })
})

describe('the defaults of 0.1.0', () => {
  it('apply to its traces', async () => {
    const trace = join(import.meta.dirname, 'trace-0.1.0.jsonl.gz')
    expect((await commandIn({}).locksim(['replay', trace])).code).toBe(1)
  })

  it('apply to its records, also after an update', async () => {
    const { folder, locksim } = withFile({
      format: 'locksim-record/1',
      algorithm: OLD.algorithm,
      verdicts: { locksim: '0.1.0', seed: 0, runs: 1, guarantees: {} },
      counterexamples: { pause: OLD },
    })
    expect((await locksim('replay saved.json#pause')).code).toBe(1)
    expect((await locksim('check . --update')).code).toBe(0)
    expect(jsonIn(folder, 'saved.json').verdicts.parameters).toEqual({ sessionTtlMs: 30_000 })
    expect((await locksim('replay saved.json#pause')).code).toBe(1)
  })
})

describe('check with a record of another version', () => {
  /** By source. A record names its files by relative paths, so it is valid in each project. */
  const records = new Map<string, string>()

  /** Records a lock, then changes the record as if that version had found these verdicts. */
  const recorded = async (source: string, guarantees: object, more = {}) => {
    const { folder, locksim } = commandIn({ 'lock.mjs': source })
    mkdirSync(join(folder, 'found'))
    const path = join(folder, 'found/lock.json')
    const recordNow = async (): Promise<string> => {
      expect((await locksim('check found --update --only ./lock.mjs --runs 60')).code).toBe(0)
      return readFileSync(path, 'utf8')
    }
    const text = records.get(source) ?? (await recordNow())
    records.set(source, text)
    const record = JSON.parse(text)
    Object.assign(record.verdicts.guarantees, guarantees)
    Object.assign(record.verdicts, { locksim: '0.1.0', ...more })
    writeFileSync(path, JSON.stringify({ ...record, counterexamples: {} }))
    const check = (more = '') => locksim(`check found --trust${more}`)
    return { file: join(folder, 'lock.mjs'), check }
  }

  it('says whether locksim finds more, or the lock has changed', async () => {
    const { file, check } = await recorded(CARELESS, { ownership: 'held' })
    expect(await check()).toMatchObject({
      code: 0,
      text: expect.stringContaining('locksim finds more now'),
    })
    expect((await check(' --runs 200')).text).not.toContain('finds more')
    appendFileSync(file, '// edited')
    const { code, text } = await check()
    expect(code).toBe(1)
    expect(text).toContain('your lock has changed')
    expect(text).not.toContain('finds more')
  })

  it('says that it cannot tell if the record has no hashes', async () => {
    const { check } = await recorded(CARELESS, { ownership: 'held' }, { code: undefined })
    expect((await check()).text).toContain('does not tell whether your lock has changed')
  })

  it('only notes what its runs do not test', async () => {
    const { code, text } = await (await recorded(CAREFUL, { starvation: 'held' })).check()
    expect(text).toContain('starvation is recorded as held, and is untested')
    expect(code).toBe(0)
  })

  it('fails if nothing is tested because an edit lets nobody in', async () => {
    const { file, check } = await recorded(CAREFUL, {})
    writeFileSync(
      file,
      CAREFUL.replace('stored.ok &&', 'false &&').replace(
        'yield* me.services.redis.primary.setIfAbsent',
        'String',
      ),
    )
    expect((await check()).text).toContain('ownership is recorded as held, but no run tests it now')
  })
})
