/** Lines that fit the page. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { listed, wrap } from '../../engine/plan/wrap.ts'
import { hanging, plainStyle } from './style.ts'

describe('a text on a page', () => {
  it('keeps its words, and the width unless a word is longer', () => {
    const words = fc.array(fc.stringMatching(/^[a-z]{1,30}$/), { minLength: 1 })
    fc.assert(
      fc.property(words, fc.integer({ min: 10, max: 80 }), (list, columns) => {
        const lines = wrap(list.join(' '), columns)
        expect(lines.join(' ')).toBe(list.join(' '))
        expect(lines.filter((line) => line.length > columns && line.includes(' '))).toEqual([])
      }),
    )
  })

  it('hangs behind its label, whatever the colour of that', () => {
    const style = { ...plainStyle, columns: 24 }
    expect(hanging('\u001B[31mlabel\u001B[39m: ', 'some words that go on\nand on', style)).toEqual([
      '\u001B[31mlabel\u001B[39m: some words that',
      '       go on',
      '       and on',
    ])
  })

  it('is broken between the entries of a list only', () => {
    expect(wrap(listed(['one of 10', 'two of 20', 'three']), 16)).toEqual([
      'one of 10,',
      'two of 20, three',
    ])
  })
})
