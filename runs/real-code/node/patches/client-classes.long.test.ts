/** The classes of the package `redis`: built once for all hosts and runs, with no effect on what a client does. */

import { cpSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { simulate } from '../../../../test/support/helpers/program.ts'
import { realModule } from '../../../../test/support/helpers/real-module.ts'
import { PACKAGE_FOLDER } from '../../../files/version.ts'

/** A program in which `commandsOf` finds the prototype that has the commands of a client. */
const program = (body: string, library = 'redis'): string =>
  realModule({
    'program.cjs': `const { createClient, defineScript, RESP_TYPES } = require('${library}')
const commandsOf = (client) => Object.hasOwn(client, 'HGETALL') ? client : commandsOf(Object.getPrototypeOf(client))
const open = (options) => createClient({ url: 'redis://redis', ...options }).connect()
const scriptOf = (transformReply) =>
  defineScript({ SCRIPT: 'return 1', NUMBER_OF_KEYS: 0, parseCommand() {}, transformReply })
exports.acquire = async () => { ${body} }
exports.release = () => undefined`,
  })

const linesOf = (body: string): readonly string[] => simulate(program(body)).lines

describe('clients of redis', () => {
  it('share one class with their commands, whatever their hosts and passwords are', () => {
    const lines =
      linesOf(`const clients = ['a', 'b', 'c'].map((host) => createClient({ url: 'redis://:' + host + '@' + host }))
clients.push(createClient({ scripts: { one: scriptOf() } }))
console.log(new Set(clients.map(commandsOf)).size, new Set(clients.map((each) => commandsOf(each.multi()))).size)
console.log(clients.map(({ options }) => options.password + '@' + options.socket?.host).join())`)
    expect(lines).toEqual(['1 1', 'a@a,b@b,c@c,undefined@undefined'])
  })

  it('keep their own scripts, functions and modules, even if only their code differs', () => {
    const lines =
      linesOf(`const echo = (name) => ({ parseCommand: (parser) => parser.push('PING'), transformReply: () => name })
const optionsOf = (name) => ({ scripts: { one: scriptOf(() => name) }, modules: { json: { echo: echo(name) } }, functions: { [name]: {} } })
for (const client of [await open(optionsOf('a')), await open(optionsOf('b'))]) {
  console.log(await client.one(), await client.json.echo(), 'a' in client, 'get' in client.json, 'search' in client.ft)
}
const plain = createClient()
console.log('one' in plain, 'one' in plain.multi(), 'echo' in plain.json, 'get' in plain.json)`)
    expect(lines).toEqual(['a a true false true', 'b b false false true', 'false false false true'])
  })

  it('keep their own protocol and type mapping', () => {
    const lines =
      linesOf(`const buffers = { commandOptions: { typeMapping: { [RESP_TYPES.BLOB_STRING]: Buffer } } }
const clients = [await open({ RESP: 2 }), await open({ RESP: 3 }), await open({ RESP: 3, ...buffers }), await open({ RESP: 3 })]
await clients[0].hSet('hash', 'field', 'value')
console.log(new Set(clients.map(commandsOf)).size)
for (const client of clients) console.log(typeof (await client.hGetAll('hash')).field)`)
    expect(lines).toEqual(['2', 'string', 'string', 'object', 'string'])
  })

  it('do not see the scripts or patches of an earlier run', () => {
    const file = program(`let calls = 0
const client = await open({ scripts: { count: scriptOf(() => ++calls) } })
const { prototype } = client.constructor
prototype.patches = (prototype.patches ?? 0) + 1
console.log(await client.count(), calls, client.patches)`)
    expect([simulate(file).lines, simulate(file).lines]).toEqual([['1 1 1'], ['1 1 1']])
  })

  it('keep a limited number of classes', () => {
    const lines = linesOf(`const { json } = createClient().options.modules
const classOf = (name) => commandsOf(createClient({ modules: { [name]: json } }))
const first = classOf('first')
console.log(classOf('first') === first)
for (let index = 0; index < 8; index++) classOf('other' + index)
console.log(classOf('first') === first)`)
    expect(lines).toEqual(['true', 'false'])
  })

  it('make the same run as those of a copy of the library that builds a class for each', () => {
    const body = `const clients = await Promise.all([1, 2, 3].map((index) => open({ url: 'redis://redis/0#' + index })))
for (const client of clients) console.log(await client.multi().incr('count').exec())`
    const copy = program(body, './copy')
    cpSync(join(PACKAGE_FOLDER, 'node_modules/@redis/client'), join(dirname(copy), 'copy'), {
      recursive: true,
      filter: (path) => !/\.(?:ts|map)$/.test(path),
    })
    const shared = simulate(program(body, '@redis/client'))
    expect(shared.lines).toEqual(['[ 1 ]', '[ 2 ]', '[ 3 ]'])
    expect(simulate(copy).result.hash).toBe(shared.result.hash)
  })
})
