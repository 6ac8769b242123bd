/** `stream`: Node's own streams as a library, with the ticks and promises of the realm. */

import library from 'readable-stream/lib/stream.js'

type Chunks = AsyncIterable<Uint8Array | string>

const bytesOf = async (chunks: Chunks): Promise<Buffer> => {
  const all: Uint8Array[] = []
  for await (const chunk of chunks) all.push(Buffer.from(chunk as string))
  return Buffer.concat(all)
}

export const stream = library

export const { promises } = library

export const consumers = {
  buffer: bytesOf,
  arrayBuffer: async (chunks: Chunks) => new Uint8Array(await bytesOf(chunks)).buffer,
  text: async (chunks: Chunks) => String(await bytesOf(chunks)),
  json: async (chunks: Chunks) => JSON.parse(String(await bytesOf(chunks))) as unknown,
}
