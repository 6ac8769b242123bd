/** Remembers which client each command in a pipeline of `@upstash/redis` belongs to, because it batches those of all jobs. */

import type { Frame } from '../realm.ts'
import { inFrame, replaceMethod } from './library-patch.ts'
import type { FrameHolder, LibraryExports, LibraryMethod, LibraryPatches } from './library-patch.ts'

/** The frame in which a pipeline is sent, and sent again after an error. */
export interface PipelineFrame extends Frame {
  readonly ofCommands?: readonly (Frame | undefined)[]
}

type ClientClass = new (requester: object) => { pipeline(): object }

const framesOf = new WeakMap<object, (Frame | undefined)[]>()

/** Several entry files share one class. */
const patched = new WeakSet<object>()

/** Makes a pipeline pass the frames of its commands on to its request. Returns their list. */
const follow = (pipeline: object, place: FrameHolder): (Frame | undefined)[] => {
  const ofCommands: (Frame | undefined)[] = []
  framesOf.set(pipeline, ofCommands)
  replaceMethod(pipeline, 'exec', (exec) => (...given) => {
    const frame: PipelineFrame | undefined = place.frame && { ...place.frame, ofCommands }
    return inFrame(place, frame, () => Reflect.apply(exec, pipeline, given))
  })
  return ofCommands
}

const ofClient = ({ Redis }: LibraryExports, place: FrameHolder): void => {
  if (Redis === undefined) return
  // The class of pipelines is not exported. The base class of the clients needs no address.
  const Base = Object.getPrototypeOf(Redis) as ClientClass
  const prototype = Object.getPrototypeOf(new Base({}).pipeline()) as object
  if (patched.has(prototype)) return
  patched.add(prototype)
  const remembering = (chain: LibraryMethod): LibraryMethod =>
    function (this: unknown, ...given) {
      const frames = framesOf.get(this as object) ?? follow(this as object, place)
      frames.push(place.frame)
      return Reflect.apply(chain, this, given)
    }
  replaceMethod(prototype, 'chain', remembering)
}

export const UPSTASH_ATTRIBUTION: LibraryPatches = {
  '@upstash/redis/nodejs.js': ofClient,
  '@upstash/redis/nodejs.mjs': ofClient,
  '@upstash/redis/cloudflare.js': ofClient,
  '@upstash/redis/cloudflare.mjs': ofClient,
}
