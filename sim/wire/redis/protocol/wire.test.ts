/** The protocol of Redis where there are no recordings: packet boundaries, features that are not modelled, and Sentinel. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Model } from '../../../../test/fidelity/conformance/redis-protocol/model.ts'
import { ok } from '../../../kernel/reply.ts'
import type { Directory, Line } from '../../../services/machine.ts'
import { formNamed } from '../forms/forms.ts'
import { mistakeIn } from '../forms/known-commands.ts'
import { fromBytes, toBytes } from '../../../services/utf8.ts'
import { sentinelWire } from './sentinel.ts'

const bytes = fc
  .uint8Array({ maxLength: 12 })
  .map((all) => [...all].map((each) => String.fromCharCode(each)).join(''))

/** The data that client 0 receives after it has sent these commands. */
const answers = (model: Model, ...commands: readonly (readonly string[])[]): string =>
  model
    .take({ client: 0, commands })
    .map(({ text }) => text)
    .join('')

describe('values', () => {
  it('come back byte by byte, whether or not they are text', () => {
    fc.assert(
      fc.property(bytes, (value) => {
        expect(toBytes(fromBytes(value))).toBe(value)
        const stored = `$${value.length}\r\n${value}\r\n`
        expect(answers(new Model(), ['set', value, value], ['get', value])).toBe(`+OK\r\n${stored}`)
        const script = 'return {KEYS[1], redis.call("get", KEYS[1])}'
        expect(answers(new Model(), ['set', value, value], ['eval', script, '1', value])).toBe(
          `+OK\r\n*2\r\n${stored}${stored}`,
        )
      }),
      { numRuns: 200 },
    )
  })
})

describe('commands', () => {
  it('are understood in whatever packets they arrive', () => {
    const text =
      '*3\r\n$3\r\nset\r\n$1\r\na\r\n$4\r\n\r\n*1\r\nPING\r\n*2\r\n$3\r\nget\r\n$1\r\na\r\n'
    fc.assert(
      fc.property(fc.array(fc.nat(text.length)), (cuts) => {
        const places = [0, ...[...cuts].sort((one, other) => one - other), text.length]
        const model = new Model()
        const heard = places
          .slice(1)
          .flatMap((end, index) => model.take({ client: 0, text: text.slice(places[index], end) }))
        expect(heard.map((each) => each.text).join('')).toBe('+OK\r\n+PONG\r\n$4\r\n\r\n*1\r\n')
      }),
    )
  })

  it.each([
    [['json.get', 'a'], 'JSON.GET'],
    [['xgroup', 'create', 'x1', 'g', '$'], 'XGROUP CREATE'],
    [['xreadgroup', 'group', 'g', 'c', 'streams', 'x1', '>'], 'XREADGROUP'],
    [['cluster', 'slots'], 'CLUSTER SLOTS'],
    [['config', 'set', 'a', 'b'], 'CONFIG SET'],
    [['client', 'kill', 'a'], 'CLIENT KILL'],
    [['xtrim', 'x1', 'MAXLEN', '1', 'ACKED'], 'ACKED on a stream'],
    [['info', 'commandstats'], 'INFO commandstats'],
  ])('end the run if the real server has them and the model does not: %j', (words, name) => {
    expect(() => answers(new Model(), words)).toThrow(name)
  })

  it('have as many words as the real server wants', () => {
    for (const name of 'set get del expire hset hdel zadd zrange lpop mget scan'.split(' ')) {
      const { least = 0, most = 0 } = formNamed(name) ?? {}
      const words = (count: number): string[] => [name, ...Array.from({ length: count }, () => '1')]
      expect([mistakeIn(words(least)), mistakeIn(words(Math.min(most, 9)))]).toEqual([
        undefined,
        undefined,
      ])
      expect(mistakeIn(words(least - 1))).toContain('wrong number')
    }
  })
})

it('tells the date as real code has it, also to scripts', () => {
  const model = new Model(1_700_000_000_000)
  model.take({ passMs: 5_000 })
  expect(answers(model, ['time'])).toContain('$10\r\n1700000005\r\n')
  expect(answers(model, ['eval', 'return redis.call("time")[1]', '0'])).toBe(
    '$10\r\n1700000005\r\n',
  )
  expect(answers(model, ['set', 'a', '1', 'PXAT', '1700000006000'], ['pttl', 'a'])).toBe(
    '+OK\r\n:1000\r\n',
  )
})

describe('databases', () => {
  it('may have any number', () => {
    const model = new Model()
    expect(answers(model, ['select', '3'], ['set', 'a', '1'], ['get', 'a'])).toBe(
      '+OK\r\n+OK\r\n$1\r\n1\r\n',
    )
  })

  it('end the run if two are used', () => {
    const model = new Model()
    answers(model, ['client', 'setname', 'a'], ['set', 'a', '1'])
    expect(() => answers(model, ['select', '3'], ['get', 'a'])).toThrow(
      'keys in database 3 and in database 0 are used',
    )
  })
})

it('ends all subscriptions if none is named', () => {
  const model = new Model()
  answers(model, ['subscribe', 'a', 'b'], ['psubscribe', 'c*'])
  expect(answers(model, ['unsubscribe'], ['punsubscribe'], ['get', 'a'])).toBe(
    [
      '*3\r\n$11\r\nunsubscribe\r\n$1\r\na\r\n:2\r\n*3\r\n$11\r\nunsubscribe\r\n$1\r\nb\r\n:1\r\n',
      '*3\r\n$12\r\npunsubscribe\r\n$2\r\nc*\r\n:0\r\n$-1\r\n',
    ].join(''),
  )
})

describe('Sentinel', () => {
  const servers = ['redis-1', 'redis-2']

  /** A connection to Sentinel, and a function that changes the leader. */
  const open = () => {
    let heard = ''
    let directory: Directory = { servers, leader: 0, formerLeader: 0 }
    const listeners: ((letter: unknown) => void)[] = []
    const line: Line = {
      memory: new Map(),
      ask: (_, done) => done(ok(directory)),
      say: (text) => (heard += text),
      hear: (_, listener) => listeners.push(listener),
      hangUp: () => undefined,
      giveUp: (why) => expect.unreachable(why),
    }
    const take = sentinelWire.open(line)
    return {
      ask(text: string): string {
        heard = ''
        take(`${text}\r\n`)
        return heard
      },
      promote(leader: number): string {
        heard = ''
        directory = { servers, leader, formerLeader: directory.leader }
        for (const listener of listeners) listener(directory)
        return heard
      },
    }
  }

  it('names the master and its replicas', () => {
    const { ask, promote } = open()
    const master = 'SENTINEL get-master-addr-by-name mymaster'
    expect(ask(master)).toBe('*2\r\n$7\r\nredis-1\r\n$4\r\n6379\r\n')
    expect(ask('SENTINEL replicas mymaster')).toContain('$2\r\nip\r\n$7\r\nredis-2\r\n')
    promote(1)
    expect(ask(master)).toBe('*2\r\n$7\r\nredis-2\r\n$4\r\n6379\r\n')
  })

  it('notifies its subscribers of a new master', () => {
    const { ask, promote } = open()
    ask('SENTINEL get-master-addr-by-name mymaster')
    ask('SUBSCRIBE +switch-master')
    ask('PSUBSCRIBE +sl*')
    const message = 'mymaster redis-1 6379 redis-2 6379'
    const told = promote(1)
    expect(told).toContain(`$14\r\n+switch-master\r\n$${message.length}\r\n${message}\r\n`)
    expect(told).toContain('slave redis-1:6379 redis-1 6379 @ mymaster redis-2 6379')
  })

  it('is no server', () => {
    expect(open().ask('GET a')).toContain("-ERR unknown command 'GET'")
  })
})
