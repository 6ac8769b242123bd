/** Replays what real servers answered when they refused requests. */

import { describe, expect, it } from 'vitest'
import { services } from '#sim'
import type { AnyService } from '#sim'
import { readRecorded } from '../recorded.ts'
import { postgresqlErrors } from './postgresql.ts'
import { redisErrors } from './redis.ts'

describe.each([
  ['Redis', redisErrors, services.redis as AnyService],
  ['PostgreSQL', postgresqlErrors, services.sql as AnyService],
])('the errors of %s', (_name, comparison, service) => {
  const recordings = readRecorded(comparison).map(({ recording }) => recording)

  it('were all provoked on the real server', () => {
    const seen = recordings.flatMap((one) => [...comparison.covers(one)].map(([, error]) => error))
    expect(service.refusals?.(service.options).filter((error) => !seen.includes(error))).toEqual([])
  })

  it('have the same text in the model, and leave the connection in the same state', () => {
    expect(recordings.flatMap((one) => comparison.replay(one) ?? [])).toEqual([])
  })
})
