import { expect, it } from 'vitest'
import type { Access } from './accesses.ts'
import { isSetIfAbsent } from './held-locks.ts'

it.each([
  ['SET lock 1 PX 5000 NX', true],
  ['SET lock 1 nx px 5000', true],
  ['SETNX lock 1', true],
  ['SET lock 1 PX 5000', false],
])('%s sets a key only if it is absent: %s', (text, expected) => {
  expect(isSetIfAbsent({ text } as Access)).toBe(expected)
})
