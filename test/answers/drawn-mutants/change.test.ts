/** The text form of a drawn mutant. */

import { expect, it } from 'vitest'

import { changeOf } from './change.ts'

const source = ['const f = (x) => {', '  if (x > 0) {', '    g()', '  } else h()', '}'].join('\n')

it('shows the line before and after', () => {
  const location = { start: { line: 2, column: 7 }, end: { line: 2, column: 12 } }
  expect(changeOf(source, { location, replacement: 'x >= 0' })).toEqual({
    from: 'if (x > 0) {',
    to: 'if (x >= 0) {',
  })
})

it('joins the lines that replace several others', () => {
  const location = { start: { line: 2, column: 14 }, end: { line: 4, column: 4 } }
  expect(changeOf(source, { location, replacement: '{}' })).toEqual({
    from: 'if (x > 0) {',
    to: 'if (x > 0) {} else h()',
  })
})
