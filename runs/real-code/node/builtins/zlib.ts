/** `zlib`: works synchronously, with the results passed as in Node. */

import { host } from './environment.ts'
import { callable } from './callable.ts'
import type { Callback } from './callback.ts'
import { checkFunction, coded } from './node-errors.ts'
import { partialModule } from './partial-modules.ts'
import { ZlibStream } from './zlib-stream.ts'
import type { Engine, ZlibOptions } from './zlib-stream.ts'

type StreamClass = new (options?: ZlibOptions) => ZlibStream

const found = host.builtin('zlib')
const { isAnyArrayBuffer } = host.builtin('util').types

/** Its algorithms, e.g. `gunzip`. */
const names = Object.keys(found).flatMap((key) => (key.endsWith('Sync') ? [key.slice(0, -4)] : []))

const classOf = (name: string): StreamClass => {
  const HostEngine = Reflect.get(found, name) as new (options: object) => Engine
  class Made extends ZlibStream {
    constructor(options?: ZlibOptions) {
      // The limit does not apply to streams, and the host must not listen to a signal of the realm.
      super(new HostEngine({ ...options, signal: undefined, maxOutputLength: undefined }), options)
    }
  }
  return callable(Object.defineProperty(Made, 'name', { value: name }))
}

const chunkOf = (input: unknown): unknown => {
  if (isAnyArrayBuffer(input)) return Buffer.from(input)
  return ArrayBuffer.isView(input)
    ? Buffer.from(input.buffer, input.byteOffset, input.byteLength)
    : input
}

const tooLarge = (max: number): Error =>
  coded(new RangeError(`Cannot create a Buffer larger than ${max} bytes`), 'ERR_BUFFER_TOO_LARGE')

/** The function with a callback, e.g. `zlib.gzip`. */
const functionOf =
  (Made: StreamClass) =>
  (input: unknown, first?: ZlibOptions | Callback, second?: Callback): void => {
    const [options = {}, done] = typeof first === 'function' ? [{}, first] : [first, second]
    const engine = new Made(options)
    checkFunction('callback', done)
    const max = options?.maxOutputLength ?? Infinity
    const chunks: Buffer[] = []
    let length = 0
    engine.on('data', (chunk: Buffer) => {
      chunks.push(chunk)
      length += chunk.length
      if (length > max) engine.destroy(tooLarge(max))
    })
    engine.on('error', done)
    engine.on('end', () => {
      const buffer = Buffer.concat(chunks)
      done(null, options?.info === true ? { buffer, engine } : buffer)
    })
    engine.end(chunkOf(input))
  }

const exportsOf = (name: string): readonly (readonly [string, unknown])[] => {
  const capitalized = name.charAt(0).toUpperCase() + name.slice(1)
  const Made = classOf(capitalized)
  return [
    [capitalized, Made],
    [name, functionOf(Made)],
    [`create${capitalized}`, (options?: ZlibOptions) => new Made(options)],
  ]
}

export const zlib = partialModule('zlib', {
  available: (name) => name.endsWith('Sync') || name.startsWith('crc32'),
  own: {
    // Under their old names as well.
    ...(Reflect.get(found, 'constants') as object),
    ...Object.fromEntries(names.flatMap(exportsOf)),
  },
  refusal: {
    because: 'works outside of virtual time',
    instead: 'zlib.gzipSync() or zlib.createGzip()',
  },
})
