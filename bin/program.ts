/** The command line: the registry of commands, and the handling of their errors. */

import { Command, CommanderError, Option } from 'commander'
import type { CommandModule } from './command.ts'
import type { Io } from './terminal/io.ts'
import { inOwnSpelling, optionIn } from './options/other-spellings.ts'
import { InputError } from '../runs/engine/plan/errors.ts'
import { printableLines } from '../runs/engine/plan/printable.ts'

/** All commands. Only the one that is used is loaded, to start fast. */
export const commands: Readonly<
  Record<string, { readonly summary: string; readonly load: () => Promise<CommandModule> }>
> = {
  new: {
    summary: 'Sets up a test of your own lock or operation',
    load: () => import('./commands/new.ts'),
  },
  fuzz: {
    summary: 'Searches for faults that break a lock or operation',
    load: () => import('./commands/fuzz.ts'),
  },
  run: {
    summary: 'Runs a lock or operation once and shows what happens',
    load: () => import('./commands/run.ts'),
  },
  limit: {
    summary: 'Searches for the shortest harmful pause, or the TTL you need',
    load: () => import('./commands/limit.ts'),
  },
  play: {
    summary: 'Opens a page where you change a run and see what happens',
    load: () => import('./commands/play.ts'),
  },
  check: {
    summary: 'For CI: checks locks and operations against recorded results',
    load: () => import('./commands/check.ts'),
  },
  diff: {
    summary: 'Shows what got worse or better in a changed lock or operation',
    load: () => import('./commands/diff.ts'),
  },
  describe: {
    summary: 'Describes a lock, or explains a word that locksim prints',
    load: () => import('./commands/describe.ts'),
  },
  matrix: {
    summary: 'Shows which guarantees hold under which faults, as a table',
    load: () => import('./commands/matrix.ts'),
  },
  list: {
    summary: 'Lists locks, scenarios, faults and guarantees',
    load: () => import('./commands/list.ts'),
  },
  replay: {
    summary: 'Runs a saved plan, counterexample or trace again',
    load: () => import('./commands/replay.ts'),
  },
  show: {
    summary: 'Shows a saved trace without running anything',
    load: () => import('./commands/show.ts'),
  },
  shrink: {
    summary: 'Reduces a failing plan step by step while it still fails',
    load: () => import('./commands/shrink.ts'),
  },
  skill: {
    summary: 'Prints instructions for coding agents',
    load: () => import('./commands/skill.ts'),
  },
}

const OPERATION = `An operation is a function of your application that is tested against a rule
for its data (an invariant), such as "the balance is never negative".`

/** These commands speak of operations in their help, so it explains the word. */
const TAKE_OPERATIONS = ['new', 'fuzz', 'run', 'limit', 'check', 'diff']

const descriptionOf = (name: string, summary: string): string =>
  TAKE_OPERATIONS.includes(name) ? `${summary}\n\n${OPERATION.replace('\n', ' ')}` : summary

const AFTER_HELP = `
${OPERATION}

See a lock fail: npx locksim run redlock --scenario gc-pause
Run every lock:  npx locksim run --seed 7
Change a lock:   npx locksim new my-lock --from redlock
Test your own:   npx locksim new --real ./my-lock.ts

Exit codes: 0 held, 1 violated, 2 bad input, 3 bug, 4 untested, 130 interrupted`

const BAD_INPUT = 2

/** Refuses an option in place of the value of another one: `--html --json` would write a file called `--json`. */
const refuseMissingValues = (command: Command, words: readonly string[]): void => {
  const optionOf = (word: string | undefined) =>
    command.options.find(({ long, short }) => word !== undefined && [long, short].includes(word))
  const before = words.includes('--') ? words.slice(0, words.indexOf('--')) : words
  const found = before.find(
    (word, index) => optionOf(word)?.required === true && optionOf(before[index + 1]) !== undefined,
  )
  if (found === undefined) return
  command.error(`error: option '${optionOf(found)?.flags}' argument missing`)
}

/** The index of the first word that looks like an option and is none; -1 if there is no such word. */
const unknownOptionIn = ({ options }: Command, words: readonly string[]): number =>
  words.findIndex(
    (word) => /^--(?!help$)\w/.test(word) && options.every(({ long }) => long !== optionIn(word)),
  )

/** Runs a command line and returns the exit code. */
export const program = async (given: readonly string[], io: Io): Promise<number> => {
  let exitCode = 0
  const root = new Command('locksim')
    .description('Tests distributed locks: simulates them, injects faults, shows what fails.')
    .option('-v, --version', 'print the version')
    .addOption(new Option('--no-color', 'no colours').hideHelp())
    .showHelpAfterError('(use --help to see the options)')
    .exitOverride()
    .configureHelp({ minWidthToWrap: 20 })
    .configureOutput({
      writeOut: io.out,
      writeErr: io.err,
      getOutHelpWidth: () => io.columns,
      getErrHelpWidth: () => io.columns,
      outputError: (text, write) => write(printableLines(text).replace(/^error: /, 'locksim: ')),
    })
    .addHelpText('after', AFTER_HELP)
  const asked = given.find((word) => !word.startsWith('-') && word !== 'help')
  for (const [name, { summary, load }] of Object.entries(commands)) {
    const command = root.command(name).summary(summary).description(descriptionOf(name, summary))
    if (name !== asked) continue
    const { command: entry } = await load()
    command
      .addOption(new Option('--no-color', 'no colours').hideHelp())
      .addHelpText('after', `\nFor example:\n${entry.example.replace(/^/gm, '  ')}`)
      .action(async () => {
        exitCode = await entry.run(command.args, command.opts() as never, io)
      })
    entry.declare(command)
  }
  const command = root.commands.find((one) => one.name() === asked)
  const words = command === undefined ? given : inOwnSpelling(command, given)
  try {
    if (command !== undefined) refuseMissingValues(command, words)
    const unknown = command === undefined ? -1 : unknownOptionIn(command, words)
    if (command !== undefined && unknown >= 0) {
      const { refuseFaultAsOption } = await import('./guesses/fault-as-option.ts')
      const { refuseMisnamedOption } = await import('./guesses/misnamed-option.ts')
      const { refuseMisplacedOption } = await import('./guesses/misplaced-option.ts')
      refuseFaultAsOption(command, words, unknown)
      refuseMisnamedOption(command, words, unknown)
      await refuseMisplacedOption(command, words, optionIn(words[unknown] ?? ''), commands)
    }
    if (asked !== undefined && words[0] === asked && !Object.hasOwn(commands, asked)) {
      const { refuseUnknownCommand } = await import('./guesses/unknown-command.ts')
      refuseUnknownCommand(words)
    }
    // Commander needs the version in advance, but finding it out takes time.
    if (words[0] === '--version' || words[0] === '-v') {
      const { VERSION } = await import('../runs/files/version.ts')
      io.out(`${VERSION}\n`)
      return 0
    }
    await root.parseAsync(words, { from: 'user' })
    return exitCode
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return 0
    const { failureOf, writeErrorForPrograms } = await import('./failure.ts')
    if (error instanceof CommanderError) {
      // It has printed the message.
      writeErrorForPrograms(BAD_INPUT, error.message.replace(/^error: /, ''), words, io)
      return BAD_INPUT
    }
    if (command === undefined || !(error instanceof InputError)) return failureOf(error, words, io)
    const { misplacedArgumentError } = await import('./guesses/misplaced-argument.ts')
    return failureOf(misplacedArgumentError(command, words) ?? error, words, io)
  }
}
