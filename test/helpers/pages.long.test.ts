/** When a test with pages fails, and when it is repeated. A second try would pass. */

import type { Page } from 'playwright-core'
import { expect, it, vi } from 'vitest'
import type { TestContext } from 'vitest'
import { describePages } from './pages.ts'

const isFirstTry = ({ task }: TestContext): boolean => !task.result?.retryCount

/** Chromium cannot be made to stall. This is what a page does when it has. */
const stall = (page: Page): void =>
  void vi.spyOn(page, 'screenshot').mockReturnValue(new Promise(() => undefined))

describePages('a test with pages', (pages) => {
  it('is repeated if it fails on a page that gets no more frames', async (context) => {
    stall(await pages.open(''))
    expect(isFirstTry(context)).toBe(false)
  })

  it.fails.for([true, false])(
    'is not repeated if it fails on a page that is drawn (JavaScript: %s)',
    async (javaScriptEnabled, context) => {
      await pages.open('', '', { javaScriptEnabled })
      expect(isFirstTry(context)).toBe(false)
    },
  )

  it.fails('is not repeated if a script of its page hangs', async (context) => {
    const page = await pages.open('')
    void page.evaluate('for (;;);').catch(() => undefined)
    expect(isFirstTry(context)).toBe(false)
  })

  it.fails('is not repeated if its page has reported an error', async (context) => {
    if (isFirstTry(context)) stall(await pages.open('<script>missing()</script>'))
    expect(isFirstTry(context)).toBe(false)
  })

  it.fails('fails if its page writes a warning to the console', async (context) => {
    const script = isFirstTry(context) ? '<script>console.warn("careful")</script>' : ''
    const page = await pages.open(`<title>Fine</title>${script}`)
    expect(await page.title()).toBe('Fine')
  })
})
