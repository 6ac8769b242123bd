/** The executable: runs the command line and exits with its exit code. */

import { processIo } from './terminal/io.ts'
import { program } from './program.ts'

/** Time for threads and files to close by themselves. */
const GRACE_MS = 200

// The module of a model may have left a timer or a connection open. A slow reader still gets all output.
const exitWhenWritten = () =>
  process.stdout.write('', () => process.stderr.write('', () => process.exit()))

export const main = async (): Promise<void> => {
  process.exitCode = await program(process.argv.slice(2), processIo())
  setTimeout(exitWhenWritten, GRACE_MS).unref()
}
