/** The requests for streams. */

import type { StreamTrim } from './stream-nodes.ts'

/** The options of XADD (commands/xadd.md). */
export interface XaddOptions {
  /** The ID of the entry: `5-1`, `5-*` for the next sequence number, or by default `*` for the date of the server. */
  readonly id?: string
  /** MAXLEN or MINID: then removes old entries. */
  readonly trim?: StreamTrim
  /** NOMKSTREAM: only if the stream exists. */
  readonly needsStream?: true
}

export interface XaddRequest extends XaddOptions {
  readonly op: 'xadd'
  readonly key: string
  /** Field, value, field, value … */
  readonly fields: readonly string[]
}

export interface XtrimRequest {
  readonly op: 'xtrim'
  readonly key: string
  readonly trim: StreamTrim
}

/** The options of XRANGE. */
export interface XrangeOptions {
  /** COUNT: at most this many entries. */
  readonly count?: number
  /** XREVRANGE: the highest ID first. */
  readonly reverses?: true
}

export interface XrangeRequest extends XrangeOptions {
  readonly op: 'xrange'
  readonly key: string
  readonly min: string
  readonly max: string
}

/** What XREAD reads: for each key, the entries after an ID. */
export interface StreamRead {
  readonly keys: readonly string[]
  readonly ids: readonly string[]
  /** COUNT: at most this many entries of each stream; all if it is 0. */
  readonly count?: number
}

export interface XreadRequest extends StreamRead {
  readonly op: 'xread'
}

/** XREAD with BLOCK. `timeoutMs` 0 waits forever. */
export interface BlockingXreadRequest extends StreamRead {
  readonly op: 'xread-block'
  readonly timeoutMs: number
}
