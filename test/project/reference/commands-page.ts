/** Generates the page about the commands, from their definitions. */

import { Command, Help } from 'commander'
import { code, page, sentence } from '../../../docs/generate/markdown.ts'
import { commands } from '../../../bin/program.ts'
import { block, contents, list } from './fields.ts'

const loaded = await Promise.all(
  Object.entries(commands).map(async ([name, { summary, load }]) => ({
    name,
    summary,
    entry: (await load()).command,
  })),
)

/** Plain text as Markdown. */
const escaped = (text: string): string =>
  text.replaceAll(/`[^`]*`|[<*]/g, (found) => (found.startsWith('`') ? found : `\\${found}`))

/** What a command adds to its help with `addHelpText`. */
const notesOf = (command: Command): readonly string[] => {
  const notes: string[] = []
  command
    .configureHelp({ formatHelp: () => '' })
    .configureOutput({ writeOut: (text) => void notes.push(escaped(text.trim())) })
    .outputHelp()
  return notes
}

const commandSection = ({ name, summary, entry }: (typeof loaded)[number]): string => {
  const command = new Command(name).helpOption(false)
  entry.declare(command)
  const help = new Help()
  const { registeredArguments } = command
  const options = help.visibleOptions(command)
  const silent = [...registeredArguments, ...options].find(({ description }) => description === '')
  if (silent !== undefined) throw new Error(`${name}: ${silent.name()} has no description`)
  return [
    `## ${name}`,
    sentence(summary),
    block('text', `npx locksim ${help.commandUsage(command).trim()}`),
    list([
      ...registeredArguments.map(
        (each) => `${code(each.name())}: ${escaped(help.argumentDescription(each))}`,
      ),
      ...options.map((each) => `${code(each.flags)}: ${escaped(help.optionDescription(each))}`),
    ]),
    ...notesOf(command),
    'For example:',
    block('text', entry.example),
  ]
    .filter((part) => part !== '')
    .join('\n\n')
}

export const commandsPage = (): string =>
  page(
    'Commands and options',
    `${contents(loaded)}

Besides the options below, every command takes \`--help\` and \`--no-color\`. To print locksim’s version, pass \`--version\` without a command.
All commands use the same [exit codes](json.md#exit-codes). An [operation](../real-code/operations.md) is a function of your application that is tested against a rule for its data.`,
    loaded.map(commandSection),
  )
