/** `--html` and `--open`: the run as a page, beside the usual output. */

import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import type { RunPage } from '../../../runs/commands/play/run-page.ts'
import { writeCounterexample } from '../../../runs/files/counterexample-file.ts'
import { pageText } from '../../../runs/output/html/page-text.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { pausedInHold } from '../../support/helpers/edited-locks.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-html-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
const at = (name: string): string => join(folder, name)

/** The data in the file of a page. */
const dataIn = (path: string): RunPage =>
  JSON.parse(/id="data">([^]*?)<\/script>/.exec(readFileSync(path, 'utf8'))?.[1] ?? '') as RunPage

const GC_PAUSE = ['run', 'redlock', '--scenario', 'gc-pause', '--seed', '42']
const WITH_TOKENS = GC_PAUSE.with(1, 'etcd-mutex')

describe('a page without its data', () => {
  it('has at most 400 KB', () => {
    expect(pageText({} as RunPage).length).toBeLessThan(400_000)
  })
})

describe('run --html', () => {
  it('writes the run as a page, and adds a line that says where it is', async () => {
    const path = at('run.html')
    const { code, out, err } = await locksim([...GC_PAUSE, '--html', path])
    expect([code, err]).toEqual([1, ''])
    expect(out).toBe(`${(await locksim(GC_PAUSE)).out}html:  ${path}\n`)
    const { picture, copies, closest } = dataIn(path)
    expect(picture.headline.text).toBe('Client-1 overwrote the value that client-2 had written')
    expect(closest).toBeUndefined()
    expect(copies.map(({ name }) => name)).toEqual(['Command', 'Plan', 'Test', 'Mermaid diagram'])
    expect(copies[0]?.text).toBe(`npx --no locksim ${GC_PAUSE.join(' ')}`)
  })

  it('gives the advice that the terminal gives', async () => {
    const { out } = await locksim([...WITH_TOKENS, '--html', at('advice.html')])
    const { text, options, page } = dataIn(at('advice.html')).picture.advice ?? {}
    expect(out.replaceAll(/\s+/g, ' ')).toContain(
      `fix: ${text}: ${options}, see docs/${page} (it fixed `,
    )
  })

  it('shows a command that tries the advice, also for a saved trace', async () => {
    await locksim([...WITH_TOKENS, '--trace', at('advised.jsonl'), '--html', at('advised.html')])
    await locksim(['replay', at('advised.jsonl'), '--html', at('replayed.html')])
    for (const name of ['advised.html', 'replayed.html']) {
      const [, , , ...words] = dataIn(at(name)).advised?.split(' ') ?? []
      const { code, out } = await locksim(words.map((word) => word.replace(/^'|'$/g, '')))
      expect([code, out]).toEqual([0, expect.stringContaining('refuse')])
    }
  })

  it('changes nothing in the JSON output', async () => {
    const { out, err } = await locksim([...GC_PAUSE, '--json', '--html', at('json.html')])
    expect(out).toBe((await locksim([...GC_PAUSE, '--json'])).out)
    expect(err).toBe(`html:  ${at('json.html')}\n`)
    expect(dataIn(at('json.html')).picture.hash).toBe((JSON.parse(out) as { hash: string }).hash)
  })

  it('adds the closest run that did not fail', async () => {
    await locksim([...GC_PAUSE, '--html', at('compared.html'), '--compare'])
    const { picture, closest } = dataIn(at('compared.html'))
    expect(closest?.difference).toContain('client-1 is paused for')
    expect(closest?.picture.verdicts.filter(({ decides }) => decides)).not.toContainEqual(
      expect.objectContaining({ verdict: 'violated' }),
    )
    expect(closest?.firstDifferenceMs).toBeLessThan(picture.endMs)
  })

  it('says that there is nothing to compare with if nothing was violated', async () => {
    const words = ['run', 'redlock', '--scenario', 'calm', '--compare', '--html', at('calm.html')]
    expect((await locksim(words)).out).toContain('calm.html (no similar run to compare with)\n')
  })

  it('shows a saved trace as it shows the run', async () => {
    await locksim([...GC_PAUSE, '--trace', at('trace.jsonl'), '--html', at('run.html')])
    await locksim(['replay', at('trace.jsonl'), '--html', at('replay.html')])
    const { code, out } = await locksim(['show', at('trace.jsonl'), '--html', at('show.html')])
    expect(code).toBe(0)
    expect(out.trimEnd().split('\n').at(-1)).toBe(`html:  ${at('show.html')}`)
    const { picture } = dataIn(at('run.html'))
    expect(dataIn(at('replay.html')).picture).toEqual(picture)
    // Without the lock, nothing can be run again to find out the cause and the repair.
    const shown = { ...dataIn(at('show.html')).picture, headline: picture.headline }
    expect(shown).toEqual({ ...picture, advice: undefined })
  })

  it('refuses a file that cannot be written, before it runs', async () => {
    mkdirSync(at('folder'))
    for (const [path, why] of [
      [at('no/such/folder.html'), 'no such file or folder'],
      [at('folder'), 'it is a folder'],
    ] as const) {
      const { code, out, err } = await locksim([...GC_PAUSE, '--html', path])
      expect([code, out]).toEqual([2, ''])
      expect(err).toBe(`locksim: cannot write the page ${path}: ${why}\n`)
      const json = await locksim([...GC_PAUSE, '--html', path, '--json'])
      expect(JSON.parse(json.out)).toHaveProperty('error')
    }
  })

  it('does not replace a file that is not a page, such as the trace itself', async () => {
    await locksim([...GC_PAUSE, '--trace', at('mine.jsonl')])
    const before = readFileSync(at('mine.jsonl'), 'utf8')
    const { code, err } = await locksim(['show', at('mine.jsonl'), '--html', at('mine.jsonl')])
    expect(code).toBe(2)
    expect(err).toContain('mine.jsonl exists and is not a page')
    expect(readFileSync(at('mine.jsonl'), 'utf8')).toBe(before)
  })

  it('needs one lock, and --compare needs a page', async () => {
    const several = await locksim(['run', 'redlock', 'no-lock', '--html', at('several.html')])
    expect([several.code, existsSync(at('several.html'))]).toEqual([2, false])
    expect((await locksim([...GC_PAUSE, '--compare'])).err).toContain('--compare needs --html')
  })
})

describe('run --open', () => {
  afterAll(() => vi.unstubAllEnvs())

  it('writes the page to a temporary folder, and says so where no browser can be opened', async () => {
    vi.stubEnv('CI', 'true')
    const { code, out } = await locksim([...GC_PAUSE, '--open'])
    expect(code).toBe(1)
    const [, path = ''] = /^html: {2}(.*redlock\.html) \(not opened: this is CI\)$/m.exec(out) ?? []
    expect(dataIn(path).picture.setup.lock.name).toBe('redlock')
    rmSync(join(path, '..'), { recursive: true })
  })
})

describe('a page for each counterexample', () => {
  it('is written by fuzz --html, with the name of the counterexample', async () => {
    const words = ['fuzz', 'redis-set-px', '--runs', '150', '--seed', '3', '--workers', '1']
    const { out } = await locksim([...words, '--html', at('fuzz'), '--out', at('fuzz'), '--full'])
    const pages = readdirSync(at('fuzz')).filter((name) => /^redis.*\.html$/.test(name))
    expect(pages).toContain('redis-set-px.exclusion-effect.pause-client.any-lease.html')
    for (const page of pages) {
      expect(out).toContain(join(at('fuzz'), page))
      expect(existsSync(join(at('fuzz'), page.replace('.html', '.json')))).toBe(true)
    }
  })

  it('explains the guarantee of the counterexample', async () => {
    const page = readdirSync(at('fuzz')).find((name) => /lost-update.*html/.test(name)) ?? ''
    const { headline } = dataIn(join(at('fuzz'), page)).picture
    expect(headline.text).toMatch(/overwrote the increment/)
  })

  it('is written by check --html if its result has changed', async () => {
    writeCounterexample(at('kept'), pausedInHold(1))
    const words = ['check', at('kept'), '--runs', '5', '--workers', '1']
    const { code, out } = await locksim([...words, '--html', at('check')])
    expect(code).toBe(1)
    const path = join(at('check'), 'redis-set-px.exclusion-effect.html')
    expect(out).toContain(`html:  ${path}\n`)
    expect(dataIn(path).picture.headline.tone).toBe('harm')
    await locksim([...words, '--update'])
    await locksim([...words, '--html', at('unchanged')])
    expect(readdirSync(at('unchanged'))).toEqual([])
  })
})
