/** `disk`: the disk of a server stalls or is slow. Its process goes on as far as it does not have to write. */

import * as v from 'valibot'
import {
  common,
  defineFault,
  drawLength,
  drawMoment,
  milliseconds,
  nodeName,
  pickOne,
} from './fault.ts'
import { durationWords, lastingWords } from './words.ts'

const schema = v.strictObject({
  kind: v.literal('disk'),
  /** A server. Its service says what waits for the disk. */
  node: nodeName,
  ...common,
  forMs: milliseconds,
  /** The disk is slow: each write takes this long. Without it, all writes wait until the fault ends. */
  writeMs: v.optional(milliseconds),
})

/** An fsync that hangs: a failing disk, a busy neighbour on network storage, a snapshot of the volume. */
export const disk = defineFault<v.InferOutput<typeof schema>>({
  kind: 'disk',
  summary:
    'the disk of a server stalls or is slow: what has to be written waits, the rest continues (fsync)',
  schema,
  holdsUp: () => ({ what: 'messages' }),
  text: ({ node, forMs, writeMs }) =>
    writeMs === undefined
      ? `the disk of ${node} stalls for ${forMs} ms`
      : `the disk of ${node} takes ${writeMs} ms for each write, for ${forMs} ms`,
  over: ({ node, writeMs }) =>
    `the disk of ${node} ${writeMs === undefined ? 'no longer stalls' : 'is no longer slow'}`,
  past: (plan) =>
    plan.writeMs === undefined
      ? `the disk of ${plan.node} stalled${lastingWords(plan, plan.node)}`
      : `the disk of ${plan.node} took ${durationWords(plan.writeMs)} for each write${lastingWords(plan, plan.node)}`,
  noun: ({ writeMs }) => (writeMs === undefined ? 'disk stall' : 'slow disk'),
  byNameOnly: true,
  // Some servers write to their disks only if an option says so.
  alsoIn: 'services',
  begin(world, { node, forMs, writeMs }, tookEffect) {
    const end = world.slowDisk(world.node(node), forMs, writeMs)
    if (end !== undefined) tookEffect()
    return end
  },
  draw(stream, targets) {
    const nodes = targets.groups.flatMap(({ definition, nodes }) =>
      definition.disk === undefined ? [] : nodes,
    )
    if (nodes.length === 0) return undefined
    return {
      kind: 'disk',
      node: pickOne(stream, nodes),
      at: drawMoment(stream, targets),
      forMs: drawLength(stream, targets),
    }
  },
})
