/** `zlib`: works synchronously, with the results passed as in Node. */

import { Transform } from 'node:stream'
import { host } from './environment.ts'
import { withCallback } from './callback.ts'
import { partialModule } from './partial-modules.ts'

type Compress = (...given: readonly unknown[]) => Buffer

const found = host.builtin('zlib')

/** Its algorithms, e.g. `gunzip`. */
const names = Object.keys(found).flatMap((key) => (key.endsWith('Sync') ? [key.slice(0, -4)] : []))

const callOf = (name: string): Compress => Reflect.get(found, `${name}Sync`) as Compress

const streamOf = (compress: Compress) => (options: object) => {
  const chunks: Buffer[] = []
  return new Transform({
    transform(chunk: Buffer, _encoding, done) {
      chunks.push(chunk)
      done()
    },
    flush(done) {
      try {
        done(null, compress(Buffer.concat(chunks), options))
      } catch (error) {
        done(error as Error)
      }
    },
  })
}

const capitalized = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1)

export const zlib = partialModule('zlib', {
  available: (name) => name.endsWith('Sync') || name.startsWith('crc32'),
  own: {
    // Under their old names as well.
    ...(Reflect.get(found, 'constants') as object),
    ...Object.fromEntries(
      names.flatMap((name) => [
        [name, withCallback(callOf(name))],
        [`create${capitalized(name)}`, streamOf(callOf(name))],
      ]),
    ),
  },
  refusal: {
    because: 'works outside of virtual time',
    instead: 'zlib.gzipSync() or zlib.createGzip()',
  },
})
