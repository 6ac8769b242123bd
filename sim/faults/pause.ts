/** `pause`: stop-the-world. The process does nothing; its clocks run on, and messages queue in its kernel. */

import * as v from 'valibot'
import {
  anyNode,
  common,
  defineFault,
  drawLength,
  drawMoment,
  milliseconds,
  nodeName,
  pickOne,
} from './fault.ts'
import { durationWords, lastingWords, lengthWords } from './words.ts'

const schema = v.strictObject({
  kind: v.literal('pause'),
  node: nodeName,
  ...common,
  forMs: milliseconds,
})

/** A garbage collection, SIGSTOP, a page fault on a slow disk, or CPU steal by the hypervisor. */
export const pause = defineFault<v.InferOutput<typeof schema>>({
  kind: 'pause',
  summary: 'the process is paused; its clocks run on (GC, SIGSTOP, CPU steal)',
  schema,
  holdsUp: () => ({ what: 'process' }),
  text: ({ node, forMs }) => `${node} is paused for ${forMs} ms`,
  past: (plan, remark) => `${plan.node} was paused${lastingWords(plan, plan.node, remark)}`,
  delay: ({ node, forMs }) => `${node} was paused${lengthWords(forMs, durationWords)}`,
  endIsStated: true,
  begin(world, { node }, tookEffect) {
    tookEffect()
    world.pause(world.node(node), false)
    return () => world.resume(world.node(node), false)
  },
  draw(stream, targets) {
    const node = stream.pick(4) === 0 ? anyNode(stream, targets) : pickOne(stream, targets.clients)
    return {
      kind: 'pause',
      node,
      at: drawMoment(stream, targets, node),
      forMs: drawLength(stream, targets),
    }
  },
})
