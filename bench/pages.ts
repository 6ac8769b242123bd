/** How fast the pages are in headless Chromium: the first paint, zooming, stepping, and the verdicts while a fault is dragged. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import type { Browser } from 'playwright-core'
import { algorithmNamed } from '../runs/engine/plan/resolve.ts'
import { planFor } from '../runs/plans/random/request.ts'
import { htmlReport } from '../runs/api/html-report.ts'
import { run } from '../runs/engine/runner/runner.ts'
import type { TraceEvent } from '#sim'
import { median } from './measure.ts'
import { ENVIRONMENT, PROGRAM } from './node-process.ts'

/** What runs inside the pages. */
const IN_PAGE = fileURLToPath(new URL('../../bench/in-page.js', import.meta.url))
const EVENTS = 10_000
const OPENINGS = 5
const FRAMES = 240
const DRAG_MS = 3_000

/** Starts Chromium; undefined if there is none. */
export const startBrowser = async (): Promise<Browser | undefined> => {
  const { chromium } = await import('playwright-core')
  try {
    return await chromium.launch({ executablePath: process.env['CHROMIUM'] ?? '/usr/bin/chromium' })
  } catch {
    return undefined
  }
}

/** The page of a run with at least so many events. */
const longReport = (): string => {
  const algorithm = algorithmNamed('redlock')
  for (let rounds = 5; ; rounds += 5) {
    const plan = planFor(algorithm, { scenario: 'gc-pause', seed: 42, clients: 4, rounds })
    if ('skip' in plan) throw new Error(plan.skip)
    const events: TraceEvent[] = []
    const result = run(plan, { record: (event) => events.push(event) })
    if (events.length >= EVENTS) return htmlReport(result, { events })
  }
}

/** The first paint, the mean frame while zooming and the mean step, in ms, for a run of 10,000 events. */
export const reportTimes = async (
  browser: Browser,
): Promise<{
  readonly firstPaintMs: number
  readonly frameMs: number
  readonly stepMs: number
}> => {
  const folder = mkdtempSync(join(tmpdir(), 'locksim-bench-'))
  try {
    const file = join(folder, 'report.html')
    writeFileSync(file, longReport())
    const paints: number[] = []
    let [frameMs, stepMs] = [Infinity, Infinity]
    for (let opening = 0; opening < OPENINGS; opening++) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
      await page.addInitScript({ path: IN_PAGE })
      await page.goto(pathToFileURL(file).href)
      await page.locator('svg.chart').first().waitFor()
      paints.push(await page.evaluate<number>('paintMs()'))
      if (opening === OPENINGS - 1) frameMs = await page.evaluate(`zoomFrames(${FRAMES})`)
      if (opening === 0) stepMs = await page.evaluate(`walkSteps(${FRAMES})`)
      await page.close()
    }
    return { firstPaintMs: median(paints), frameMs, stepMs }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** New verdicts per second while a fault of a Redlock run is dragged in the playground. */
export const verdictsPerSecond = async (browser: Browser): Promise<number> => {
  const words = ['play', 'redlock', '--scenario', 'gc-pause', '--seed', '42', '--no-open']
  const server = spawn(process.execPath, [PROGRAM, ...words], {
    env: ENVIRONMENT,
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  try {
    const [said] = (await once(server.stdout, 'data')) as [Buffer]
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
    await page.addInitScript({ path: IN_PAGE })
    await page.goto(String(said).trim())
    await page.locator('circle.handle[data-edge=end]').waitFor()
    return await page.evaluate(`dragFault(${DRAG_MS})`)
  } finally {
    server.kill('SIGINT')
  }
}
