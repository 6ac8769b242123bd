/** Web APIs of Node that few programs use: streams and blobs. */

import * as streams from 'web-streams-polyfill'

// Node's streams use this symbol to check whether a web stream was read.
Object.defineProperty(streams.ReadableStream.prototype, Symbol.for('nodejs.stream.disturbed'), {
  get(this: { readonly _disturbed: boolean }) {
    return this._disturbed
  },
})

const CLOSED = Symbol.for('nodejs.webstream.isClosedPromise')

// `finished` of Node's streams waits for this promise, and `fetch` calls that for each response.
Object.defineProperty(streams.ReadableStream.prototype, CLOSED, {
  get(this: { _state: string; readonly _storedError: unknown }) {
    let state = this._state
    const promise = new Promise<void>((resolve, reject) => {
      const set = (next: string): void => {
        state = next
        if (next === 'closed') resolve()
        // The library stores the error after the state.
        if (next === 'errored') queueMicrotask(() => reject(this._storedError))
      }
      Object.defineProperty(this, '_state', { get: () => state, set })
      set(state)
    })
    Object.defineProperty(this, CLOSED, { value: { promise } })
    return { promise }
  },
})

type Part = string | Blob | ArrayBuffer | ArrayBufferView

const bytesOf = (part: Part): Uint8Array => {
  if (part instanceof Blob) return part.content
  if (typeof part === 'string') return Buffer.from(part)
  return ArrayBuffer.isView(part)
    ? new Uint8Array(part.buffer, part.byteOffset, part.byteLength)
    : new Uint8Array(part)
}

export class Blob {
  readonly type: string
  /** For other blobs. */
  readonly content: Uint8Array

  constructor(parts: readonly Part[] = [], options: { readonly type?: string } = {}) {
    this.type = options.type ?? ''
    this.content = Buffer.concat(parts.map(bytesOf))
    Object.defineProperty(this, 'content', { enumerable: false })
  }

  get size(): number {
    return this.content.length
  }

  async bytes(): Promise<Uint8Array> {
    return new Uint8Array(this.content)
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return new Uint8Array(this.content).buffer
  }

  async text(): Promise<string> {
    return new TextDecoder().decode(this.content)
  }

  slice(start?: number, end?: number, type?: string): Blob {
    return new Blob([this.content.slice(start, end)], type === undefined ? {} : { type })
  }

  stream(): streams.ReadableStream<Uint8Array> {
    const { content } = this
    return new streams.ReadableStream({
      start(controller) {
        if (content.length > 0) controller.enqueue(content)
        controller.close()
      },
    })
  }
}

export class File extends Blob {
  readonly name: string
  readonly lastModified: number

  constructor(
    parts: readonly Part[],
    name: string,
    options: { readonly type?: string; readonly lastModified?: number } = {},
  ) {
    super(parts, options)
    this.name = name
    this.lastModified = options.lastModified ?? Date.now()
  }
}

/** `stream/web`, and the globals of the same names. */
export const webStreams = { ...streams }
