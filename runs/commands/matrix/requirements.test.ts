/** The answers of `describe` to the common requirements say no more than the runs have shown. */

import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm, AnyLock } from '#algorithms'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import type { MatrixRow } from './cells.ts'
import { measureCosts } from './costs.ts'
import type { LockCosts } from './costs.ts'
import { recordedRow } from './recorded-table.ts'
import { requirementsOf } from './requirements.ts'
import type { Requirement } from './requirements.ts'

const measured = new Map<AnyAlgorithm, LockCosts>()

const answerOf = (
  name: string,
  wanted: Requirement['requirement'],
  algorithm: AnyAlgorithm = algorithmNamed(name),
) => {
  const row = { ...(recordedRow(algorithmNamed(name)) as MatrixRow), algorithm }
  const costs = measured.get(algorithm) ?? measureCosts(algorithm)
  measured.set(algorithm, costs)
  return requirementsOf(row, costs).find((one) => one.requirement === wanted)
}

const said = (answer: Requirement['answer'], words: string) => ({
  answer,
  because: expect.stringContaining(words),
})

describe('highly available', () => {
  it('is no for a lock on one server, however long its clients are willing to wait', () => {
    expect(answerOf('mysql-get-lock', 'highly available')).toMatchObject(
      said('no', 'nobody gets the lock while its one server is down'),
    )
  })

  it('names the price of a replica', () => {
    expect(answerOf('redis-set-px', 'highly available')?.because).toContain(
      'a replica can take over, but then the data is not safe',
    )
  })

  it('is not tested for a managed service that is simulated as one node', () => {
    expect(answerOf('dynamodb-lease', 'highly available')).toMatchObject(
      said('not tested', 'does not simulate its replication'),
    )
  })

  it('is yes for a lock that goes on without any one of its servers', () => {
    expect(answerOf('redlock', 'highly available')).toMatchObject(said('yes', 'its 5 servers'))
  })

  it('is no for a lock that needs one of its several servers', () => {
    const redlock = algorithmNamed('redlock') as AnyLock
    const onFirst = { ...(algorithmNamed('redis-set-px') as AnyLock), needs: redlock.needs }
    expect(answerOf('redlock', 'highly available', onFirst)).toMatchObject(
      said('no', 'while redis-1 was down'),
    )
  })
})

describe('blocking', () => {
  it('names a timeout that only a long job reaches, and its parameter', () => {
    expect(answerOf('mysql-get-lock', 'blocking')).toMatchObject(
      said('yes', 'with a timeout: it gave up after 10 s (parameter waitMs)'),
    )
  })

  it('is no if clients give up even when jobs are short, with their longest attempt', () => {
    expect(answerOf('redis-set-px', 'blocking')).toMatchObject(said('no', 'return at once'))
    expect(answerOf('dynamodb-lease', 'blocking')).toMatchObject(said('no', 'gave up after 21 s'))
  })

  it('is yes with the longest wait that was seen', () => {
    expect(answerOf('zk-writelock', 'blocking')).toMatchObject(said('yes', 'a wait of 8 min'))
  })
})

it.each(['db-version', 'no-lock'])('%s lets everybody in, so nobody waits', (name) => {
  expect(answerOf(name, 'one at a time')).toMatchObject(said('no', 'every client gets in at once'))
  expect(answerOf(name, 'blocking')).toMatchObject(said('no', 'nobody waits'))
})

it('a guarantee that only faults violate is told from one that fails without them', () => {
  expect(answerOf('mysql-get-lock', 'fair')).toMatchObject({
    ...said('no', 'held in runs without faults, but not under this fault: failover'),
    heldWithoutFaults: true,
  })
  expect(answerOf('no-lock', 'one at a time')).not.toHaveProperty('heldWithoutFaults')
})

it('a lease that is not renewed keeps others out only during jobs that are shorter', () => {
  expect(answerOf('redis-set-px', 'one at a time')?.because).toContain('shorter than the lease')
})

it('fast names its threshold', () => {
  expect(answerOf('zk-writelock', 'fast')).toMatchObject(said('no', 'fast means at most 2'))
})
