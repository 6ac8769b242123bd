/** What counts as a change of the code of a lock. */

import { expect, it } from 'vitest'
import { changesSince } from './lock-code.ts'

const recorded = { './lock.ts': 'a', bull: '4.0.0' }

it('another list of indirect packages alone is no change', () => {
  expect(changesSince({ ...recorded, addon: '1' }, { ...recorded, luxon: '3' })).toEqual([])
})

it('a new package is named together with the file that has changed', () => {
  const now = { ...recorded, './lock.ts': 'b', luxon: '3' }
  expect(changesSince(recorded, now)).toEqual(['./lock.ts', 'luxon (new)'])
})
