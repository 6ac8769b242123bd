/** The bytes that clients send and receive. Texts have one character for each byte. */

import type { INJECTED_ERRORS } from '../../../../sim/services/redis/injected-errors.ts'
import type { RedisOptions } from '../../../../sim/services/redis/state.ts'

export type RedisError = keyof typeof INJECTED_ERRORS

export type Step =
  /** Commands in RESP, all in one packet. */
  | { readonly client: number; readonly commands: readonly (readonly string[])[] }
  /** Anything else, such as a line typed into telnet. */
  | { readonly client: number; readonly text: string }
  | { readonly passMs: number }
  /** The server begins to refuse requests with this error, or recovers. */
  | { readonly refuses: RedisError | null }
  /** Its memory is full for a moment, under this policy. */
  | { readonly evicts: RedisOptions['eviction'] }

/** The data that a client has received in a step. If `isClosed`, the server then closed the connection. */
export interface Heard {
  readonly client: number
  readonly text: string
  readonly isClosed?: true
}

export interface Recording {
  readonly startMs: number
  readonly steps: readonly (Step & { readonly heard: readonly Heard[] })[]
}

const encode = (words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((each) => `$${each.length}\r\n${each}\r\n`).join('')}`

/** The bytes that a client sends. */
export const textOf = (step: Extract<Step, { readonly client: number }>): string =>
  'text' in step ? step.text : step.commands.map(encode).join('')

/** Omits from the answer to HELLO what identifies the process: the number of the connection, its version and its modules. */
export const withoutIdentity = (text: string): string =>
  text
    .replace(/(\$2\r\nid\r\n:)\d+/g, '$1N')
    .replace(/(\$7\r\nversion\r\n)\$\d+\r\n[\d.]+/g, '$1N')
    .replace(/(\$7\r\nmodules\r\n)\*1\r\n[^]*?args\r\n/g, '$1')
