/** The manual on the public web site: its links, and its pages in headless Chromium. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { BrowserContextOptions, Page } from 'playwright-core'
import { beforeAll, describe, expect, it } from 'vitest'
import { openServer } from '../../../bin/play/play-server.ts'
import { siteFiles } from '../../../bin/play/site-files.ts'
import type { SiteFile } from '../../../bin/play/site-files.ts'
import { addressOf, pages as markdownPages } from '../../../docs/generate/manual/pages.ts'
import { writeSite } from '../../../docs/generate/manual/write-site.ts'
import { barriersIn } from '../../support/helpers/page-checks.ts'
import { describePages } from '../../support/helpers/pages.ts'

const ROOT = join(import.meta.dirname, '../../..')

/** Not the root, as on GitHub Pages. */
const BASE = '/locksim'

let files: ReadonlyMap<string, SiteFile>

beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), 'locksim-site-'))
  try {
    writeSite(ROOT, folder)
    files = new Map([...siteFiles(folder)].map(([path, file]) => [BASE + path, file]))
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
})

describe('the files of the manual', () => {
  const webPages = (): readonly (readonly [path: string, html: string])[] =>
    [...files]
      .filter(([path]) => /\/manual\/.*\.html$/.test(path))
      .map(([path, { body }]) => [path, String(body)])

  const linksOf = (path: string, html: string): readonly URL[] =>
    [...html.matchAll(/<\w+ (?:[^>]* )?(?:href|src)="([^"]*)"/g)]
      .map(([, link = '']) => new URL(link, `file://${path}`))
      .filter(({ protocol }) => protocol === 'file:')

  it('have no link to a missing file or anchor', () => {
    const isBroken = ({ pathname, hash }: URL): boolean =>
      files.get(pathname)?.body.includes(hash && ` id="${decodeURI(hash.slice(1))}"`) !== true
    const broken = webPages().flatMap(([path, html]) =>
      linksOf(path, html)
        .filter(isBroken)
        .map(({ pathname, hash }) => `${path} links to ${pathname}${hash}`),
    )
    expect(broken).toEqual([])
  })

  it('have every page, and a link to it from another one', () => {
    const linked = new Set(
      webPages().flatMap(([path, html]) =>
        linksOf(path, html).flatMap(({ pathname }) => (pathname === path ? [] : pathname)),
      ),
    )
    const addresses = markdownPages(ROOT).map((path) => `${BASE}/manual/${addressOf(path)}`)
    expect(addresses.filter((path) => !files.has(path) || !linked.has(path))).toEqual([])
  })

  it('have no comment, no script and no picture from elsewhere', () => {
    const found = webPages().filter(([, html]) => /<!--|<script|<[^>]* src="https?:/.test(html))
    expect(found.map(([path]) => path)).toEqual([])
  })
})

describePages('the manual in a browser', (pages) => {
  let address = ''

  beforeAll(async () => {
    const packaged = [...siteFiles()].map(([path, file]) => [`/play${path}`, file] as const)
    const server = await openServer({ files: new Map([...files, ...packaged]) }, 0)
    address = server.address
    return () => server.close()
  })

  const open = (path: string, options?: BrowserContextOptions): Promise<Page> =>
    pages.visit(new URL(`${BASE}/${path}`, address).href, options)
  const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true })

  it.each([
    ['Playground', ''],
    ['Table of locks', 'locks.html'],
  ])('links to "%s", which links back, except in `locksim play`', async (name, path) => {
    const page = await open('manual/reference/glossary.html')
    await page.locator('header').getByRole('link', { name }).click()
    await page.waitForURL(`**${BASE}/${path}*`)
    await link(page, 'Manual').click()
    await page.waitForURL('**/manual/index.html')

    await page.goto(`${address}play/${path}`)
    await page.locator('h1').waitFor()
    expect(await link(page, 'Manual').count()).toBe(0)
  })

  it.each([
    ['readme.html', 'light'],
    ['reference/locks/redlock.html', 'dark'],
  ] as const)('has no barriers on a phone: %s in %s colours', async (path, colorScheme) => {
    const page = await open(`manual/${path}`, {
      colorScheme,
      viewport: { width: 380, height: 800 },
    })
    expect(await barriersIn(page)).toEqual([])
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(380)
  })
})
