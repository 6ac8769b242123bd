import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { XMLParser, XMLValidator } from 'fast-xml-parser'
import type { Log } from 'sarif'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { whileEdited, withLongerLease } from '../support/helpers/edited-locks.ts'
import { lockSource } from '../support/helpers/lock-source.ts'
import { locksim } from '../support/helpers/on-a-page.ts'
import { writeCounterexample } from '../../runs/files/counterexample-file.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { counterexampleOf } from '../../runs/explain/shrink/explain.ts'
import type { Counterexample } from '../../runs/explain/shrink/counterexample.ts'
import { noShortcutsInTest } from '../support/runner/shortcuts/shortcuts.ts'

// Below the current folder, as in a project: reports name files from there.
mkdirSync('node_modules/.cache', { recursive: true })
const root = mkdtempSync('node_modules/.cache/locksim-check-')
afterAll(() => rmSync(root, { recursive: true, force: true }))

const folder = join(root, 'kept')
const FILE = 'redis-set-px.exclusion-effect.json'
const report = (name: string): string => join(root, name)

const counterexample: Counterexample = counterexampleOf({
  runner: new Runner(algorithmNamed('redis-set-px')),
  guarantee: 'exclusion/effect',
  plan: parsePlan({
    format: 'locksim-plan/1',
    algorithm: 'redis-set-px',
    faults: [
      {
        kind: 'pause',
        node: 'client-1',
        at: { node: 'client-1', event: 'granted', afterMs: 50 },
        forMs: 15_000,
      },
    ],
  }),
  minimal: true,
})

/** Text that means something to XML, to GitHub, to SARIF and to a terminal. */
const HOSTILE = '100% <b>&"\'\n::error::no]]> {0} [a](b) \u001B[31m\u0000 \uFFFE \uD800'

const check = (...words: readonly string[]) =>
  locksim(['check', folder, '--workers', '1', '--runs', '5', ...words])

beforeAll(() => {
  writeCounterexample(folder, { ...counterexample, sentence: HOSTILE })
})

const asArray = <Item>(value: Item | readonly Item[]): readonly Item[] =>
  Array.isArray(value) ? (value as readonly Item[]) : [value as Item]

describe('check, for people', () => {
  it('fails with the run, at 80 columns, and says what to do next', async () => {
    const { code, out, err } = await check()
    expect(code).toBe(1)
    expect(err).toBe('')
    expect(out).toMatch(
      /^✗ {2}redis-set-px {2}1 problem; checked: 1 counterexample, \d+ systematic runs, 5\s+random\s+runs\n/,
    )
    expect(out).toContain('  exclusion/effect should hold: still violated, by the same run')
    expect(out).toContain('▶ client-1 is paused for 15 s')
    const command = / {2}(npx locksim check \S+ --runs 5 --update)\n$/.exec(out)?.[1]
    expect(command).toBe(`npx locksim check ${folder} --runs 5 --update`)
    const long = out.split('\n').filter((line) => line.length > 80)
    // A command is on one line, so that it can be copied.
    expect(long.every((line) => line.includes('npx locksim'))).toBe(true)
  })

  it('ends with a command that runs the counterexample again', async () => {
    const { out } = await check()
    const again = /show: +npx locksim (replay \S+)/.exec(out)?.[1] ?? ''
    const { code, out: told } = await locksim(`${again} --full`)
    expect(code).toBe(1)
    expect(told).toContain(`hash ${counterexample.hash}`)
  })

  it('shows the similar plan that still violates the guarantee after the lock was changed', async () => {
    const { out } = await whileEdited(withLongerLease, () => check())
    expect(out).toContain('still violated, by a similar plan')
    expect(out).toMatch(/✗ client-2 writes 1 over client-1’s 1\n/)
    const plan = /show: +npx locksim run redis-set-px --plan '(.*)' --guarantee /.exec(out)?.[1]
    const again = ['run', 'redis-set-px', '--plan', plan ?? '', '--guarantee', 'exclusion/effect']
    expect((await whileEdited(withLongerLease, () => locksim(again))).code).toBe(1)
  })

  it('shows nothing that a terminal would obey', async () => {
    const { out } = await check()
    expect(out).not.toMatch(/[^\P{Cc}\n]/u)
  })

  it('counts its runs on the progress line until the first lock is done', async () => {
    noShortcutsInTest()
    // Each look at the clock is a second later, so that the line is drawn whenever it can be.
    let nowMs = performance.now()
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1_000))
    onTestFinished(() => clock.mockRestore())
    const lines: string[] = []
    await locksim(['check', folder, '--workers', '1', '--runs', '5', '--effort', '0'], {
      progress: { columns: 200, show: (line) => lines.push(line) },
    })
    expect(lines).toContainEqual(expect.stringMatching(/ checking, [1-9]\d* runs so far$/))
    expect(lines.filter((line) => line.includes(' 0 %'))).toEqual([])
  })

  it('writes with --update, says what, and is green from then on', async () => {
    const own = join(root, 'own')
    writeCounterexample(own, counterexample)
    const line = ['check', own, '--workers', '1', '--runs', '5']
    const { code, out } = await locksim([...line, '--update'])
    expect(code).toBe(0)
    expect(out).toContain(`recorded ${own}/redis-set-px.json\n  14 guarantees, of which`)
    const again = await locksim(line)
    expect(again).toMatchObject({ code: 0, err: '' })
    expect(again.out).toMatch(
      /^✓ {2}redis-set-px {2}as recorded: \d+ counterexamples?, \d+ systematic runs, 5\s+random\s+runs\n {2}The search aimed .*\n {2}It left out .*\n$/,
    )
    expect((await locksim([...line, '--update'])).out).toContain('nothing was written')
  })

  it.each([
    ['a folder that is not there', ['check', join(root, 'nowhere')], 'no such file or folder'],
    ['no runs at all', ['check', folder, '--runs', '0'], 'Expected an integer, 1 to 100000000'],
    [
      'a lock that it does not know',
      ['check', folder, '--only', 'redlock'],
      'there is no lock "redlock" in',
    ],
    ['two outputs at once', ['check', folder, '--json', '--github'], 'use only one of'],
    [
      'a report that cannot be written',
      ['check', folder, '--runs', '1', '--junit', join(folder, FILE, 'x.xml')],
      'cannot write',
    ],
  ])('takes %s for bad input', async (_what, words, message) => {
    const { code, out, err } = await locksim(words)
    expect(code).toBe(2)
    expect(out + err).toContain(message)
    expect(err).not.toContain('    at ')
  })

  it('interrupted, ends with 130 and writes nothing', async () => {
    noShortcutsInTest()
    const { code, err } = await locksim(['check', folder, '--workers', '1', '--update'], {
      interrupt: () => AbortSignal.abort(),
    })
    expect(code).toBe(130)
    expect(err).toContain('interrupted')
    expect(existsSync(join(folder, 'redis-set-px.json'))).toBe(false)
  })
})

describe('check, for machines', () => {
  it('prints one JSON value', async () => {
    const { code, out } = await check('--json')
    expect(code).toBe(1)
    const value = JSON.parse(out) as Record<string, unknown>
    expect(value).toMatchObject({
      folder,
      exitCode: 1,
      locks: [
        {
          algorithm: 'redis-set-px',
          seed: 0,
          runs: 5,
          parameters: {},
          counterexamples: [
            {
              file: join(folder, FILE),
              guarantee: 'exclusion/effect',
              outcome: 'still broken',
              identical: true,
            },
          ],
          differences: [
            {
              kind: 'broken',
              guarantee: 'exclusion/effect',
              file: join(folder, FILE),
              counterexample: { hash: counterexample.hash },
            },
          ],
        },
      ],
      changes: [],
    })
  })

  it('annotates bad input for GitHub too', async () => {
    const { code, out } = await locksim(['check', root, '--github', '--only', 'redlock'])
    expect(code).toBe(2)
    expect(out).toMatch(/^::error title=locksim check failed::there is no lock "redlock" in /)
    const unknown = await locksim(['check', root, '--github', '--frail'])
    expect(unknown.out).toBe("::error title=locksim check failed::unknown option '--frail'\n")
  })

  it('annotates for GitHub: one line a difference, with nothing in it that GitHub would obey', async () => {
    const { out } = await check('--github')
    const lines = out.split('\n').filter((line) => line.startsWith('::'))
    expect(lines).toHaveLength(1)
    const [, file, line, title, message] =
      /^::error file=([^,]+),line=(\d+),title=([^,:]+)::(.*)$/.exec(lines[0] ?? '') ?? []
    const path = join(folder, FILE)
    expect(file).toBe(path)
    expect(readFileSync(path, 'utf8').split('\n')[Number(line) - 1]).toContain('"guarantee"')
    expect(title).toBe('redis-set-px%3A exclusion/effect violated')
    expect(message).toMatch(/^redis-set-px violates mutual exclusion: client-1 was paused/)
    expect(message).toContain('%0Aexclusion/effect should hold: still violated, by the same run%0A')
    expect(message).toContain('%0A 15.053 s ✗ client-1 writes 1 over client-2’s 1%0A')
    expect(message).toMatch(new RegExp(`%0Aagain: npx locksim replay ${path}$`))
  })

  it('writes JUnit XML that parses, whatever is said in it', async () => {
    await check('--junit', report('junit.xml'))
    const text = readFileSync(report('junit.xml'), 'utf8')
    expect(XMLValidator.validate(text)).toBe(true)
    const { testsuites } = new XMLParser({ ignoreAttributes: false }).parse(text) as {
      testsuites: {
        testsuite: { testcase: Record<string, unknown>[] } & Record<string, string>
      } & Record<string, string>
    }
    expect(testsuites['@_failures']).toBe('1')
    expect(testsuites.testsuite['@_name']).toBe('redis-set-px')
    const failed = asArray(testsuites.testsuite.testcase).filter((one) => 'failure' in one)
    expect(failed).toHaveLength(1)
    expect(failed[0]).toMatchObject({
      '@_classname': 'redis-set-px',
      failure: {
        '@_type': 'broken',
        '@_message': 'exclusion/effect should hold: still violated, by the same run',
        '#text': expect.stringContaining('client-1 gets the lock') as string,
      },
    })
    expect(text).not.toMatch(/[^\P{Cc}\t\n\r]|\p{Surrogate}|[\uFFFE\uFFFF]/u)
  })

  it('writes SARIF 2.1.0 with a rule for each result, a place for each, and no markup of SARIF’s own', async () => {
    await check('--sarif', report('check.sarif'))
    const log = JSON.parse(readFileSync(report('check.sarif'), 'utf8')) as Log
    expect(log.version).toBe('2.1.0')
    expect(log.$schema).toMatch(/sarif-2\.1\.0/)
    const [run] = log.runs
    expect(run?.tool.driver).toMatchObject({
      name: 'locksim',
      version: expect.any(String) as string,
    })
    expect(run?.results).toHaveLength(1)
    for (const { ruleId, ruleIndex, level, message, locations } of run?.results ?? []) {
      expect(run?.tool.driver.rules?.[ruleIndex ?? -1]?.id).toBe(ruleId)
      expect(level).toBe('error')
      expect(message.text).toContain('exclusion/effect should hold')
      const place = locations?.[0]?.physicalLocation
      expect(decodeURIComponent(place?.artifactLocation?.uri ?? '')).toBe(join(folder, FILE))
      expect(place?.region?.startLine).toBeGreaterThan(0)
    }
  })

  it('escapes only brackets that are a link, because many viewers of SARIF show the backslashes', async () => {
    const messageFor = async (name: string) => {
      writeCounterexample(join(root, name), counterexample)
      const line = ['check', join(root, name), '--workers', '1', '--runs', '5']
      await locksim([...line, '--sarif', report('brackets.sarif')])
      const { runs } = JSON.parse(readFileSync(report('brackets.sarif'), 'utf8')) as Log
      return runs[0]?.results?.[0]?.message.text
    }
    expect(await messageFor('locks[0]')).toContain('/locks[0]/')
    expect(await messageFor('{0} [a](b)')).toContain('/{{0}} \\[a\\](b)/')
  })

  it('writes empty reports where everything is as recorded', async () => {
    const own = join(root, 'calm')
    writeCounterexample(own, counterexample)
    const line = ['check', own, '--workers', '1', '--runs', '5']
    await locksim([...line, '--update'])
    const { code, out } = await locksim([
      ...line,
      '--github',
      '--junit',
      report('calm.xml'),
      '--sarif',
      report('calm.sarif'),
    ])
    expect(code).toBe(0)
    expect(out).not.toContain('::error')
    expect(readFileSync(report('calm.xml'), 'utf8')).toContain('failures="0"')
    const { runs } = JSON.parse(readFileSync(report('calm.sarif'), 'utf8')) as Log
    expect(runs[0]?.results).toEqual([])
  })

  it('locates a guarantee that no file is about in what is recorded of it', async () => {
    const own = join(root, 'recorded')
    writeCounterexample(own, counterexample)
    await locksim(['check', own, '--workers', '1', '--runs', '5', '--update'])
    const path = join(own, 'redis-set-px.json')
    const text = readFileSync(path, 'utf8')
    const at = text.indexOf('"ownership": "held"')
    writeFileSync(path, `${text.slice(0, at)}${text.slice(at).replace('"held"', '"violated"')}`)
    const { out } = await locksim(['check', own, '--workers', '1', '--github'])
    const [, line] = /^::error file=[^,]+redis-set-px\.json,line=(\d+),/m.exec(out) ?? []
    expect(line).toBe(String(text.slice(0, at).split('\n').length))
  })
})

describe('check of a lock in the project', () => {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), 'locksim-project-'))
  afterAll(() => rmSync(folder, { recursive: true, force: true }))
  const lock = join(folder, 'my lock.ts')
  const found = join(folder, 'found')
  const source = lockSource({
    claims: `[{ guarantee: 'ownership', from: 'its users' }, { guarantee: 'fencing', from: 'its users' }]`,
  }).replace('deleteIfEquals(me.lock, value)', 'del(me.lock)')
  const lineOf = (text: string): number =>
    source.split('\n').findIndex((line) => line.includes(text)) + 1
  const line = ['check', found, '--workers', '1', '--runs', '20', '--trust']
  beforeAll(async () => {
    writeFileSync(lock, source)
    await locksim(['fuzz', lock, '--runs', '300', '--workers', '1', '--out', found])
  })

  it('annotates each line of its code that violated a guarantee, once for all counterexamples', async () => {
    const { out } = await locksim([...line, '--github'])
    const lines = out.split('\n').filter((one) => one.startsWith('::'))
    const places = lines.map((one) => /^::error file=([^,]+),line=(\d+),title=/.exec(one)?.slice(1))
    expect(places).toEqual([
      [lock, String(lineOf('del(me.lock)'))],
      [lock, String(lineOf('setIfAbsent'))],
      [lock, '1'],
    ])
    expect(out.match(/^(?:✗ | {2})exclusion\/effect should hold/gm)?.length).toBeGreaterThan(1)
    expect(lines[1]).toMatch(/%0AAlso at this line:%0A- exclusion\/effect violated: /)
    expect(lines[0]).toContain('ownership violated::')
    expect(lines[2]).toContain('fencing untested::fencing should hold, but it is not offered now')
  })

  it('reports the same lines as SARIF, with one result for each guarantee', async () => {
    await locksim([...line, '--sarif', report('project.sarif')])
    const { runs } = JSON.parse(readFileSync(report('project.sarif'), 'utf8')) as Log
    const results = (runs[0]?.results ?? []).map(({ ruleId, locations }) => {
      const { artifactLocation, region } = locations?.[0]?.physicalLocation ?? {}
      return [ruleId, artifactLocation?.uri, region?.startLine]
    })
    const uri = pathToFileURL(lock).href
    expect(results).toEqual([
      ['exclusion/effect', uri, lineOf('setIfAbsent')],
      ['fencing', uri, 1],
      ['ownership', uri, lineOf('del(me.lock)')],
    ])
  })
})
