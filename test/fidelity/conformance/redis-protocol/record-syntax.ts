/** Records COMMAND DOCS and the names in Lua of the given servers: `node dist/…/record-syntax.js redis-server valkey-server`. */

import { writeFileSync } from 'node:fs'
import { startRedis } from '../redis/process.ts'
import { endProgram, temporaryFolder } from '../servers.ts'
import { SYNTAX_FILE } from './syntax.ts'
import type { Argument, Known } from './syntax.ts'

/** A map of RESP3, which arrives as a list of names and values. */
const mapOf = (flat: unknown = []): Readonly<Record<string, unknown>> =>
  Object.fromEntries(
    (flat as string[]).flatMap((name, at, all) => (at % 2 === 0 ? [[name, all[at + 1]]] : [])),
  )

const argumentsOf = (docs: unknown): readonly Argument[] | undefined =>
  (mapOf(docs)['arguments'] as unknown[] | undefined)?.map((one) => {
    const { name, type, token, flags } = mapOf(one)
    return { name, type, token, flags, arguments: argumentsOf(one) } as Argument
  })

const commandsIn = (all: unknown): readonly { command: string; arguments: readonly Argument[] }[] =>
  Object.entries(mapOf(all)).flatMap(([command, docs]) => {
    const { subcommands } = mapOf(docs)
    return subcommands === undefined
      ? { command, arguments: argumentsOf(docs) ?? [] }
      : commandsIn(subcommands)
  })

const LUA_FUNCTIONS = `local names = {}
for name, value in pairs(_G) do
  if type(value) == 'function' then names[#names + 1] = name end
  if type(value) == 'table' and name ~= '_G' then
    for field, inner in pairs(value) do
      if type(inner) == 'function' then names[#names + 1] = name .. '.' .. field end
    end
  end
end
return names`

const known: Known[] = []
for (const program of process.argv.slice(2)) {
  const { control, child } = await startRedis(
    { environment: process.env },
    temporaryFolder(),
    [],
    program,
  )
  const names = (await control.ask('EVAL', LUA_FUNCTIONS, '0')) as string[]
  for (const one of commandsIn(await control.ask('COMMAND', 'DOCS'))) {
    const [[, arity]] = (await control.ask('COMMAND', 'INFO', one.command)) as [[string, number]]
    known.push({ ...one, arity })
  }
  known.push(...names.filter((name) => !name.startsWith('__')).map((lua) => ({ lua })))
  await endProgram(child)
}
writeFileSync(
  SYNTAX_FILE,
  [...new Set(known.map((one) => `${JSON.stringify(one)}\n`))].sort().join(''),
)
