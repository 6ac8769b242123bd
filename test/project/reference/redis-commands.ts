/** Generates the section about the Redis commands of real code, from the tables of the server. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { code } from '../../../docs/generate/markdown.ts'
import { FORMS } from '../../../sim/wire/redis/forms/forms.ts'
import { knownName } from '../../../sim/wire/redis/forms/known-commands.ts'
import { DIRECT } from '../../../sim/wire/redis/protocol/commands.ts'
import { OWN } from '../../../sim/wire/redis/protocol/conversation.ts'
import { CONFIGURATION, SESSION_COMMANDS } from '../../../sim/wire/redis/protocol/session.ts'
import { list, ROOT } from './fields.ts'

const FOLDER = join(ROOT, 'sim')

const commandList = (names: readonly string[]): string =>
  names
    .map((name) => name.toUpperCase().replace('|', ' '))
    .sort()
    .map(code)
    .join(', ')

/** The uses of a command that the server refuses with a fixed message. */
const unsupportedUses = (): readonly string[] =>
  readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((path) => /^\w+[\\/]redis[\\/].*(?<!\.test)\.ts$/.test(path))
    .flatMap((path) => [
      ...readFileSync(join(FOLDER, path), 'utf8').matchAll(/notModelled\('([A-Z][^']+)'\)/g),
    ])
    .map(([, use = '']) => use.replaceAll(/[A-Z]{3,}(?: [A-Z]+)*/g, code))
    .sort()

export const redisCommandsSection = (): string => {
  const inScripts = Object.keys(FORMS).filter((name) => knownName([name]) !== undefined)
  const ofClients = [...DIRECT.keys(), ...OWN, ...Object.keys(SESSION_COMMANDS)]
  return [
    '## Commands of real code',
    `[Real code](../../real-code/redis.md) and its Lua scripts can send the commands below. Newer options work too, such as \`IFEQ\`, \`IFNE\`, \`IFDEQ\` and
\`IFDNE\` for \`SET\` and \`DELEX\`. A script may begin with \`#!lua\` and flags.`,
    commandList(inScripts),
    'The following commands work only outside of scripts:',
    commandList(ofClients.filter((name) => !inScripts.includes(name))),
    `\`CONFIG GET\` can read ${Object.keys(CONFIGURATION).map(code).join(', ')}. The settings for persistence, eviction and replicas reflect the options that you set with \`--service\`.`,
    'If your code uses a command or option that locksim does not support, the run ends with a message that names it. Most subcommands of `CLIENT` and `CONFIG` are unsupported, and so are these uses:',
    list(unsupportedUses()),
  ].join('\n\n')
}
