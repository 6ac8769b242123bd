/** The streams of `zlib`. Each chunk goes synchronously through an engine of the host, and its result follows in the same turn. */

import { finished, Transform } from 'node:stream'
import type { TransformCallback, TransformOptions } from 'node:stream'
import { outside } from './environment.ts'

/** A stream of the host. Its public methods work in other threads, so these internal ones are used, as `minizlib` does. */
export interface Engine {
  _handle: { close(): void } | null
  readonly _defaultFlushFlag: number
  readonly _defaultFullFlushFlag: number
  readonly _finishFlushFlag: number
  /** How much of the last chunk it has used. */
  readonly bytesWritten: number
  _processChunk(chunk: Buffer, flush: number): Buffer
  removeAllListeners(event: string): void
  reset(): void
}

/** Passes a chunk through an engine, and keeps it open for the next one. */
const convert = (engine: Engine, chunk: Buffer, flush: number): Buffer => {
  const handle = engine._handle as NonNullable<Engine['_handle']>
  handle.close = () => undefined
  // Each call adds a listener.
  engine.removeAllListeners('error')
  try {
    // A copy, because the next call uses the same memory.
    return Buffer.from(engine._processChunk(chunk, flush))
  } finally {
    Reflect.deleteProperty(handle, 'close')
    engine._handle = handle
  }
}

/** The kind of flush for which an empty chunk stands. */
const FLUSH = Symbol('flush')

type Chunk = Buffer & { readonly [FLUSH]?: number }

/** Node's default for the size of the chunks of a result. */
const CHUNK_SIZE = 16_384

export interface ZlibOptions extends TransformOptions {
  readonly chunkSize?: number
  readonly info?: boolean
  readonly maxOutputLength?: number
}

export class ZlibStream extends Transform {
  bytesWritten = 0
  private readonly engine: Engine
  private readonly chunkSize: number
  /** Whether the compressed data has ended before the input. */
  private isComplete = false

  constructor(engine: Engine, options?: ZlibOptions) {
    // In these options `flush` is a number.
    super({ highWaterMark: options?.highWaterMark, signal: options?.signal })
    this.engine = engine
    this.chunkSize = options?.chunkSize ?? CHUNK_SIZE
  }

  override _transform(chunk: Chunk, _encoding: string, done: TransformCallback): void {
    const { engine } = this
    const isLast = this.writableEnded && this.writableLength === chunk.length
    const flush = isLast ? engine._finishFlushFlag : (chunk[FLUSH] ?? engine._defaultFlushFlag)
    outside.setImmediate(() => {
      if (this.destroyed || this.isComplete || this.pass(chunk, flush)) done()
    })
  }

  /** Returns false if the chunk is invalid. */
  private pass(chunk: Buffer, flush: number): boolean {
    const { engine, chunkSize } = this
    let result: Buffer
    try {
      result = convert(engine, chunk, flush)
    } catch (error) {
      this.destroy(error as Error)
      return false
    }
    this.bytesWritten += engine.bytesWritten
    for (let at = 0; at < result.length; at += chunkSize) {
      this.push(result.subarray(at, at + chunkSize))
    }
    this.isComplete = engine.bytesWritten < chunk.length
    if (this.isComplete) this.push(null)
    return true
  }

  /** As in Node, `finish` does not wait for the last result. */
  override _final(done: () => void): void {
    done()
  }

  override _flush(done: TransformCallback): void {
    this._transform(Buffer.alloc(0), '', done)
  }

  flush(first?: number | (() => void), second?: () => void): void {
    const done = typeof first === 'function' ? first : second
    const kind = typeof first === 'number' ? first : this.engine._defaultFullFlushFlag
    if (!this.writableEnded) this.write(Object.assign(Buffer.alloc(0), { [FLUSH]: kind }), done)
    else if (done === undefined) return
    else if (this.writableFinished) outside.nextTick(done)
    else this.once('end', done)
  }

  /** Flushes, but keeps the level and the strategy: they change only the size of the result. */
  params(_level: number, _strategy: number, done?: () => void): void {
    this.flush(done)
  }

  reset(): void {
    this.engine.reset()
  }

  close(done?: () => void): void {
    if (done !== undefined) finished(this, done)
    this.destroy()
  }
}
