/** Opens pages in headless Chromium, and collects everything that goes wrong in them. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type axeCore from 'axe-core'
import { chromium as playwright } from 'playwright-core'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { chromium } from './browser.ts'

/** A browser with a folder for pages. */
export interface Pages {
  /** Opens a page of this text, as a file on the disk. `problems` grows with each error in it. */
  open(text: string, hash?: string, options?: BrowserContextOptions): Promise<Opened>
  /** Shows another text in an open page. */
  show(page: Page, text: string, hash?: string): Promise<void>
  close(): Promise<void>
}

/** A page, and the errors that it has had so far. */
interface Opened {
  readonly page: Page
  readonly problems: readonly string[]
}

const watched = (page: Page): readonly string[] => {
  const problems: string[] = []
  page.on('pageerror', ({ message }) => problems.push(message))
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') problems.push(message.text())
  })
  return problems
}

/** Only to end a test that hangs: the machine may be busy. */
export const PATIENCE_MS = 300_000

/** Starts a browser. */
export const startPages = async (): Promise<Pages> => {
  const browser: Browser = await playwright.launch({ executablePath: chromium ?? 'chromium' })
  const folder = mkdtempSync(join(tmpdir(), 'locksim-pages-'))
  let count = 0
  const show = async (page: Page, text: string, hash = ''): Promise<void> => {
    const file = join(folder, `${count++}.html`)
    writeFileSync(file, text)
    await page.goto(`${pathToFileURL(file).href}${hash}`)
  }
  return {
    show,
    async open(text, hash, options = {}) {
      const page = await browser.newPage(options)
      page.setDefaultTimeout(PATIENCE_MS)
      const problems = watched(page)
      await show(page, text, hash)
      return { page, problems }
    },
    async close() {
      await browser.close()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

/** What axe-core finds wrong with a page for people with disabilities. */
export const barriersIn = async (page: Page): Promise<readonly string[]> => {
  await page.addScriptTag({ content: readFileSync(AXE, 'utf8') })
  return page.evaluate(async () => {
    const { axe } = globalThis as unknown as { readonly axe: typeof axeCore }
    const { violations } = await axe.run()
    return violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 120)).join(' | ')}`,
    )
  })
}

/** The texts that the charts of a page show. */
export const chartTexts = (page: Page): Promise<readonly string[]> =>
  page.locator('svg.chart:visible text').allTextContents()

/** The red texts and the results such as `1, not 2` that touch another text, or leave their chart. */
export const collisionsIn = (page: Page): Promise<readonly string[]> =>
  page.evaluate(`[...document.querySelectorAll('svg.chart')].flatMap((chart) => {
    const texts = [...chart.querySelectorAll('text')]
    const frame = chart.getBoundingClientRect()
    return texts
      .filter((one) => one.matches('.alarm') || one.textContent.includes(', not '))
      .flatMap((one) => {
        const box = one.getBoundingClientRect()
        const touched = texts.filter((other) => {
          const { left, right, top, bottom } = other.getBoundingClientRect()
          return other !== one && left < box.right && box.left < right && top < box.bottom - 2 && box.top + 2 < bottom
        })
        const outside = box.left < frame.left - 1 || box.right > frame.right + 1 ? ['the edge'] : []
        return [...touched.map((other) => other.textContent), ...outside].map((what) => one.textContent + ' touches ' + what)
      })
  })`)

const AXE = join(import.meta.dirname, '../../node_modules/axe-core/axe.min.js')
