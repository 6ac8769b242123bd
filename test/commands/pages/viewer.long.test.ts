/** The three panes of a page in headless Chromium. With `SCREENSHOTS=<folder>`, each failure is also saved as a picture. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { barriersIn } from '../../support/helpers/page-checks.ts'
import { describePages } from '../../support/helpers/pages.ts'
import { keyLock } from '../../support/helpers/real-module.ts'
import { CASES, projectOf } from './viewer-cases.ts'

const PARTS = {
  heading: 'header',
  step: '.step-row[aria-selected=true] .lanes',
  state: '.state',
  changed: '.state :is(.is-new, .is-changed, .is-removed)',
  source: '.source',
  marked: '.source .is-named',
  waits: '.waits',
  overview: 'svg.chart',
} as const

type Part = keyof typeof PARTS

/** What a reader sees of each part, on one line. */
const partsOf = async (page: Page) => {
  const read = async ([name, selector]: [string, string]) => {
    const found = page.locator(selector)
    const texts = await (name === 'overview' ? found.allTextContents() : found.allInnerTexts())
    return [name, texts.join(' ').replaceAll(/\s+/g, ' ')]
  }
  return Object.fromEntries(await Promise.all(Object.entries(PARTS).map(read))) as Record<
    Part,
    string
  >
}

/** What each failure shows as soon as its page is open. */
const OPENINGS: Readonly<Record<keyof typeof CASES, Partial<Record<Part, RegExp>>>> = {
  pause: {
    step: /client-2 gets the lock too/,
    state:
      /client-1 paused .*holds the lock its lease expired.* redis-1…5 key lock client-2\.1 · expires in 10 s/,
    marked: /setIfAbsent/,
  },
  quorum: {
    heading: /Cause: SET \(line \d+\) succeeded on 2 of 5 servers/,
    step: /SET lock client-2\.1 NX PX 10000 true \(redis-2, redis-3\), false/,
    state: /redis-1, redis-4, redis-5 key lock client-1\.1.* redis-2, redis-3 key lock client-2\.1/,
    changed: /^key lock client-2\.1 · expires in 10 s new$/,
    source: /if \(votes >= 2 /,
  },
  getset: {
    heading: /Cause: GETSET \(line \d+\) returned 23024, not the 10000/,
    step: /GETSET lock 23025 23024/,
    changed: /key lock 23025 .*was 23024/,
    source: /if \(replaced\.ok\) return/,
  },
  waiter: {
    step: /client-3 gets the lock too/,
    state:
      /client-1 .*holds the lock.* client-2 crashed.* client-3 .*holds the lock.* node \S+client-1\S+0 ephemeral/,
    source: /if \(event\?\.type === 'NodeDeleted'\) return/,
  },
  row: {
    step: /DELETE FROM method_lock WHERE key = 'client-1\.1' 0/,
    waits: /client-2 waits for row method_lock lock of client-1, which is not using it/,
    marked: /yield\* deleteRow\(.*delete\(TABLE, owner,/,
    overview: /waits until the run ends/,
  },
  maekawa: {
    heading: /node 0 and node 1 wait forever/,
    waits: /node 0 waits for locked from node 1 node 1 waits for locked from node 0/,
    state: /node 0 .*votedFor \{ts: 1, id: 0\}.* node 1 .*votedFor \{ts: 1, id: 1\}/,
    source: /if \(defect === 'no-inquire'\) return/,
    overview: /Node 0.*Node 1/,
  },
  commit: {
    waits: /participant-1 has voted yes, and waits for the decision of client-1, which has crashed/,
    marked: /prepare/,
    state: /participant-1…3 .*row account locked by client-1#1/,
  },
  balance: {
    step: /UPDATE account SET balance = 90 1 row/,
    changed: /row account .*balance: 90\} · of job 2/,
    marked: /13▸ await pool\.query\('UPDATE account/,
  },
}

describePages('the trace viewer', (pages) => {
  it.each(Object.keys(CASES) as (keyof typeof CASES)[])(
    'opens at the cause of the failure %s',
    async (name) => {
      const page = await pages.open(projectOf(CASES[name]).pageOf())
      const folder = process.env['SCREENSHOTS']
      if (folder) await page.screenshot({ path: join(folder, `${name}.png`), fullPage: true })
      const expected = Object.entries(OPENINGS[name]).map(([part, text]) => [
        part,
        expect.stringMatching(text),
      ])
      expect(await partsOf(page)).toMatchObject(Object.fromEntries(expected))
    },
  )

  it('moves all panes with the arrow keys, and has a link for each step', async () => {
    const text = projectOf(CASES.pause).pageOf()
    expect(text.length).toBeLessThan(250_000)
    const page = await pages.open(text)
    await page.keyboard.press('ArrowLeft')
    await page.keyboard.press('ArrowLeft')
    const expiry = await partsOf(page)
    expect(expiry).toMatchObject({
      step: expect.stringContaining('key lock expires'),
      changed: expect.stringContaining('key lock client-1.1 removed'),
      marked: '',
    })
    await page.waitForURL(({ hash }) => /^#step=\d+$/.test(hash))
    expect(await partsOf(await pages.open(text, new URL(page.url()).hash))).toEqual(expiry)
    expect(await page.locator('.viewer [role=status]').textContent()).toBe(
      'key lock expires; the lease of client-1 expires',
    )
  })

  it('folds retries, and opens them with Enter or a link', async () => {
    const text = projectOf(CASES.row).pageOf()
    const page = await pages.open(text)
    expect(await page.locator('.step-row').count()).toBeLessThan(16)
    await page.locator('.step-row:has(.fold) time').click()
    expect((await partsOf(page)).step).toMatch(/repeated steps in .*client-2 INSERT ×1,\d+/)
    await page.keyboard.press('Enter')
    await page.keyboard.press('ArrowDown')
    expect((await partsOf(page)).step).toMatch(/client-2 does not get the lock/)
    expect((await partsOf(await pages.open(text, '#step=1000'))).step).toMatch(
      /INSERT|does not get/,
    )
  })

  it.each([
    { name: 'a dark page', options: { colorScheme: 'dark' } },
    { name: 'a telephone', options: { viewport: { width: 380, height: 800 } } },
  ] as const)('has no barriers for a liveness failure on $name', async ({ options }) => {
    const page = await pages.open(projectOf(CASES.row).pageOf(), '', options)
    expect(await barriersIn(page)).toEqual([])
    expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true)
  })

  it('says which panes a saved trace cannot fill, and reads no file that it names', async () => {
    const { folder, locksim, pageOf } = projectOf({
      ...CASES.quorum,
      files: { 'private.ts': 'not for the page\n'.repeat(400) },
    })
    locksim('run ./my-lock.ts --plan plan.json --trace trace.jsonl')
    const trace = readFileSync(join(folder, 'trace.jsonl'), 'utf8')
    expect(trace).toContain('"my-lock.ts:')
    const text = pageOf('show trace.jsonl')
    expect(text).not.toContain('votes >= 2')
    expect(await partsOf(await pages.open(text))).toMatchObject({
      state: expect.stringMatching(
        /The keys and rows of the servers are missing.*redis-2, redis-3 grant to client-2/,
      ),
      source: expect.stringContaining('The source is missing'),
    })
    expect(pageOf('replay trace.jsonl --trust')).toContain('votes >= 2')
    writeFileSync(join(folder, 'trace.jsonl'), trace.replaceAll('"my-lock.ts:', '"private.ts:'))
    for (const command of ['show', 'replay']) {
      locksim(`${command} trace.jsonl --trust --html page.html`)
      expect(readFileSync(join(folder, 'page.html'), 'utf8')).not.toContain('not for the page')
    }
  })

  it('masks secrets in state and source, keeps text as text, and has only the lines that it shows', async () => {
    const markup = '</script><img src=x onerror=alert(1)>'
    const lock = keyLock(`${'\n'.repeat(30)}// far from any request\n`)
      .replace("'redis://redis'", "'redis://:hunter2hunter2@redis'")
      .replace(
        'const token = randomUUID()',
        `const token = process.env.API_KEY + '${markup}' + randomUUID()\n  const password = 'written-into-it' // sk_9f8e7d6c5b4a`,
      )
    const text = projectOf({
      files: {
        'lock.sim.ts': `import 'dotenv/config'\n${lock}`,
        '.env': 'API_KEY=sk_9f8e7d6c5b4a\n',
      },
      plan: { algorithm: './lock.sim.ts' },
    }).pageOf()
    for (const hidden of ['hunter2', 'sk_9f8e', 'written-into-it', 'far from any request'])
      expect(text).not.toContain(hidden)
    const page = await pages.open(text)
    await page.locator('.step-row', { hasText: 'gets the lock' }).first().click()
    const { state, source } = await partsOf(page)
    expect(state).toContain(`<API_KEY>${markup}`)
    expect(source).toMatch(/redis:\/\/:<password>@redis.*password = '<secret>' \/\/ <API_KEY>/)
    expect(source).toContain(markup)
    expect(await page.locator('img').count()).toBe(0)
  })

  it('names the connection of each statement if a job has several', async () => {
    const source = CASES.balance.files['balance.mjs'].replace(
      'const before = await balance()',
      "await (await pool.connect()).query('BEGIN')\n  const before = await balance()",
    )
    const { locksim } = projectOf({ ...CASES.balance, files: { 'balance.mjs': source } })
    const { out } = locksim('replay plan.json --trust --format mermaid')
    expect(out).toMatch(
      /BEGIN\n.*\n.*on connection 1\n[^]*SELECT balance.*\n.*\n.*on connection 2\n/,
    )
  })

  it('has the answer of limit in its heading', async () => {
    const { heading } = await partsOf(
      await pages.open(projectOf(CASES.pause).pageOf('limit redlock')),
    )
    expect(heading).toMatch(
      /A pause of 9,899 ms breaks redlock .* It begins right before client 1 sends “write”/,
    )
  })
})
