/** Takes the README's screenshot of the trace viewer. No test compares it, because its pixels depend on the fonts of the machine. */

import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { chromium as playwright } from 'playwright-core'
import { chromium } from '../../test/support/helpers/browser.ts'
import { ROOT } from './records.ts'

const PICTURE = join(ROOT, 'docs/pictures/viewer.png')
/** A README on GitHub is 830 pixels wide, but the viewer stacks its panes up to 900. The height decides that of the panes. */
const VIEWPORT = { width: 910, height: 711 }
/** The README already has a timeline, so the screenshot keeps only the heading and the panes. */
const LEFT_OUT = '.picture, .captions, .viewer ~ *'

/** Breaks the quorum test of a copy of Redlock in `folder`, and returns the page of its counterexample. */
const writeCounterexample = (folder: string): string => {
  const locksim = (line: string, expected: number): void => {
    const words = [join(ROOT, 'bin/locksim.js'), ...line.split(' ')]
    const { status, stderr } = spawnSync(process.execPath, words, { cwd: folder, encoding: 'utf8' })
    if (status !== expected) throw new Error(`locksim ${line} exited with ${status}\n${stderr}`)
  }
  locksim('new my-lock --from redlock', 0)
  const lock = join(folder, 'my-lock.ts')
  writeFileSync(lock, readFileSync(lock, 'utf8').replace('votes >= quorum', 'votes >= 2'))
  locksim('fuzz ./my-lock.ts --until defect --out found', 1)
  const [found] = readdirSync(join(folder, 'found'))
  // Without --trust, locksim loads no lock from outside the project in which it is installed.
  locksim(`replay found/${found} --html ce.html --trust`, 1)
  return join(folder, 'ce.html')
}

if (chromium === undefined)
  throw new Error('the screenshot needs Chromium: install it, or set CHROMIUM')
// Coloured edges of letters would suit only one kind of screen, and make the file larger.
const browser = await playwright.launch({ executablePath: chromium, args: ['--disable-lcd-text'] })
const folder = mkdtempSync(join(tmpdir(), 'locksim-picture-'))
try {
  const page = await browser.newPage({ viewport: VIEWPORT })
  await page.goto(pathToFileURL(writeCounterexample(folder)).href)
  await page.locator('.source .is-named').waitFor()
  await page.evaluate(`document.querySelectorAll('${LEFT_OUT}').forEach((part) => part.remove())`)
  const body = page.locator('body')
  const text = await body.innerText()
  if (!text.includes('votes >= 2')) throw new Error('the viewer does not show the edited line')
  if (text.includes(basename(folder))) throw new Error('the viewer shows a path of this machine')
  await body.screenshot({ path: PICTURE })
} finally {
  await browser.close()
  rmSync(folder, { recursive: true, force: true })
}
