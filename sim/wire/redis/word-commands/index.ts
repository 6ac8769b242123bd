/** The registry of the commands and options for which models have no method. */

import { collectionWordCommands } from './collections.ts'
import { functionCommands } from './functions.ts'
import { fieldCommands } from './hash-fields.ts'
import { scoreCommands } from './scores.ts'
import { textCommands } from './texts.ts'
import { ok } from '../../../kernel/reply.ts'
import type { Reply } from '../../../kernel/reply.ts'
import type { Origin } from '../../../kernel/trace.ts'
import type { Outbox } from '../../../services/service.ts'
import { notify } from '../../../services/redis/notifications.ts'
import { StatusReply } from '../../../services/redis/refusals.ts'
import type { WordsRequest } from '../../../services/redis/requests.ts'
import { replyOf } from '../../../services/redis/script.ts'
import type { RedisState } from '../../../services/redis/state.ts'
import type { Execution, WordCommand } from './word-command.ts'

export const wordCommands = {
  ...textCommands,
  ...fieldCommands,
  ...collectionWordCommands,
  ...scoreCommands,
  ...functionCommands,
} satisfies Record<WordsRequest['op'], WordCommand>

export const executeWords = (
  state: RedisState,
  { op, words }: WordsRequest,
  origin: Origin,
  out: Outbox,
): Reply<unknown> =>
  replyOf(() => {
    const announce: Execution['announce'] = (...events) => notify(state, events, out)
    const value = wordCommands[op].run({ name: op, state, origin, announce }, words)
    announce()
    return value instanceof StatusReply ? value : ok(value)
  })
