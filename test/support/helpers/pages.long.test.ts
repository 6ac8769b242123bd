/** When a test with pages fails, and when it is repeated. */

import { errors } from 'playwright-core'
import type { Page } from 'playwright-core'
import { describe, expect, it, vi } from 'vitest'
import { describePages } from './pages.ts'

/** Chromium cannot be made to stall. This is what a page does when it has. */
const stall = (page: Page): void =>
  void vi.spyOn(page, 'screenshot').mockRejectedValue(new errors.TimeoutError('screenshot'))

const hang = (page: Page): void => void page.evaluate('for (;;);').catch(() => undefined)

const WRONG = '<title>Wrong</title>'
const RIGHT = '<title>Right</title>'

const FAILURES = [
  { what: 'a page that is drawn', text: WRONG, why: 'Wrong', tries: 1 },
  { what: 'a page without JavaScript', text: WRONG, scripts: false, why: 'Wrong', tries: 1 },
  { what: 'a page whose script hangs', text: WRONG, harm: hang, why: 'Wrong', tries: 1 },
  { what: 'a stalled page', text: WRONG, harm: stall, why: 'has stopped drawing', tries: 2 },
  {
    what: 'a stalled page with an error',
    text: `${WRONG}<script>missing()</script>`,
    harm: stall,
    why: 'missing is not defined',
    tries: 1,
  },
  {
    what: 'a page with a warning',
    text: `${RIGHT}<script>console.warn('careful')</script>`,
    why: 'careful',
    tries: 1,
  },
]

describePages('a test with pages', (pages) => {
  it('passes if its first page stalls and the second is right', async ({ task }) => {
    const page = await pages.open(task.result?.retryCount ? RIGHT : WRONG)
    stall(page)
    expect(await page.title()).toBe('Right')
  })

  // A hang takes 20 s to notice.
  describe.for(FAILURES)('on $what', ({ text, scripts = true, harm, why, tries }) => {
    const reasons: unknown[] = []

    // `fails` accepts any failure, so the next test checks the reason of each try.
    it.fails('fails', async ({ onTestFailed }) => {
      onTestFailed(({ task }) => void reasons.push(task.result?.errors?.at(-1)?.message))
      const page = await pages.open(text, '', { javaScriptEnabled: scripts })
      const title = await page.title()
      harm?.(page)
      expect(title).toBe('Right')
    })

    it(`was tried ${tries === 1 ? 'once' : 'twice'}, and says why it failed`, () => {
      expect(reasons).toEqual(Array.from({ length: tries }, () => expect.stringContaining(why)))
    })
  })
})
