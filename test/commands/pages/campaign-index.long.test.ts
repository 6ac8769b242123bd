/** The page that `fuzz --html` writes for a whole campaign, in headless Chromium. */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { openIndex } from '../../../bin/pages/campaign-index.ts'
import { withPages } from '../../../bin/pages/counterexample-pages.ts'
import { prepareReport } from '../../../bin/results/fuzz-input.ts'
import type { Io } from '../../../bin/terminal/io.ts'
import { fuzzHere } from '../../../runs/commands/fuzz/fuzz-campaign.ts'
import { answered } from '../../../runs/commands/fuzz/fuzz-outcome.ts'
import type { FuzzResult } from '../../../runs/commands/fuzz/fuzz-request.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { barriersIn, chartTexts, collisionsIn } from '../../support/helpers/page-checks.ts'
import { describePages } from '../../support/helpers/pages.ts'
import { noShortcutsInTest } from '../../support/runner/shortcuts/shortcuts.ts'
import { headlineIn } from '../../support/helpers/report-parts.ts'

const root = mkdtempSync(join(tmpdir(), 'locksim-index-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))
const indexOf = (folder: string): string => join(root, folder, 'index.html')

const fuzz = (line: string, folder: string, io: Partial<Io> = {}) =>
  locksim(
    ['fuzz', ...line.split(' '), '--effort', '0', '--workers', '1', '--html', join(root, folder)],
    {
      columns: 400,
      ...io,
    },
  )

const ONE = 'memcached-add --runs 20 --seed 0'
const SAFE = 'redlock --runs 20 --faults message --guarantee ownership'
const SEVERAL = 'db-version redis-set-px no-lock --runs 20 --seed 0 --faults pause'
const PHONE = { viewport: { width: 380, height: 800 } }

describe('fuzz --html', () => {
  it.each([
    ['the brief report', 'no-lock --runs 10'],
    ['the brief report without a violation', SAFE],
    ['the full report', `${SAFE} --full`],
    ['the table of several locks', `etcd-mutex ${SAFE}`],
  ])('names its index in %s', async (_where, line) => {
    expect((await fuzz(line, 'named')).out).toContain(`\nhtml:  ${indexOf('named')}\n`)
  })

  it('names its index in the JSON output', async () => {
    const { out } = await fuzz(`${SAFE} --json`, 'json')
    expect(JSON.parse(out)).toMatchObject({ html: indexOf('json') })
  })

  it('writes the same index again for the same campaign, also beside its counterexamples', async () => {
    const line = `no-lock --runs 10 --out ${join(root, 'twice')}`
    await fuzz(line, 'twice')
    const first = readFileSync(indexOf('twice'), 'utf8')
    expect((await fuzz(line, 'twice')).code).toBe(1)
    expect(readFileSync(indexOf('twice'), 'utf8')).toBe(first)
  })

  it('leaves an index alone that it did not write, and names its own', async () => {
    const mine = '<!doctype html>\n<title>My site</title>'
    mkdirSync(join(root, 'site'))
    writeFileSync(indexOf('site'), mine)
    const { out } = await fuzz(ONE, 'site')
    expect(out).toMatch(/^html: .*index-2\.html$/m)
    expect(readFileSync(indexOf('site'), 'utf8')).toBe(mine)
    const page = readdirSync(join(root, 'site')).find((name) => !name.startsWith('index')) ?? ''
    expect(readFileSync(join(root, 'site', page), 'utf8')).toContain('index-2.html')
  })
})

describePages('the index of a campaign', (pages) => {
  let brief = ''

  beforeAll(async () => {
    brief = (await fuzz(ONE, 'one')).out
    await fuzz(SEVERAL, 'several')
  })

  const open = (folder: string, options: BrowserContextOptions = {}): Promise<Page> =>
    pages.visit(pathToFileURL(indexOf(folder)).href, { javaScriptEnabled: false, ...options })
  const headline = async (folder: string): Promise<string> =>
    (await open(folder)).locator('h1').innerText()

  /** Writes the index of a result that was changed by hand. */
  const write = async (folder: string, result: FuzzResult): Promise<void> => {
    const input = prepareReport(answered(result), { seed: result.seed, runs: result.runs })
    const campaigns = [{ input, picture: withPages(join(root, folder), result).picture }]
    const index = await openIndex(join(root, folder))
    index.write({ campaigns, unreached: [], skipped: [], everyLock: false, again: undefined })
  }

  it('begins with the answer of the terminal and its fix, and ends with the coverage and the command', async () => {
    const page = await open('one')
    expect(await page.locator('h1').innerText()).toContain(headlineIn(brief))
    const fix = /^fix: +\w(.*)$/m.exec(brief)?.[1] ?? 'none'
    expect(await page.locator('.fix').first().innerText()).toContain(fix)
    expect(await page.locator('h2').allInnerTexts()).toEqual([
      'Defects of this lock',
      'Known limitations of such locks',
      'Coverage (evidence, not proof)',
    ])
    for (const text of await page.locator('.fix').allInnerTexts())
      expect(text).toMatch(/it fixed|not tried/)
    expect(await page.locator('.again code').innerText()).toBe(
      `npx --no locksim fuzz ${ONE} --effort 0`,
    )
    expect(await page.locator('svg.chart:visible').count()).toBe(1)
  })

  it('links to the page of each counterexample, which links back', async () => {
    const page = await open('one', { javaScriptEnabled: true })
    const links = await page.locator('.violations a').all()
    const files = await Promise.all(links.map(async (link) => `${await link.getAttribute('href')}`))
    expect([...files, 'index.html'].sort()).toEqual(readdirSync(join(root, 'one')).sort())
    for (const link of links) {
      const sign = await link.locator('..').locator('.verdict').innerText()
      await link.click()
      // A limit has its own sign in the list. Its run is a violation.
      expect(await page.locator('h1 .sign-of-tone').innerText()).toBe(sign.replace('!', '✗'))
      await page.getByRole('link', { name: 'All results' }).click()
    }
  })

  it('lists several locks, the worst first', async () => {
    const page = await open('several')
    expect(await page.locator('h1').innerText()).toMatch(/^✗ 3 locks: 1 with a defect, /)
    const rows = await page.locator('.locks a').allInnerTexts()
    expect(rows.map((row) => /^[\w-]+/.exec(row)?.[0])).toEqual([
      'no-lock',
      'redis-set-px',
      'db-version',
    ])
    expect(await page.locator('article').count()).toBe(3)
    expect(await page.locator('#lock-1 h3').allInnerTexts()).toContain('Other violations')
  })

  it('calls it evidence if nothing was found', async () => {
    await fuzz(SAFE, 'safe')
    expect(await headline('safe')).toBe(
      '✓ redlock: ownership held in these runs (evidence, not proof)',
    )
  })

  it('says what is untested if the campaign is inconclusive', async () => {
    await fuzz('redlock --runs 10 --guarantee reentrancy', 'unclear')
    expect(await headline('unclear')).toMatch(/^\? redlock: .* inconclusive: reentrancy is /)
  })

  it('names the locks that an interrupted campaign never ran', async () => {
    const { code } = await fuzz(SEVERAL, 'aborted', { interrupt: () => AbortSignal.abort() })
    expect(code).toBe(130)
    expect(await headline('aborted')).toBe('? 3 locks: 3 untested')
  })

  it('shows no success for a campaign that was interrupted, or whose lock is not deterministic', async () => {
    noShortcutsInTest()
    const request = { runs: 10, seed: 0, faults: ['message'], guarantee: 'ownership' } as const
    const result = fuzzHere(algorithmNamed('redlock'), request)
    await write('changed', result)
    expect(await headline('changed')).toMatch(/^✓/)
    await write('changed', { ...result, stopped: 'interrupted' })
    expect(await headline('changed')).toMatch(/^\? .* interrupted/)
    await write('changed', { ...result, nondeterminism: ['two hashes'] })
    expect(await headline('changed')).toMatch(/^! /)
  })

  it('shows markup from a lock as text, and links to files with odd names', async () => {
    const name = '</title><img src=x onerror="alert(1)">&amp;'
    const file = 'javascript:50% #1?ä".html'
    const result = fuzzHere(algorithmNamed('no-lock'), { runs: 10, seed: 0 })
    await write('odd', {
      ...result,
      algorithm: { ...result.algorithm, name },
      nondeterminism: [name],
      found: result.found.map((one) => ({
        ...one,
        html: join(root, 'odd', file),
        counterexample: { ...one.counterexample, sentence: name },
      })),
    })
    writeFileSync(join(root, 'odd', file), '<h1>Arrived</h1>')
    const page = await open('odd')
    expect(await page.locator('h1').innerText()).toContain(name)
    expect(await page.title()).toContain(name)
    expect(await page.locator('img, script').count()).toBe(0)
    await page.locator('.violations a').first().click()
    expect(await page.locator('h1').innerText()).toBe('Arrived')
  })

  it('fits a telephone, and keeps the point of its pictures there', async () => {
    const page = await open('several', { ...PHONE, javaScriptEnabled: true })
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(380)
    expect(await chartTexts(page)).toEqual(expect.arrayContaining(['two at once', '1, not 2']))
    expect(await collisionsIn(page)).toEqual([])
  })

  it.each([
    ['one', { colorScheme: 'light' }],
    ['several', { colorScheme: 'dark' }],
    ['one', PHONE],
  ] as const)('has no barriers: %s, %j', async (folder, options) => {
    // The page forbids scripts, and axe is one.
    const page = await open(folder, { ...options, javaScriptEnabled: true, bypassCSP: true })
    expect(await barriersIn(page)).toEqual([])
  })
})
