/** The contract of a command: its options, an example for `--help`, and what it does. */

import type { Command } from 'commander'
import type { Io } from './terminal/io.ts'

/** One command. Its name and summary are in the registry, `program.ts`, which loads its file only when it is used. */
export interface CommandEntry<Options> {
  /** One or two lines for `--help`. */
  readonly example: string
  /** Declares arguments and options. */
  declare(command: Command): void
  /** Runs the command and returns the exit code. */
  run(words: readonly string[], options: Options, io: Io): Promise<number>
}

/** Defines a command with the types of its options. */
export const defineCommand = <Options>(entry: CommandEntry<Options>): CommandEntry<Options> => entry

export interface CommandModule {
  readonly command: CommandEntry<never>
}
