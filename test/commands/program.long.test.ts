/** The command line as a whole: what it prints, and with which exit code it ends. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { stripVTControlCharacters } from 'node:util'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { COLUMNS_MIN } from '../../bin/terminal/io.ts'
import { locksim } from '../support/helpers/on-a-page.ts'
import { unwrapped } from '../support/helpers/report-parts.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-cli-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const file = (name: string, text: string): string => {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}

const traceOfGcPause = async (name: string): Promise<string> => {
  const path = join(folder, name)
  await locksim(['run', 'redlock', '--scenario', 'gc-pause', '--seed', '42', '--trace', path])
  return path
}

const plan = { format: 'locksim-plan/1', algorithm: 'redis-set-px' }

describe('locksim run', () => {
  it('does not doubt a run because a guarantee that needs a run of its own is untested', async () => {
    const { code, out } = await locksim('run curator-mutex --scenario calm --full')
    expect(out).toMatch(/\? reentrancy \*\s+untested/)
    expect(code).toBe(0)
  })

  it('shows what happened, and ends with the command that repeats the run', async () => {
    const line = 'run redlock --scenario gc-pause --seed 42'
    const { code, out, err } = await locksim(line)
    expect(code).toBe(1)
    expect(err).toBe('')
    expect(out).toMatch(/^✗ redlock violates mutual exclusion: /m)
    expect(out).toMatch(/^✗ mutual exclusion +violated.*two clients worked at once/m)
    expect(out.trimEnd().split('\n').at(-1)).toBe(`again: npx locksim ${line}`)
    expect((await locksim(line)).out).toBe(out)
  })

  it.each([
    ['run redlock --scenario gc-pause --seed 42', COLUMNS_MIN],
    ['run db-for-update --scenario crash-restart', COLUMNS_MIN],
    ['run redlock --scenario gc-pause --full', COLUMNS_MIN],
    ['run --scenario pause', COLUMNS_MIN],
    ['run --scenario pause --full', COLUMNS_MIN],
    ['describe redlock --seeds 2 --workers 1', COLUMNS_MIN],
    ['list', COLUMNS_MIN],
    ['fuzz --help', COLUMNS_MIN],
    // Where the clock of a node differs from true time, the full report shows both.
    ['run redlock --scenario client-clock-back --full', 72],
  ])('%s fits a terminal of %i columns', async (line, columns) => {
    const { out } = await locksim(line, { columns })
    // Commands stay in one line, so that they can be copied.
    const texts = out.split('\n').filter((text) => !text.includes('npx locksim'))
    expect(texts.filter((text) => text.length > columns)).toEqual([])
  })

  it('fits 80 columns and uses no escape sequence if colours are off', async () => {
    const { out } = await locksim('run redlock --scenario gc-pause --seed 42')
    expect(Math.max(...out.split('\n').map((text) => text.length))).toBeLessThanOrEqual(80)
    expect(out).not.toContain('\u001B')
    const coloured = await locksim('run redlock --scenario gc-pause --seed 42', { colourLevel: 1 })
    expect(stripVTControlCharacters(coloured.out)).toBe(out)
  })

  it('writes ASCII only if the terminal supports no more', async () => {
    const { out } = await locksim('run redlock --scenario gc-pause', { unicode: false })
    expect(out).toMatch(/^[\n -~]*$/)
  })

  it('repeats overrides in its last line', async () => {
    const line =
      'run redlock --scenario gc-pause --seed 3 --servers 3 --ttl 2000 --set clock=monotonic'
    const { out } = await locksim(line)
    expect(out.trimEnd().split('\n').at(-1)).toBe(`again: npx locksim ${line}`)
  })

  it('gives one JSON value with --json', async () => {
    const { code, out } = await locksim('run redlock --scenario gc-pause --seed 42 --json')
    const value = JSON.parse(out) as Record<string, unknown>
    expect(code).toBe(1)
    expect(value).toMatchObject({
      algorithm: 'redlock',
      scenario: 'gc-pause',
      seed: 42,
      exitCode: 1,
    })
    expect(value['hash']).toMatch(/^[0-9a-f]{16}$/)
    expect(value['verdicts']).toContainEqual(
      expect.objectContaining({
        guarantee: 'exclusion/validity',
        verdict: 'held',
        claimed: true,
        witness: null,
      }),
    )
  })

  it('runs every lock under drawn faults as a table, and as a list with --json', async () => {
    const { out } = await locksim('run --seed 7 --full')
    expect(out).toContain('redlock')
    const { runs: list } = JSON.parse((await locksim('run --seed 7 --json')).out) as {
      runs: { algorithm: string }[]
    }
    for (const { algorithm } of list) expect(out).toContain(`${algorithm} `)
    expect(list.length).toBeGreaterThan(3)
  })

  it('runs one lock of the table again by the line that the table gives', async () => {
    const { runs: table } = JSON.parse((await locksim('run --seed 7 --json')).out) as {
      runs: { algorithm: string; hash: string }[]
    }
    const alone = JSON.parse((await locksim('run redlock --seed 7 --json')).out) as { hash: string }
    expect(table.find(({ algorithm }) => algorithm === 'redlock')?.hash).toBe(alone.hash)
  })

  it('holds, with exit code 0, where nothing goes wrong', async () => {
    const { code, out } = await locksim('run redlock --scenario calm')
    expect(out).toMatch(/^✓ redlock: held in this run /m)
    // Otherwise the grants would seem to overlap.
    expect(out).toMatch(/^steps: --full shows the releases and \d+ other events/m)
    expect(code).toBe(0)
  })

  it('is inconclusive, exit code 4, when a fault never takes effect', async () => {
    const path = file(
      'never.json',
      JSON.stringify({
        ...plan,
        faults: [
          {
            kind: 'pause',
            node: 'client-1',
            at: { node: 'client-1', event: 'granted', nth: 9 },
            forMs: 5,
          },
        ],
      }),
    )
    const { code, out } = await locksim(['run', '--plan', path])
    expect(code).toBe(4)
    expect(unwrapped(out)).toContain('fault 0 (pause) never took effect')
  })

  it('is inconclusive for a lock that does not take part in the scenario', async () => {
    const { code, out } = await locksim('run redlock --scenario failover')
    expect(code).toBe(4)
    expect(out).toContain('failover does not apply to redlock')
  })

  it('saves a plan that gives the same run', async () => {
    const path = join(folder, 'saved.json')
    const { out } = await locksim(['run', 'redlock', '--seed', '5', '--save', path, '--json'])
    expect(JSON.parse((await locksim(['run', '--plan', path, '--json'])).out)).toEqual(
      JSON.parse(out),
    )
    expect(JSON.parse((await locksim(['replay', path, '--json'])).out)).toEqual(JSON.parse(out))
  })

  it.each([
    ['run redlok', 'there is no lock "redlok" (did you mean redlock?)'],
    ['run redlock --scenario gc-puse', 'there is no scenario "gc-puse" (did you mean gc-pause?)'],
    ['run redlock --nonsense', "unknown option '--nonsense'"],
    ['run redlock --seed -1', 'Expected an integer, 0 or more'],
    ['run redlock --seed 1.5', 'Expected an integer, 0 or more'],
    ['run redlock --clients 0', 'Expected an integer, 1 to 10000'],
    ['run redlock --ttl soon', 'Expected a time such as 500ms, 30s or 5m, or a number of ms'],
    ['run redlock --fencing some', '--fencing: found "some", expected one of off, writes, all'],
    ['run no-lock --ttl 5', 'no-lock has no TTL to set'],
    ['run no-lock --servers 3', 'no-lock runs on a fixed number of servers'],
    ['run redlock --set ttlms=5', 'redlock has no parameter "ttlms" (did you mean ttlMs?)'],
    [
      'run redlock --set ttlMs=soon',
      'parameter ttlMs of redlock: found "soon", expected a time such as',
    ],
    ['run redlock --set ttlMs', 'found the setting "ttlMs", expected name=value'],
    ['run redlock no-lock --trace t', '--trace, --save and --html need exactly one lock'],
    ['run --plan missing.json', 'cannot read missing.json: no such file or folder'],
    ['fuzzz', "unknown command 'fuzzz'"],
  ])('refuses `%s`', async (line, message) => {
    const { code, out, err } = await locksim(line)
    expect(code).toBe(2)
    expect(out).toBe('')
    expect(err).toContain(message)
    expect(err).not.toContain('    at ')
  })

  it.each([
    ['not-json', '{', 'not valid JSON'],
    [
      'no-json-in-lines',
      'this is\nno plan\n',
      'line 1, column 1: not valid JSON: found this, expected',
    ],
    ['no-object', '[]', 'the plan is not valid'],
    [
      'wrong-type',
      JSON.stringify({ ...plan, clients: 'two' }),
      'clients: found "two", expected an integer',
    ],
    [
      'negative',
      JSON.stringify({ ...plan, horizonMs: -5 }),
      'horizonMs: found -5, expected a number of ms, 0 or more',
    ],
    ['unknown-field', JSON.stringify({ ...plan, cleints: 2 }), 'did you mean "clients"?'],
    [
      'unknown-node',
      JSON.stringify({ ...plan, faults: [{ kind: 'pause', node: 'client-7', at: 0, forMs: 5 }] }),
      'faults.0: there is no node "client-7"',
    ],
    ['deep', `${'['.repeat(100_000)}${']'.repeat(100_000)}`, 'nested more than 100 levels deep'],
  ])('refuses a plan that is %s', async (name, text, message) => {
    const { code, err } = await locksim(['run', '--plan', file(`${name}.json`, text)])
    expect(code).toBe(2)
    expect(err).toContain(message)
  })

  it('lets no plan reach into the prototypes of the tool', async () => {
    const text =
      '{"format":"locksim-plan/1","algorithm":"no-lock","parameters":{"__proto__":{"x":1}}}'
    await locksim(['run', '--plan', file('prototype.json', text)])
    expect(({} as Record<string, unknown>)['x']).toBeUndefined()
  })

  it('refuses a trace file that cannot be written, before it runs', async () => {
    const { code, err } = await locksim([
      'run',
      'redlock',
      '--trace',
      join(folder, 'no', 'such', 'folder'),
    ])
    expect(code).toBe(2)
    expect(err).toContain('cannot write the trace')
    expect(err).toContain('no such file or folder')
  })

  it('says so when the disk is full', async () => {
    const { code, err } = await locksim('run redlock --scenario gc-pause --trace /dev/full')
    expect(code).toBe(2)
    expect(err).toContain('cannot write the trace /dev/full: no space left on the device')
  })

  it.each([
    [['run', 'redlock', '--seed', '\u001B]0;x\u0007']],
    [['\u001B[31mrun']],
    [['run', 'red\u202Elock', '--json']],
  ])('prints no character of %j that affects a terminal', async (words) => {
    const { code, out, err } = await locksim(words)
    expect(code).toBe(2)
    expect(out + err).not.toMatch(/[^\P{Cc}\n]|\p{Bidi_Control}/u)
  })

  it('gives errors as JSON on standard output with --json', async () => {
    const { code, out } = await locksim('run redlok --json')
    expect(code).toBe(2)
    expect(JSON.parse(out)).toMatchObject({ error: { exitCode: 2 } })
  })
})

describe('locksim replay', () => {
  it('gives the verdicts and the exit code of the run', async () => {
    const path = await traceOfGcPause('good.jsonl')
    const ran = await locksim('run redlock --scenario gc-pause --seed 42')
    const replayed = await locksim(['replay', path])
    expect(replayed.code).toBe(1)
    const upToLast = (text: string) => text.trimEnd().split('\n').slice(0, -1)
    expect(upToLast(replayed.out)).toEqual(upToLast(ran.out))
  })

  const lines = (path: string) => readFileSync(path, 'utf8').trimEnd().split('\n')

  it('names the first event that differs', async () => {
    const path = await traceOfGcPause('edited.jsonl')
    const changed = lines(path).map((line) =>
      line.replace(
        '"kind":"store-read","client":"client-1"',
        '"kind":"store-read","client":"client-2"',
      ),
    )
    const position = changed.findIndex((line) => line.includes('"kind":"store-read"'))
    writeFileSync(path, `${changed.join('\n')}\n`)
    const { code, err } = await locksim(['replay', path])
    expect(code).toBe(2)
    expect(err).toContain(`from line ${position + 1} on`)
    expect(err).toMatch(/the trace has .*"client":"client-2"/)
    expect(err).toMatch(/the run gives .*"client":"client-1"/)
  })

  it('notices a changed plan, a changed hash, and a missing event', async () => {
    const path = await traceOfGcPause('changed.jsonl')
    const whole = lines(path)
    const variants = [
      whole.map((line, index) => (index === 0 ? line.replace('"seed":42', '"seed":43') : line)),
      whole.map((line) => line.replace(/"hash":"[0-9a-f]+"/, '"hash":"0000000000000000"')),
      whole.filter((_, index) => index !== 5),
      whole.filter((_, index) => index !== whole.length - 2),
    ]
    for (const variant of variants) {
      writeFileSync(path, `${variant.join('\n')}\n`)
      const { code, err } = await locksim(['replay', path])
      expect(code).toBe(2)
      expect(err).toContain('gives a different trace')
    }
  })

  it('takes another order of fields for the same event', async () => {
    const path = await traceOfGcPause('reordered.jsonl')
    const reversed = lines(path).map((line, index) =>
      index === 0
        ? line
        : JSON.stringify(Object.fromEntries(Object.entries(JSON.parse(line) as object).reverse())),
    )
    writeFileSync(path, `${reversed.join('\n')}\n`)
    expect((await locksim(['replay', path])).code).toBe(1)
  })
})

describe('locksim show', () => {
  it.each(['', ' --full', ' --format timeline'])(
    'prints the same as the run, without running: show%s',
    async (full) => {
      const path = join(folder, 'shown.jsonl')
      // Its advice takes one line. A longer one, too, would leave less room for the events.
      const line = 'run redis-set-px --scenario gc-pause --seed 42'
      await locksim([...line.split(' '), '--trace', path])
      // The last line has the path of the trace. A command of two lines leaves less room for the events.
      const page = { columns: 200 }
      const ran = await locksim(`${line}${full}`, page)
      const shown = await locksim(`show ${path}${full}`, page)
      expect(shown.code).toBe(0)
      // Without running, neither the repair nor the kind of the failure is found.
      expect(shown.out.split(/^(?:more|again):/m)[0]).toBe(
        ran.out.split(/^fix:/m)[0]?.replace(/ This is a known limitation, called\s+"late"\./, ''),
      )
    },
  )

  it('judges work that is due as the run did', async () => {
    const path = join(folder, 'due.jsonl')
    const ran = await locksim(`run shedlock --sequence B13.6 --full --trace ${path}`)
    const shown = await locksim(`show ${path} --full`)
    expect(shown.out).toMatch(/✗ once .*violated/)
    expect(shown.out.split(/^(?:more|again):/m)[0]).toBe(
      ran.out.split(/^fix:/m)[0]?.replace(/ This is a known limitation, called\s+"late"\./, ''),
    )
  })

  it('says how to run a plan that was given in place of a trace', async () => {
    const path = join(folder, 'plan-not-trace.json')
    await locksim(`run redlock --scenario calm --save ${path}`)
    const { code, err } = await locksim(`show ${path}`)
    expect([code, err]).toEqual([
      2,
      `locksim: ${path}: not a trace; to run a plan: npx locksim replay ${path}\n`,
    ])
  })

  it('lists every event with --format events', async () => {
    const path = await traceOfGcPause('events.jsonl')
    const { out } = await locksim(['show', path, '--format', 'events'])
    const events = readFileSync(path, 'utf8').trimEnd().split('\n').length - 2
    expect(out.trimEnd().split('\n')).toHaveLength(events)
  })

  it.each([
    [
      'of another format',
      () => '{"format":"locksim-trace/3"}\n',
      'written by a newer version of locksim (locksim-trace/3; this version reads locksim-trace/2',
    ],
    ['empty', () => '', 'is empty'],
    ['no trace', () => 'hello\n', 'line 1, column 1: not valid JSON'],
    [
      'cut off',
      (good: string) => good.split('\n').slice(0, 10).join('\n'),
      'the trace is incomplete: it has 9 events and no end',
    ],
    [
      'not JSON somewhere',
      (good: string) => good.replace('"kind":"granted"', '"kind":"granted'),
      ': not valid JSON: ',
    ],
    [
      'with an unknown event',
      (good: string) => good.replace('"kind":"granted"', '"kind":"gifted"'),
      ': not an event: kind: found "gifted", expected the kind of an event',
    ],
    [
      'with a field of the wrong type',
      (good: string) =>
        good.replace(/"kind":"granted","hold":"[^"]*"/, '"kind":"granted","hold":7'),
      'not an event: hold: found 7, expected a string',
    ],
    [
      'longer than its end',
      (good: string) => `${good}{}\n`,
      'unexpected text after the end of the trace',
    ],
    [
      'deep',
      (good: string) => good.replace('\n', `\n{"a":${'['.repeat(1_000)}${']'.repeat(1_000)}}\n`),
      'line 2: nested more than',
    ],
    [
      'with a prototype',
      (good: string) =>
        good.replace('\n', '\n{"__proto__":{"atMs":1,"node":"x","kind":"finished"}}\n'),
      'line 2: not an event',
    ],
  ])('refuses a trace that is %s', async (name, spoil, message) => {
    const path = await traceOfGcPause(`${name.replaceAll(' ', '-')}.jsonl`)
    writeFileSync(path, spoil(readFileSync(path, 'utf8')))
    const { code, out, err } = await locksim(['show', path])
    expect(err).toContain(message)
    expect(code).toBe(2)
    expect(out).toBe('')
  })

  it('lets no escape sequence of a trace through to the terminal', async () => {
    const path = await traceOfGcPause('escape.jsonl')
    const evil = readFileSync(path, 'utf8').replaceAll('client-1 is paused', '\\u001b[2Jis paused')
    writeFileSync(path, evil)
    for (const format of ['story', 'timeline', 'events']) {
      const { code, out } = await locksim(['show', path, '--format', format])
      expect(code).toBe(0)
      expect(out).toContain('[2Jis paused')
      expect(out).not.toContain('\u001B')
    }
  })
})

describe('locksim list', () => {
  it('has one JSON value with all sections', async () => {
    const { code, out } = await locksim('list --json')
    const { format, ...value } = JSON.parse(out) as Record<
      string,
      { name: string; summary: string }[]
    >
    expect(format).toBe('locksim-list/1')
    expect(code).toBe(0)
    expect(Object.keys(value)).toEqual([
      'algorithms',
      'scenarios',
      'faults',
      'checkers',
      'classes',
      'sequences',
    ])
    for (const { name, summary } of Object.values(value).flat()) {
      expect(name).not.toBe('')
      expect(summary).not.toBe('')
    }
  })

  it('lists one section, and names the sections when there is no such one', async () => {
    expect((await locksim('list faults')).out).toMatch(/^faults\n {2}pause/)
    const { code, err } = await locksim('list fault')
    expect(code).toBe(2)
    expect(err).toContain(
      'found "fault" (did you mean faults?), expected one of algorithms, scenarios, faults, checkers',
    )
  })
})

describe('locksim --help', () => {
  it.each(['run', 'replay', 'show', 'shrink', 'list'])('shows an example for %s', async (name) => {
    const { code, out } = await locksim(`${name} --help`)
    expect(code).toBe(0)
    expect(out).toContain(`For example:\n  npx locksim ${name}`)
  })

  it.each(['new', 'fuzz', 'run', 'limit', 'check', 'diff'])(
    'explains "operation" for %s',
    async (name) => {
      expect((await locksim(`${name} --help`)).out).toContain('An operation is a function of your')
    },
  )

  it('is printed if no command is given, which is bad input', async () => {
    const { code, err } = await locksim([])
    expect(code).toBe(2)
    expect(err).toContain('Usage: locksim')
  })
})
