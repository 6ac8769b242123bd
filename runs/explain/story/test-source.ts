/** A run as the source of a vitest test, which fails while the lock violates the guarantee. */

import type { Plan } from '../../engine/plan/plan.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'

/** Every string of a JSON document, with the colon behind it if it is the name of a field. */
const STRINGS = /"((?:[^"\\]|\\.)*)"(:?)/g

/** A list without lists or objects in it, over several lines. */
const SHORT_LISTS = /\[\n\s*([^[\]{}]*?)\n\s*\]/g

/** A JSON value as people write it in JavaScript: `{ seed: 42, algorithm: 'redlock' }`. */
const literalOf = (value: unknown, indent = 0): string =>
  JSON.stringify(value, null, 2)
    .replaceAll(SHORT_LISTS, (_list, items: string) => `[${items.replaceAll(/\n\s*/g, ' ')}]`)
    .replaceAll(STRINGS, (exact, inner: string, colon: string) => {
      if (colon !== '' && /^[a-z]\w*$/i.test(inner)) return `${inner}:`
      return /['\\]/.test(inner) ? exact : `'${inner}'${colon}`
    })
    .replaceAll('\n', `\n${' '.repeat(indent)}`)

/**
 * The source of a test that runs this plan and expects the guarantee to hold. A lock of the user is loaded from the path in the plan, relative
 * to the folder in which vitest is started.
 */
export const testOf = (plan: Plan, guarantee: string): string => {
  const { algorithm } = plan
  const isLoaded = isPathReference(algorithm)
  const name = literalOf(algorithm)
  return `import { ${isLoaded ? 'loadAlgorithms, ' : ''}parsePlan, run } from 'locksim'
import 'locksim/vitest'
import { expect, it } from 'vitest'
${isLoaded ? `\nawait loadAlgorithms([${name}])\n` : ''}
it(${literalOf(`${algorithm} holds ${guarantee}`)}, () => {
  const plan = parsePlan(${literalOf(sparsePlan(plan), 2)})
  expect(run(plan)).toHaveHeld(${literalOf(guarantee)})
})
`
}
