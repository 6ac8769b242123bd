/** `locksim/core` as it is published for browsers: small, without Node APIs, and with the same hashes as in Node. */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createContext, runInContext } from 'node:vm'
import { gzipSync } from 'node:zlib'
import { rolldown } from 'rolldown'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { drawPlan } from '../../runs/plans/random/draw.ts'
import { sparsePlan } from '../../runs/engine/plan/sparse.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { chromium, textOfPage } from '../support/helpers/browser.ts'
import { seeds } from '../support/helpers/seeds.ts'

const FILE = join(import.meta.dirname, '../../dist/bundle/core.browser.js')
const GZIPPED_MAX_BYTES = 395_000
const SEEDS = 23
/** Code in a separate context runs much slower. */
const FEW = 60

const runs = algorithms.flatMap((algorithm) =>
  seeds(SEEDS).map((seed) => {
    const plan = drawPlan(algorithm, seed)
    return { plan: sparsePlan(plan), hash: run(plan).hash }
  }),
)
const plans = runs.map(({ plan }) => plan)
const hashes = runs.map(({ hash }) => hash)

describe('locksim/core', () => {
  const code = existsSync(FILE) ? readFileSync(FILE, 'utf8') : ''

  it(`has at most ${GZIPPED_MAX_BYTES} bytes when compressed`, () => {
    expect(gzipSync(code).length).toBeLessThan(GZIPPED_MAX_BYTES)
  })

  it('needs nothing but the language, TextEncoder and TextDecoder', async () => {
    const bundle = await rolldown({ input: FILE })
    const [script] = (await bundle.generate({ format: 'iife', name: 'core' })).output
    const bare = createContext({ TextEncoder, TextDecoder })
    runInContext(script.code, bare)
    const found = runInContext(
      `JSON.stringify(${JSON.stringify(plans.slice(0, FEW))}.map((plan) => core.run(core.parsePlan(plan)).hash))`,
      bare,
    ) as string
    expect(JSON.parse(found)).toEqual(hashes.slice(0, FEW))
  })

  // Without Chromium this test is skipped; CI installs it.
  it.skipIf(chromium === undefined)(
    `gives the same hashes in ${chromium === undefined ? 'Chromium, which is not installed here' : 'Chromium'}`,
    async () => {
      const text = await textOfPage(
        `import { parsePlan, run } from '/core.js'
         document.body.textContent = JSON.stringify(${JSON.stringify(plans)}.map((plan) => run(parsePlan(plan)).hash))`,
        { '/core.js': code },
      )
      expect(JSON.parse(text)).toEqual(hashes)
    },
  )
})
