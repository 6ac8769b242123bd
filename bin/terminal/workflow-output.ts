/** Output in a workflow of GitHub Actions, which executes lines that look like its commands. */

import { StringDecoder } from 'node:string_decoder'
import { withoutCommands } from '../../runs/output/ci/workflow-commands.ts'

/**
 * Makes sure that nothing written to this stream is a command: neither a text of ours that contains a name or an error of a lock, nor
 * what a lock prints itself. Returns the function that still writes commands.
 */
export const refuseCommands = (stream: NodeJS.WritableStream): ((text: string) => void) => {
  const write = stream.write.bind(stream) as (chunk: unknown, ...rest: unknown[]) => boolean
  // The output of other threads arrives as bytes, which can end inside a character.
  const decoder = new StringDecoder()
  const harmless = (chunk: string | Uint8Array): string | Uint8Array =>
    typeof chunk === 'string'
      ? withoutCommands(chunk)
      : Buffer.from(withoutCommands(decoder.write(Buffer.from(chunk))))
  stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => write(harmless(chunk), ...rest)
  return (text) => void write(text)
}
