/** The part of the registry of Redis commands that is about streams. */

import { reads, writes } from '../command.ts'
import type { StreamTrim } from './stream-nodes.ts'
import type {
  XaddOptions,
  XaddRequest,
  XrangeOptions,
  XrangeRequest,
  XreadRequest,
  XtrimRequest,
} from './stream-requests.ts'
import { xadd, xdel, xlen, xrange, xread, xtrim } from './streams.ts'

export const streamCommands = {
  /**
   * `XADD key * field value …`: appends an entry to a stream.
   * @returns its ID, or null if `needsStream` is set and there is no such key
   */
  xadd: writes(
    (key: string, fields: readonly string[], options?: XaddOptions): XaddRequest => ({
      op: 'xadd',
      key,
      fields,
      ...options,
    }),
    xadd,
  ),
  /**
   * `XTRIM key MAXLEN maxLength`, or `MINID minId`: removes the oldest entries of a stream.
   * @returns how many were removed
   */
  xtrim: writes(
    (key: string, trim: StreamTrim): XtrimRequest => ({ op: 'xtrim', key, trim }),
    xtrim,
  ),
  /**
   * `XDEL key id …`: removes entries from a stream. The key remains, even without entries.
   * @returns how many of them existed
   */
  xdel: writes('xdel key ids…', xdel),
  /**
   * `XLEN key`: counts the entries of a stream.
   * @returns their number
   */
  xlen: reads('xlen key', xlen),
  /**
   * `XRANGE key min max`: reads the entries between two IDs: `5-1`, `(5-1` without that one, `5` for a whole ms, `-`, `+`.
   * @returns the ID and the fields of each, lowest ID first
   */
  xrange: reads(
    (key: string, min: string, max: string, options?: XrangeOptions): XrangeRequest => ({
      op: 'xrange',
      key,
      min,
      max,
      ...options,
    }),
    xrange,
  ),
  /**
   * `XREAD COUNT count STREAMS key … id …`: reads the entries after an ID from each stream, without waiting.
   * @returns the key and the entries of each stream that has some, or null if none has
   */
  xread: reads(
    (keys: readonly string[], ids: readonly string[], count?: number): XreadRequest =>
      count === undefined ? { op: 'xread', keys, ids } : { op: 'xread', keys, ids, count },
    xread,
  ),
}
