import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { planFor } from '../../plans/random/request.ts'
import { oversizedText } from './oversized.ts'
import type { Plan } from './plan.ts'
import { algorithmNamed } from './resolve.ts'

describe('the warning that a run will be cut off', () => {
  it.each([{ clients: 10_000 }, { rounds: 1_000_000 }])('is given for %j', (request) => {
    expect(oversizedText(planFor(algorithmNamed('redis-set-px'), request) as Plan)).toContain(
      'stopped at 2,000,000 events',
    )
  })

  it('is given for no lock with 20 clients', () => {
    expect(
      algorithms.flatMap((lock) => oversizedText(planFor(lock, { clients: 20 }) as Plan) ?? []),
    ).toEqual([])
  })
})
