/** The test that `locksim new` writes next to the lock. */

import type { Names } from './new-names.ts'

/** The text of the file. */
export const testTemplate = ({ name, variable }: Names, javascript: boolean): string => {
  const module = `./${name}.${javascript ? 'mjs' : 'js'}`
  const note = javascript ? '' : `// TypeScript and vitest resolve this to ${name}.ts.\n`
  return `/** Tests which guarantees ${name} holds. Run it with \`npx vitest run\`. */

import { parsePlan, run } from 'locksim'
import 'locksim/vitest'
import { describe, expect, it } from 'vitest'
${note}import { ${variable} } from '${module}'

/** A few hundred runs take a second or two, but much longer on a busy machine. */
const TIMEOUT_MS = 600_000

describe('${name}', () => {
  it('holds its guarantees without faults', () => {
    // Three clients, each takes the lock twice. More fields: node_modules/locksim/docs/guides/plans.md
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: ${variable}.name,
      clients: 3,
      rounds: 2,
      seed: 1,
    })
    const { verdicts } = run(plan, { algorithm: ${variable} })
    const violated = verdicts.filter(({ verdict }) => verdict === 'violated')
    expect(violated).toEqual([])
    const held = verdicts.filter(({ verdict }) => verdict === 'held')
    expect(held.map(({ guarantee }) => guarantee)).toContain('exclusion/effect')
  })

  it('never releases the lock of another client, even if clients are paused or crash', () => {
    expect(${variable}).toHold('ownership', { under: ['pause', 'crash'] })
  }, TIMEOUT_MS)

  // The guarantee that every user needs: the critical sections of two clients never interleave. Does it hold?
  // it('keeps critical sections apart, even if clients are paused', () => {
  //   expect(${variable}).toHold('exclusion/effect', { under: ['pause'] })
  // }, TIMEOUT_MS)
})
`
}
