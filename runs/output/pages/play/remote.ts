/** The simulator that runs in a Node process on this machine, which has the user's own locks. */

import type {
  ErrorAnswer,
  FindLine,
  FindProgress,
  Found,
  LocksAnswer,
  PlayedRun,
} from './protocol.ts'
import type { Simulator } from './simulator.ts'

const GONE = 'locksim does not answer; is `locksim play` still running?'

const request = async (url: URL, body?: unknown, signal?: AbortSignal): Promise<Response> => {
  const response = await fetch(url, {
    ...(body === undefined
      ? {}
      : {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify(body),
        }),
    ...(signal === undefined ? {} : { signal }),
  }).catch(() => {
    throw new Error(signal?.aborted === true ? 'the search was stopped' : GONE)
  })
  if (response.ok) return response
  const failure = (await response.json().catch(() => ({}))) as Partial<ErrorAnswer>
  throw new Error(failure.error ?? `locksim answered with status ${response.status}`)
}

/** Reads one JSON document per line until one has the result. */
export const readFound = async (
  chunks: AsyncIterable<string>,
  onProgress: (progress: FindProgress) => void,
): Promise<Found> => {
  let rest = ''
  for await (const chunk of chunks) {
    const lines = (rest + chunk).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines) {
      const said = JSON.parse(line) as FindLine
      if ('found' in said) return said.found
      if ('error' in said) throw new Error(said.error)
      onProgress(said.progress)
    }
  }
  throw new Error(GONE)
}

async function* textOf(stream: ReadableStream<Uint8Array>): AsyncGenerator<string, void, void> {
  const reader = stream.getReader()
  const decoder = new TextDecoder()
  try {
    for (;;) {
      const { done, value } = await reader.read()
      if (done) return
      yield decoder.decode(value, { stream: true })
    }
  } finally {
    await reader.cancel().catch(() => undefined)
  }
}

/** The simulator behind an address such as `./api/`. */
export const remoteSimulator = (address: string): Simulator => {
  const base = new URL(address.replace(/\/*$/, '/'), document.baseURI)
  const at = (name: string): URL => new URL(name, base)
  return {
    locks: async () => (await (await request(at('locks'))).json()) as LocksAnswer,
    simulate: async (asked) => (await (await request(at('simulate'), asked)).json()) as PlayedRun,
    async find(asked, onProgress, signal) {
      const { body } = await request(at('find'), asked, signal)
      if (body === null) throw new Error(GONE)
      try {
        return await readFound(textOf(body), onProgress)
      } catch (error) {
        throw signal.aborted ? new Error('the search was stopped') : error
      }
    },
  }
}
