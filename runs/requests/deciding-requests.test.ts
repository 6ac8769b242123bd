import { expect, it } from 'vitest'
import type { Breach, Ending } from '../endings/endings.ts'
import { decidingRequests } from './deciding-requests.ts'
import type { TracedRequest } from './traced-requests.ts'

it('quotes the request that a waiter repeats, also if it was first sent long before', () => {
  const requests = ['list', 'create', 'connect', 'sync', 'list', 'sync', 'list'].map(
    (shape, atMs) => ({ client: 'client-1', stage: 'acquire', shape, atMs }) as TracedRequest,
  )
  const groups = decidingRequests(requests, {} as Ending, {} as Breach, 'client-1')
  expect(groups.map(({ volley, times }) => `${times} ${volley[0].shape}`)).toEqual([
    '3 list',
    '1 connect',
    '2 sync',
  ])
})
