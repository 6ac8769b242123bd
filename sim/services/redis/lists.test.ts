/** Redis lists: how checkers see the owners of elements, in the list and popped. */

import { describe, expect, it } from 'vitest'

import { connectionOf, redisOnATable } from '../../../test/support/helpers/redis-on-a-table.ts'
import type { RedisRequest } from './requests.ts'

const table = (options = {}) => {
  const on = redisOnATable(options)
  const clients = (origins: readonly { readonly client: string }[]) =>
    origins.map(({ client }) => client)
  return {
    ...on,
    by(client: string, body: RedisRequest, activity: 'acquiring' | 'releasing' = 'acquiring') {
      const origin = { client, hold: `${client}#1`, activity }
      on.feed({ kind: 'request', connection: connectionOf(client), body, origin })
    },
    pushed: () => clients(on.view().pushed('q')),
    taken: () => clients(on.view().taken('q')),
    waiting: () => clients(on.view().waiting('q')),
  }
}

const push = (element: string) => ({ op: 'rpush', key: 'q', elements: [element] }) as const
const pop = { op: 'blpop', keys: ['q'], timeoutMs: 50 } as const

describe('a list as a queue', () => {
  it('keeps the origin of each element, even if others are removed', () => {
    const { by, pushed } = table()
    by('a', push('x'))
    by('b', push('y'))
    by('c', push('x'))
    by('d', { op: 'lpush', key: 'q', elements: ['z'] })
    by('a', { op: 'pexpire', key: 'q', pxMs: 1_000 })
    expect(pushed()).toEqual(['d', 'a', 'b', 'c'])
    by('e', { op: 'lrem', key: 'q', count: -1, element: 'x' })
    expect(pushed()).toEqual(['d', 'a', 'b'])
    by('e', { op: 'lpop', key: 'q' }, 'releasing')
    expect(pushed()).toEqual(['a', 'b'])
  })
})

describe('a list that is a token', () => {
  it('shows the origins of popped elements and of blocked clients, the oldest first', () => {
    const { by, taken, waiting, causes, pass } = table()
    by('a', push('token'), 'releasing')
    by('a', pop)
    by('b', pop)
    by('c', pop)
    expect([taken(), waiting()]).toEqual([['a'], ['b', 'c']])
    by('a', push('token'), 'releasing')
    expect([taken(), waiting()]).toEqual([['b'], ['c']])
    pass(50)
    expect([taken(), waiting(), causes.at(-1)]).toEqual([['b'], [], ['expired', undefined]])
  })

  it('counts a push of a watchdog as the token of the client that has had one for longest', () => {
    const { by, taken } = table()
    by('a', push('token'))
    by('a', pop)
    by('watchdog', push('token'))
    expect(taken()).toEqual([])
    by('b', pop)
    by('a', push('token'), 'releasing')
    expect(taken()).toEqual(['b'])
    by('c', pop)
    expect(taken()).toEqual(['b', 'c'])
  })

  it('counts the second push of a release as a second token, not as that of another client', () => {
    const { by, taken } = table()
    by('a', push('token'))
    by('a', pop)
    by('b', pop)
    by('a', push('token'), 'releasing')
    by('a', push('token'), 'releasing')
    expect(taken()).toEqual(['b'])
  })

  it.each([
    ['none', [], true],
    ['everysec', ['a'], false],
    ['always', ['a'], false],
  ] as const)(
    'is forgotten in a crash unless the disk knows of it (%s)',
    (persistence, kept, isLost) => {
      const { by, feed, taken, causes } = table({ persistence })
      by('a', push('token'))
      by('a', pop)
      feed({ kind: 'crash' })
      feed({ kind: 'restart' })
      expect(taken()).toEqual(kept)
      expect(causes.some(([cause]) => cause === 'lost')).toBe(isLost)
    },
  )
})

describe('what is moved or renamed', () => {
  const move = (key: string, to: string) =>
    ({ op: 'lmove', key, end: 'left', to, toEnd: 'right' }) as const

  it('belongs to the client that moves it, until it is moved back', () => {
    const { by, pushed, taken, view } = table()
    by('setup', push('token'), 'releasing')
    by('a', move('q', 'used'))
    expect([taken(), view().pushed('used')]).toMatchObject([['a'], [{ client: 'a' }]])
    by('a', move('used', 'q'), 'releasing')
    expect([taken(), pushed()]).toEqual([[], ['a']])
  })

  it('stays that of the next in a queue if a release moves it', () => {
    const { by, pushed, view } = table()
    by('b', { op: 'rpush', key: 'waiting', elements: ['b'] })
    by('c', { op: 'rpush', key: 'waiting', elements: ['c'] })
    by('a', move('waiting', 'q'), 'releasing')
    expect([pushed(), view().pushed('waiting')]).toMatchObject([['b'], [{ client: 'c' }]])
  })

  it('keeps its owner in a list that is turned', () => {
    const { by, pushed, taken } = table()
    for (const client of ['a', 'b', 'c']) by(client, push(client))
    by('d', move('q', 'q'))
    expect([pushed(), taken()]).toEqual([['b', 'c', 'a'], []])
  })

  it('belongs to the client that renames it; its elements keep their owners', () => {
    const { by, pushed, view } = table()
    by('a', { op: 'rpush', key: 'free', elements: ['x'] })
    by('b', { op: 'rpush', key: 'free', elements: ['y'] })
    by('c', { op: 'rename', key: 'free', to: 'q' })
    expect([pushed(), view().peek('q')?.origin.client]).toEqual([['a', 'b'], 'c'])
    by('c', { op: 'copy', key: 'q', to: 'free' }, 'releasing')
    by('d', { op: 'renamenx', key: 'q', to: 'held' }, 'releasing')
    expect(['free', 'held'].map((key) => view().peek(key)?.origin.client)).toEqual(['c', 'c'])
  })

  it('shows the clients that wait for it', () => {
    const { by, waiting, pushed, view } = table()
    by('a', { op: 'blmove', keys: ['q'], end: 'left', to: 'used', toEnd: 'left', timeoutMs: 0 })
    by('b', { op: 'bzpopmin', keys: ['q'], timeoutMs: 0 })
    expect(waiting()).toEqual(['a', 'b'])
    by('c', push('token'))
    expect([waiting(), pushed(), view().pushed('used')]).toMatchObject([
      ['b'],
      [],
      [{ client: 'a' }],
    ])
  })
})
