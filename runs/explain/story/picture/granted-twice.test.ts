/** Where a picture says that the servers granted the lock twice. */

import { expect, it } from 'vitest'
import { doubleGrantsIn } from './granted-twice.ts'
import type { Picture } from './picture.ts'

const pictureOf = (holds: readonly (readonly [number, number, boolean])[]) => {
  const grants = holds.map(([fromMs, toMs, isShared], at) => ({
    hold: `client-${at + 1}#1`,
    fromMs,
    toMs,
    ...(isShared && { isShared }),
  }))
  const verdicts = [{ guarantee: 'exclusion/service', verdict: 'violated' }]
  return { verdicts, grants, beliefs: grants } as unknown as Picture
}

it('frames a writer beside a reader, but not two readers', () => {
  const picture = pictureOf([
    [0, 100, true],
    [10, 20, true],
    [30, 50, false],
    [40, 60, true],
  ])
  expect(doubleGrantsIn(picture)).toEqual([
    { fromMs: 30, toMs: 50 },
    { fromMs: 40, toMs: 50 },
  ])
})
