/** What tests ask about a page in the browser: its barriers, and the texts of its charts. */

import axeCore from 'axe-core'
import type { Page } from 'playwright-core'

/** What axe-core finds wrong with a page for people with disabilities. */
export const barriersIn = async (page: Page): Promise<readonly string[]> => {
  await page.evaluate(`(() => { ${axeCore.source} })()`)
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
