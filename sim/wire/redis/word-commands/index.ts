/** The registry of the commands and options for which models have no method. */

import { collectionWordCommands } from './collections.ts'
import { functionCommands } from './functions.ts'
import { fieldCommands } from './hash-fields.ts'
import { scoreCommands } from './scores.ts'
import { textCommands } from './texts.ts'

export const wordCommands = {
  ...textCommands,
  ...fieldCommands,
  ...collectionWordCommands,
  ...scoreCommands,
  ...functionCommands,
}

/** Such a command, with the words after its name. */
export interface WordsRequest {
  readonly op: keyof typeof wordCommands
  readonly words: readonly string[]
}
