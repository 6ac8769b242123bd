import { algorithmNamed, fuzzHere, parsePlan, run } from 'locksim'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'

const lock = algorithmNamed('redis-set-px')
const plan = parsePlan({ format: 'locksim-plan/1', algorithm: lock.name })
const warned: string[] = []

beforeEach(() => {
  warned.length = 0
  vi.spyOn(console, 'warn').mockImplementation((text: string) => void warned.push(text))
})
afterEach(() => {
  vi.restoreAllMocks()
})

it('a misspelt option of the library gets a warning, once', () => {
  const options: object = { chekers: [] }
  expect(run(plan, options)).toEqual(run(plan, options))
  expect(warned).toEqual([
    'locksim: run: ignored the unknown option "chekers" (did you mean checkers?)',
  ])
})

it('many of them are summed up', () => {
  fuzzHere(lock, { runs: 1, seed: 0, ...{ a1: 1, b1: 1, c1: 1, d1: 1, e1: 1 } })
  expect(warned).toEqual([
    'locksim: fuzzHere: ignored the unknown options "a1", "b1", "c1", 2 more',
  ])
})

it('known options get none', () => {
  run(plan, { algorithm: lock, record: () => undefined })
  fuzzHere(lock, { runs: 1, seed: 0, guarantee: 'fencing', faults: [] })
  expect(warned).toEqual([])
})
