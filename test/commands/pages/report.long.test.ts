/** The report of a run in headless Chromium, as a file on the disk. */

import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { htmlReport } from '../../../runs/api/html-report.ts'
import { planScenario, scenarioNamed } from '../../../runs/plans/scenarios/index.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'
import { barriersIn, chartTexts, collisionsIn } from '../../support/helpers/page-checks.ts'
import { modelSource } from '../../../docs/generate/model-sources.ts'
import { describePages } from '../../support/helpers/pages.ts'

const resultOf = (lock: string, scenario: string) => {
  const plan = planScenario(scenarioNamed(scenario), algorithmNamed(lock), 42)
  if ('skip' in plan) throw new Error(plan.skip)
  return run(plan)
}

describePages('a report', (pages) => {
  let redlock = ''

  beforeAll(() => {
    redlock = htmlReport(resultOf('redlock', 'gc-pause'), { compare: true })
  })

  it('reacts to keys as soon as it is shown', async () => {
    const page = await pages.open('')
    await page.addInitScript(`addEventListener('DOMContentLoaded', () =>
        dispatchEvent(new KeyboardEvent('keydown', { key: 'End' })),
      )`)
    await pages.show(page, redlock)
    expect(await page.locator('.step-row').last().getAttribute('aria-selected')).toBe('true')
  })

  it('visits each sentence with Shift and the arrow keys', async () => {
    const page = await pages.open(redlock)
    const sentences = await page.locator('.captions button').allInnerTexts()
    expect(sentences.length).toBeGreaterThan(5)
    const seen = new Set<string>()
    await page.keyboard.press('Home')
    for (const _sentence of sentences) {
      await page.keyboard.press('Shift+ArrowRight')
      seen.add(await page.locator('.captions button[aria-pressed=true]').innerText())
    }
    expect([...seen]).toEqual(sentences)
  })

  it('zooms from the whole run to a few ms and back', async () => {
    const page = await pages.open(redlock)
    await page.locator('.captions button', { hasText: 'gets the lock too' }).dblclick()
    await page.getByRole('button', { name: 'Whole run' }).waitFor()
    expect(await page.locator('.captions').innerText()).toContain('11,002.3')
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'Whole run' }).waitFor({ state: 'detached' })
  })

  it('zooms at the chosen step', async () => {
    const page = await pages.open(redlock, '#step=2')
    for (let count = 0; count < 5; count++) await page.keyboard.press('+')
    expect(await page.locator('.about').innerText()).toMatch(/2\.1\sms to 486\.7\sms of/)
    expect(await page.locator('.captions').innerText()).toContain('gets the lock')
  })

  it('shows the closest run that did not fail on the same scale, and where it begins to differ', async () => {
    const page = await pages.open(redlock)
    await page.getByRole('button', { name: 'Compare' }).click()
    expect(await page.locator('.beside h2').innerText()).toContain('Closest run that did not fail')
    expect(await page.getByText('first difference').count()).toBe(2)
    expect(await page.locator('svg.chart').nth(0).locator('.burst').count()).toBe(1)
    expect(await page.locator('svg.chart').nth(1).locator('.burst').count()).toBe(0)
  })

  it('names the line of the built-in lock that sent a request', async () => {
    const file = join(mkdtempSync(join(tmpdir(), 'locksim-lines-')), 'redlock.html')
    const program = join(import.meta.dirname, '../../../bin/locksim.js')
    const { status } = spawnSync(process.execPath, [
      ...[program, 'run', 'redlock', '--scenario', 'gc-pause', '--html', file],
    ])
    expect(status).toBe(1)
    const page = await pages.open(readFileSync(file, 'utf8'))
    const [, lock = '', line = ''] =
      /^(redlock\.ts):(\d+)$/.exec(await page.locator('.captions code').first().innerText()) ?? []
    const source = readFileSync(
      join(import.meta.dirname, '../../..', modelSource(lock) ?? lock),
      'utf8',
    )
    expect(source.split('\n')[Number(line) - 1]).toContain('setIfAbsent')
  })

  it('finds events by their text', async () => {
    const page = await pages.open(redlock)
    await page.locator('.events summary').click()
    await page.getByRole('searchbox').fill('client-2 writes 0')
    expect(await page.locator('.events li').allInnerTexts()).toEqual([
      expect.stringContaining('writes 1 over 0'),
    ])
  })

  it('fits on paper, and on the screen again after that', async () => {
    const page = await pages.open(redlock)
    const widthAfter = async (event: string): Promise<string | null> => {
      await page.evaluate(`dispatchEvent(new Event('${event}'))`)
      return page.locator('svg.chart').getAttribute('width')
    }
    const before = await page.locator('svg.chart').getAttribute('width')
    expect(await widthAfter('beforeprint')).toBe('960')
    expect(await widthAfter('afterprint')).toBe(before)
  })

  it('fits a telephone', async () => {
    const page = await pages.open(redlock, '', { viewport: { width: 380, height: 800 } })
    const width = await page.evaluate('document.documentElement.scrollWidth')
    expect(width).toBe(380)
    expect(await page.locator('.captions li').count()).toBeGreaterThan(5)
  })

  it.each([
    ['redlock', 'gc-pause'],
    ['redlock', 'clock-jump'],
    ['redlock', 'crash-restart'],
    ['redis-set-px', 'slow-holder'],
    ['redis-set-px', 'failover'],
    ['consul-session', 'gc-pause'],
    ['no-lock', 'calm'],
  ])(
    'says "two at once" and what the data came to on a telephone: %s, %s',
    async (lock, scenario) => {
      const text = htmlReport(resultOf(lock, scenario))
      const page = await pages.open(text, '', { viewport: { width: 380, height: 800 } })
      const texts = await chartTexts(page)
      expect(texts).toContainEqual(expect.stringMatching(/^(two|three) at once$/))
      expect(texts).toContainEqual(expect.stringMatching(/^\d+, not \d+$/))
      expect(await collisionsIn(page)).toEqual([])
    },
  )

  it('shows the command that tries its advice', async () => {
    const repeat = 'npx locksim run redlock --scenario gc-pause --seed 42'
    const page = await pages.open(htmlReport(resultOf('redlock', 'gc-pause'), { repeat }))
    expect(await page.locator('.advice').innerText()).toContain(
      'npx --no locksim run zk-sequential --scenario gc-pause --seed 42 --fencing all',
    )
  })

  it('shows both servers that grant the lock after a failover, marks that in red, and has the sign that fuzz gives it', async () => {
    const at = { node: 'client-1', event: 'read-returned' }
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: 'redis-set-px',
      servers: 2,
      workload: { startMs: [0, 200] },
      services: { redis: { replication: 'asynchronous' } },
      faults: [{ kind: 'failover', at, to: 'redis-2', demote: false }],
    })
    const page = await pages.open(htmlReport(run(plan), { guarantee: 'exclusion/service' }))
    expect(await page.locator('.verdicts .harm').count()).toBe(0)
    expect(await page.locator('h1').innerText()).toMatch(/^✗ .* according to the servers/)
    expect(await chartTexts(page)).toEqual(
      expect.arrayContaining(['redis-1', 'redis-2', 'granted twice']),
    )
    expect(await page.locator('.frame').count()).toBe(1)
    expect(await collisionsIn(page)).toEqual([])
  })

  it('gives client-1 and consul-1 lanes with different names, as the timeline does', async () => {
    const words = ['run', 'consul-session', '--scenario', 'crash-restart', '--format', 'timeline']
    const { out } = await locksim(words)
    expect(out).toMatch(/^\s*client-1 /m)
    expect(out).toMatch(/^\s*consul-1 /m)
    const page = await pages.open(htmlReport(resultOf('consul-session', 'crash-restart')))
    expect(await chartTexts(page)).toEqual(expect.arrayContaining(['Client\u00a01', 'consul-1']))
  })

  it.each([
    { name: 'a light page', options: { colorScheme: 'light' } },
    { name: 'a dark page', options: { colorScheme: 'dark' } },
    { name: 'a telephone', options: { viewport: { width: 380, height: 800 } } },
  ] as const)('has no barriers on $name', async ({ options }) => {
    const page = await pages.open(redlock, '#event=3&compare', options)
    await page.evaluate(
      `document.querySelectorAll('details:not(.menu)').forEach((one) => { one.open = true })`,
    )
    expect(await barriersIn(page)).toEqual([])
  })
})
