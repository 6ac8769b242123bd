/** Remembers which client a request of Prisma belongs to, because it sends those of all jobs together in the next tick. */

import type { Frame } from '../realm.ts'
import { internalsOf } from '../../../user-code/modules/prisma-runtime.ts'
import type { SendRequest } from '../../../user-code/modules/prisma-runtime.ts'
import { inFrame, replaceMethod } from './library-patch.ts'
import type { FrameHolder, LibraryMethod, LibraryPatches } from './library-patch.ts'
import { forClient } from './postgres-attribution.ts'

interface Client {
  readonly _requestHandler?: { readonly dataloader?: { readonly options?: object } }
}

const frames = new WeakMap<object, Frame | undefined>()
const patched = new WeakSet<object>()

/** The loader calls `batchBy` when it gets a request. A batch belongs to the job of its first request. */
const followRequests = ({ _requestHandler }: Client, place: FrameHolder): void => {
  const options = _requestHandler?.dataloader?.options
  if (options === undefined || patched.has(options)) return
  patched.add(options)
  replaceMethod(options, 'batchBy', (batchBy) => (request) => {
    frames.set(request, place.frame)
    return batchBy(request)
  })
  for (const name of ['singleLoader', 'batchLoader'])
    replaceMethod(
      options,
      name,
      (load) => (requests) =>
        forClient(place, frames.get([requests].flat()[0] as object), () => load(requests)),
    )
}

/** A query is sent only when it is awaited, and the function that has made it may have returned by then. A batch has the line of `$transaction`. */
const atItsLine = (send: SendRequest, place: FrameHolder): SendRequest => {
  const line = place.lineNow?.()?.text
  if (line === undefined) return send
  return (transaction) =>
    transaction?.kind === 'batch'
      ? send(transaction)
      : inFrame(place, place.frame && { ...place.frame, line }, () => send(transaction))
}

const ofRuntime: LibraryPatches[string] = (exports, place, module) => {
  const internals = internalsOf(exports)
  if (internals !== undefined) internals.wrapQuery = (send) => atItsLine(send, place)
  const following = (request: LibraryMethod): LibraryMethod =>
    function (this: unknown, ...given) {
      followRequests(this as Client, place)
      return Reflect.apply(request, this, given)
    }
  // Its exports are getters that cannot be replaced.
  const copy = Object.defineProperty({ ...exports }, '__esModule', { value: true })
  replaceMethod(copy, 'getPrismaClient', (classFor) => (config) => {
    const made = classFor(config) as { readonly prototype: object }
    replaceMethod(made.prototype, '_request', following)
    return made
  })
  module.exports = copy
}

export const PRISMA_ATTRIBUTION: LibraryPatches = Object.fromEntries(
  ['client.js', 'client.mjs', 'library.js', 'library.mjs'].map((file) => [
    `@prisma/client/runtime/${file}`,
    ofRuntime,
  ]),
)
