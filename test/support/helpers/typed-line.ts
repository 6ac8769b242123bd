/** Parses a command line without running it. */

import { Command } from 'commander'
import type { CommandEntry } from '../../../bin/command.ts'

/** The arguments and options, as the command gets them. */
export const typedFor = <Options>(
  entry: CommandEntry<Options>,
  line: string | readonly string[],
): readonly [readonly string[], Options] => {
  const command = new Command().exitOverride()
  entry.declare(command)
  command.parse(typeof line === 'string' ? line.split(' ') : line, { from: 'user' })
  return [command.args, command.opts() as Options]
}
