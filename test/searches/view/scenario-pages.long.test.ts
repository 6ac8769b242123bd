/** The report of each built-in lock under the scenarios, in headless Chromium. */

import { expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { htmlReport } from '../../../runs/html-report.ts'
import { run } from '../../../runs/run/run-plan.ts'
import { describePages } from '../../helpers/pages.ts'
import { everyScenario } from '../../helpers/pictures.ts'
import { randomRuns } from '../../runner/search/random-runs.ts'

/** For each lock. Each lock begins with another one. */
const scenariosMax = randomRuns({ ci: 1, search: Infinity })

describePages('the report of a scenario', (pages) => {
  it.each(algorithms)('is drawn for $name, without an error in the console', async (lock) => {
    const all = everyScenario([42], [lock])
    expect(all.length).toBeGreaterThan(3)
    const first = algorithms.indexOf(lock) % all.length
    const chosen = [...all.slice(first), ...all.slice(0, first)].slice(0, scenariosMax)
    // The whole page is laid out, but little of it is painted.
    const page = await pages.open('', '', { viewport: { width: 1280, height: 16 } })
    for (const { name, algorithm, plan } of chosen) {
      // Takes half as long as opening a file.
      await page.setContent(htmlReport(run(plan, { algorithm })))
      // For a locator, Playwright would load its own script into each page.
      const hasChart = await page.evaluate("document.querySelector('svg.chart') !== null")
      expect([name, hasChart, ...pages.problems]).toEqual([name, true])
    }
  })
})
