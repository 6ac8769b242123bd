/** The server's end of a connection from a client library to PGlite. */

import type { Pipe, SocketEvent } from '../node/outside.ts'
import { postgresBackend } from '../adapter/backends/postgres/postgres-backend.ts'

const ASKS_FOR_TLS = 80_877_103
/** Query, Sync and Flush: the client waits for an answer after these messages. */
const LAST_OF_BATCH = 'QSH'
const TERMINATE = 'X'

const message = (letter: string, content: string): Buffer => {
  const bytes = Buffer.from(`${letter}\0\0\0\0${content}`, 'latin1')
  bytes.writeInt32BE(bytes.length - 1, 1)
  return bytes
}

/** No password is needed, and the session is ready. */
const GREETING = Buffer.concat([
  message('R', '\0\0\0\0'),
  ...['server_version\x0018.0', 'client_encoding\0UTF8', 'standard_conforming_strings\0on'].map(
    (setting) => message('S', `${setting}\0`),
  ),
  message('Z', 'I'),
])

/**
 * All connections share the one session. A client of another protocol gets no answer.
 *
 * @param send takes the messages of one batch; their answer comes later, as an event of the socket
 */
export const pgliteSocket = (
  emit: (event: SocketEvent) => void,
  send: (messages: Buffer) => void,
): Pipe => {
  let unread = Buffer.alloc(0)
  let hasStarted = false
  const batch: Buffer[] = []
  const take = (bytes: Buffer): void => {
    const letter = String.fromCharCode(bytes[0] ?? 0)
    if (!hasStarted) {
      hasStarted = bytes.readInt32BE(4) !== ASKS_FOR_TLS
      emit({ kind: 'data', bytes: hasStarted ? GREETING : Buffer.from('S') })
    } else if (letter === TERMINATE) emit({ kind: 'end' })
    else if (batch.push(bytes) > 0 && LAST_OF_BATCH.includes(letter))
      send(Buffer.concat(batch.splice(0)))
  }
  emit({ kind: 'connect' })
  return {
    write(bytes) {
      unread = Buffer.concat([unread, bytes])
      while (hasStarted ? unread.length > 4 : postgresBackend.ownsGreeting?.(unread) === true) {
        // The first message has no letter.
        const head = hasStarted ? 1 : 0
        const end = head + Math.max(4, unread.readInt32BE(head))
        if (unread.length < end) return
        const whole = unread.subarray(0, end)
        unread = unread.subarray(end)
        take(whole)
      }
    },
    request: () => undefined,
    end: () => emit({ kind: 'end' }),
    close: () => undefined,
  }
}
