/** Scripts in Lua: what a server keeps of them, what a replica refuses, and what ends them. Their answers are in test/fidelity/conformance. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { requests } from '../../../../test/fidelity/conformance/redis/requests.ts'
import { LUA } from '../../../../test/fidelity/conformance/redis/scripts.ts'
import { ALL_KEYS } from '../../../../test/fidelity/conformance/redis/steps.ts'
import { connectionOf, redisOnATable } from '../../../../test/support/helpers/redis-on-a-table.ts'
import { commands } from '../../../services/redis/commands.ts'
import { formOf } from '../forms/forms.ts'
import type { RedisRequest } from '../../../services/redis/requests.ts'

const text = (source: string, ...keys: readonly string[]): RedisRequest => ({
  op: 'eval',
  text: source,
  keys,
  args: [],
})
const FIRST_WRITE = `
  local before = redis.call('get', KEYS[1])
  if before then return before end
  redis.call('set', KEYS[1], 'x')`

/** The same request, with the Lua of a script that the model has in TypeScript. */
const asText = (request: RedisRequest): RedisRequest =>
  request.op === 'eval' && 'script' in request
    ? { op: 'eval', text: LUA[request.script], keys: request.keys, args: request.args }
    : request

describe('a script in Lua', () => {
  it.each(['strings', 'lists', 'a reentrant lock', 'a fair lock', 'strange arguments'] as const)(
    'does what the same script in TypeScript does: %s',
    (subject) => {
      const request = requests[subject]
      const step = fc.record({ client: fc.nat(2), request, passMs: fc.constantFrom(0, 0, 1, 50) })
      fc.assert(
        fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
          const [inTypeScript, inLua] = [redisOnATable(), redisOnATable()]
          for (const { client, request: asked, passMs } of steps) {
            const connection = connectionOf(`client-${client}`)
            const expected = inTypeScript.ask(asked, connection)
            const answer = inLua.ask(asText(asked), connection)
            // An error of a script in Lua also names its line.
            const bare = typeof answer === 'string' ? answer.replace(/ script: [^]*$/, '') : answer
            expect(bare).toEqual(expected)
            inTypeScript.pass(passMs)
            inLua.pass(passMs)
          }
          const [left, right] = [inTypeScript.view(), inLua.view()]
          // The owners of the keys must be the same too, because the checkers read them.
          for (const key of ALL_KEYS) expect(right.peek(key)).toEqual(left.peek(key))
          expect(inLua.pushed).toEqual(inTypeScript.pushed)
        }),
        { numRuns: 100 },
      )
    },
  )

  it.each(Object.keys(commands).filter((name) => !/^script|^info|^role|^pubsub/.test(name)))(
    'can call %s',
    (name) => {
      expect(formOf(name, []).least).toBeGreaterThanOrEqual(0)
    },
  )

  it('is known by its name until the server restarts', () => {
    const { ask, feed } = redisOnATable({ persistence: 'always' })
    const sha = ask({ op: 'scriptLoad', text: 'return 1' }) as string
    const again: RedisRequest = { op: 'evalsha', sha, keys: [], args: [] }
    expect(ask(again)).toBe(1)
    feed({ kind: 'crash' })
    feed({ kind: 'restart' })
    expect(ask(again)).toBe('NOSCRIPT No matching script. Please use EVAL.')
  })

  it('runs on a replica up to its first write', () => {
    const { ask } = redisOnATable({ replication: 'asynchronous' }, 2)
    const answer = ask(text(FIRST_WRITE, 'lock'), undefined, 1)
    expect(answer).toMatch(/^READONLY .* script: [0-9a-f]{40}, on @user_script:4\.$/)
  })

  it('reaches the replicas as a whole or not at all', () => {
    const { ask, underway } = redisOnATable({ replication: 'asynchronous' }, 2)
    underway.length = 0
    ask(text("redis.call('set', 'a', 1) redis.call('set', 'b', 2) error('late')"))
    expect(underway).toHaveLength(1)
    expect(underway[0]?.body).toMatchObject({ items: [{ key: 'a' }, { key: 'b' }] })
  })

  it('sees one instant, whatever it does', () => {
    const { ask, clockMs } = redisOnATable()
    clockMs[0] = 1_765_965_600_000.25
    const source = `local before = redis.call('time')
      for i = 1, 1000 do redis.call('set', KEYS[1], i, 'px', 1) end
      return {before, redis.call('time'), redis.call('get', KEYS[1])}`
    const now = ['1765965600', '250']
    expect(ask(text(source, 'lock'))).toEqual([now, now, '1000'])
  })

  it('ends the reply with an error where a table contains itself', () => {
    const answer = redisOnATable().ask(text('local t = {} t[1] = t return t'))
    expect(JSON.stringify(answer)).toContain('reached lua stack limit')
  })

  it.each([
    ['doubles a text', 'local s = "x" for i = 1, 40 do s = s .. s end', 'more than 16 MB'],
    [
      'does so with a function',
      'local s = "x" for i = 1, 40 do s = table.concat({s, s}) end',
      'more than 16 MB',
    ],
    [
      'joins long texts',
      'local s, t = string.rep("x", 2^24), {} for i = 1, 999 do t[i] = s end table.concat(t)',
      'more memory',
    ],
    [
      'returns a table that contains itself twice',
      'local t = {} t[1] = t t[2] = t return t',
      'did not end',
    ],
    ['loops without end', 'while true do end', 'did not end within 1000000 steps'],
    ['does so in pcall', 'pcall(function() while true do end end)', 'did not end within'],
    ['calls a command that locksim lacks', "redis.call('xack', 'a')", 'uses XACK'],
    ['calls a function that locksim lacks', 'return os.clock("b", 1)', 'calls os.clock'],
    [
      'unpacks tables that are nested too deeply',
      'cmsgpack.unpack(string.rep("\\145", 2000))',
      'nested tables',
    ],
  ])('ends the run where it %s', (_, source, message) => {
    expect(() => redisOnATable().ask(text(source))).toThrow(message)
  })
})

describe('redis transactions', () => {
  const get: RedisRequest = { op: 'get', key: 'lock' }

  it('are refused as a whole by a server that has become a replica', () => {
    const { ask, feed } = redisOnATable({ replication: 'asynchronous' }, 2)
    ask({ op: 'multi' })
    expect(ask({ op: 'set', key: 'lock', value: 'x' })).toBe('QUEUED')
    feed({ kind: 'demote', leader: 1 })
    expect(ask({ op: 'exec' })).toMatch(/^EXECABORT Transaction discarded because of: READONLY/)
    expect(ask(get)).toBeNull()
  })

  it('end with the process of the server', () => {
    const { ask, feed } = redisOnATable()
    ask({ op: 'multi' })
    feed({ kind: 'crash' })
    feed({ kind: 'restart' })
    expect(ask(get)).toBeNull()
  })

  it('do nothing if a watched key has expired', () => {
    const { ask, pass } = redisOnATable()
    ask({ op: 'set', key: 'lock', value: 'x', pxMs: 10 })
    ask({ op: 'watch', keys: ['lock'] })
    pass(11)
    ask({ op: 'multi' })
    ask(get)
    expect(ask({ op: 'exec' })).toBeNull()
  })
})

// Not compared with a real server: the table follows t_string.c of Redis 8.4 and the command pages of Valkey 9.
describe('redis IFEQ and IFNE', () => {
  it('compare before they write', () => {
    const { ask } = redisOnATable()
    const set = (value: string, comparison: object): unknown =>
      ask({ op: 'set', key: 'lock', value, ...comparison })
    expect(set('a', { ifEqual: 'a' })).toBeNull()
    expect(set('a', { ifNotEqual: 'a' })).toBe('OK')
    expect(set('b', { ifEqual: 'x' })).toBeNull()
    expect(set('b', { ifEqual: 'a', pxMs: 1_000 })).toBe('OK')
    expect(set('c', { ifEqual: 'x', get: true })).toBe('b')
    expect(ask({ op: 'delex', key: 'lock', comparison: { ifEqual: 'a' } })).toBe(0)
    expect(ask({ op: 'delex', key: 'lock', comparison: { ifNotEqual: 'b' } })).toBe(0)
    expect(ask(text("return redis.call('delifeq', 'lock', 'b')"))).toBe(1)
    expect(ask({ op: 'delex', key: 'lock', comparison: { ifNotEqual: 'b' } })).toBe(0)
    ask({ op: 'rpush', key: 'lock', elements: ['b'] })
    expect(ask({ op: 'delex', key: 'lock', comparison: { ifEqual: 'b' } })).toMatch(
      /of string type/,
    )
    expect(set('c', { ifEqual: 'b' })).toMatch(/^WRONGTYPE/)
  })
})
