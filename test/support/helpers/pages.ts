/** Tests that open pages in headless Chromium. Each has its own pages, and fails if one of them reports an error. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { errors, chromium as playwright } from 'playwright-core'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { afterEach, beforeAll, describe, expect } from 'vitest'
import { chromium } from './browser.ts'

/** The pages of the current test. They are closed when it ends. */
export interface Pages {
  visit(address: string, options?: BrowserContextOptions): Promise<Page>
  /** Opens a page of this text, as a file on the disk. */
  open(text: string, hash?: string, options?: BrowserContextOptions): Promise<Page>
  /** Shows another text in an open page. */
  show(page: Page, text: string): Promise<void>
  /** The errors and warnings of these pages so far. */
  readonly problems: readonly string[]
}

/** Long, because the machine may be busy, but with room for a second attempt of the test. */
const PATIENCE_MS = 120_000
const ANSWER_MAX_MS = 20_000
const STALLED = 'Chromium has stopped drawing a page that still answers'

const answers = (page: Page): Promise<boolean> =>
  Promise.race([page.evaluate<boolean>('true'), delay(ANSWER_MAX_MS, false, { ref: false })])

const draws = (page: Page): Promise<boolean> =>
  page.screenshot({ timeout: ANSWER_MAX_MS }).then(
    () => true,
    (error: unknown) => !(error instanceof errors.TimeoutError),
  )

/**
 * On a busy machine, Chromium 156 without a GPU now and then draws no further frame of a page, while all its threads sleep.
 * Playwright waits for a frame before each click. A script of ours that hangs is no such stall: its page does not answer at all.
 */
const hasStalled = async (page: Page): Promise<boolean> =>
  (await answers(page)) && !(await draws(page))

/** Starts a browser for the tests of the current suite. */
const pagesOfSuite = (): Pages => {
  let browser: Browser
  let folder = ''
  let files = 0
  const opened: Page[] = []
  const problems: string[] = []

  beforeAll(async () => {
    browser = await playwright.launch({
      executablePath: chromium ?? '',
      // Chromium does not start in its sandbox as root.
      chromiumSandbox: process.getuid?.() !== 0,
    })
    folder = mkdtempSync(join(tmpdir(), 'locksim-pages-'))
    return async () => {
      await browser.close()
      rmSync(folder, { recursive: true, force: true })
    }
  })
  afterEach(async ({ task }) => {
    const suspects = task.result?.state === 'fail' ? opened : []
    const stalls = await Promise.all(suspects.map((page) => hasStalled(page).catch(() => false)))
    await Promise.all(opened.splice(0).map((page) => page.close()))
    expect(problems.splice(0)).toEqual([])
    if (stalls.includes(true)) throw new Error(STALLED)
  })

  const addressOfText = (text: string): string => {
    const file = join(folder, `${files++}.html`)
    writeFileSync(file, text)
    return pathToFileURL(file).href
  }
  const visit: Pages['visit'] = async (address, options) => {
    const page = await browser.newPage(options)
    opened.push(page)
    page.setDefaultTimeout(PATIENCE_MS)
    page.on('pageerror', ({ message }) => problems.push(message))
    page.on('console', (message) => {
      if (['error', 'warning'].includes(message.type())) problems.push(message.text())
    })
    await page.goto(address)
    return page
  }
  return {
    problems,
    visit,
    open: (text, hash = '', options) => visit(addressOfText(text) + hash, options),
    show: async (page, text) => void (await page.goto(addressOfText(text))),
  }
}

/**
 * A suite of tests with pages. A test is repeated, once, only if it failed and Chromium has stopped drawing one of its pages.
 *
 * @param lacking why the suite cannot run here, even with Chromium
 */
export const describePages = (
  name: string,
  define: (pages: Pages) => void,
  lacking?: string,
): void => {
  const reason = chromium === undefined ? 'for which Chromium is not installed here' : lacking
  describe.skipIf(reason !== undefined)(
    `${name}${reason === undefined ? '' : `, ${reason}`}`,
    { retry: { count: 1, condition: new RegExp(STALLED) } },
    () => {
      define(pagesOfSuite())
    },
  )
}
