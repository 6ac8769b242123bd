import { join, resolve } from 'node:path'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  absoluteReference,
  asReadFrom,
  asWrittenIn,
  rebaseReference,
  relativeReference,
} from './module-path.ts'
import { isPathReference, splitReference } from '../engine/plan/reference.ts'

const folder = fc
  .array(fc.constantFrom('a', 'b', 'my locks', 'c#d', '..x'), { maxLength: 4 })
  .map((parts) => join(resolve('/'), ...parts))
const file = fc
  .tuple(
    fc.constantFrom('./', '../', '../../b/', ''),
    fc.constantFrom('lock.ts', 'my lock.mjs', 'x.y.cts', 'a#b.js'),
    fc.constantFrom('', '#first', '#default'),
  )
  .map((parts) => parts.join(''))

describe('isPathReference', () => {
  it.each(['./x', '../x', '/x/y', 'C:\\x', 'c:/x.ts', 'x.ts', 'x.mts', 'a/b.cjs', 'x.js#y'])(
    'takes %s for a path',
    (reference) => expect(isPathReference(reference)).toBe(true),
  )

  it.each(['redlock', 'my-lock', 'x.tsv', 'lock.json', 'a/b', '', '.hidden', 'x#y'])(
    'takes %s for a name',
    (reference) => expect(isPathReference(reference)).toBe(false),
  )
})

describe('splitReference', () => {
  it('splits the name of the export from the path', () => {
    expect(splitReference('./a#b/locks.ts#second')).toEqual({
      path: './a#b/locks.ts',
      exportName: 'second',
    })
    expect(splitReference('./a#b/locks.ts')).toEqual({
      path: './a#b/locks.ts',
      exportName: undefined,
    })
  })
})

describe('rebaseReference', () => {
  it('does not change a name', () => {
    expect(rebaseReference('redlock', '/a', '/b')).toBe('redlock')
  })

  it('returns a path to the same file that cannot be mistaken for a name', () => {
    fc.assert(
      fc.property(file, folder, folder, (reference, from, to) => {
        const seen = rebaseReference(reference, from, to)
        expect(absoluteReference(seen, to)).toBe(absoluteReference(reference, from))
        expect(seen).toMatch(/^\.\.?\//)
        expect(relativeReference(absoluteReference(seen, to), to)).toBe(seen)
      }),
    )
  })
})

describe('a document in a file', () => {
  it('has module paths relative to its folder, and relative to the current folder when it is read', () => {
    const plan = { algorithm: './my-lock.ts#first', seed: 7 }
    expect(asWrittenIn('plans/deep', plan)).toEqual({
      algorithm: '../../my-lock.ts#first',
      seed: 7,
    })
    expect(asReadFrom('plans/deep', asWrittenIn('plans/deep', plan))).toEqual(plan)
  })

  it('is the same object if it names a built-in lock', () => {
    const plan = { algorithm: 'redlock' }
    expect(asWrittenIn('plans', plan)).toBe(plan)
    expect(asReadFrom('plans', plan)).toBe(plan)
  })
})
