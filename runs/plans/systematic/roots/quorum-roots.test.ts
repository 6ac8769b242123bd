import { expect, it } from 'vitest'
import { sharesOf } from './quorum-roots.ts'

it('five votes can fall in seven ways', () => {
  expect(sharesOf(5).map((one) => one.join(''))).toEqual([
    '5',
    '41',
    '32',
    '311',
    '221',
    '2111',
    '11111',
  ])
})
