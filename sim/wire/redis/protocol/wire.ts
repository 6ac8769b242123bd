/** The protocol of Redis for client libraries. */

import type { Wire } from '../../../services/machine.ts'
import { askedBy } from './commands.ts'
import { Conversation } from './conversation.ts'

export const redisWire: Wire = {
  toDirectory: false,
  open(line) {
    const conversation = new Conversation(line, askedBy)
    return (bytes) => conversation.take(bytes)
  },
}
