/** The requests of a run, each with its reply. */

import type { TraceEvent } from '#sim'
import { requestText } from '../../../engine/requests/message-rows.ts'

/** A request. */
export interface Message {
  readonly from: string
  readonly to: string
  readonly sentMs: number
  /** Missing if it never arrived. */
  readonly arrivedMs?: number
  /** When the reply arrived; missing if none did. */
  readonly repliedMs?: number
  readonly text: string
}

/** The requests in the order in which they were sent. */
export const messagesOf = (events: readonly TraceEvent[]): readonly Message[] => {
  const messages = new Map<number, { -readonly [Field in keyof Message]: Message[Field] }>()
  for (const event of events) {
    const { atMs, node } = event
    if (event.kind === 'request-sent') {
      const { message, to, body } = event
      messages.set(message, { from: node, to, sentMs: atMs, text: requestText(body) })
    } else if (event.kind === 'request-arrived') {
      const message = messages.get(event.message)
      if (message !== undefined) message.arrivedMs ??= atMs
    } else if (event.kind === 'reply-arrived') {
      const message = messages.get(event.message)
      if (message !== undefined) message.repliedMs ??= atMs
    }
  }
  return [...messages.values()]
}
