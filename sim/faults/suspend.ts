/** `suspend`: the whole machine is suspended. Like a pause, but the monotonic clock stops too. */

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
import { durationWords, lastingWords, lengthWords } from './words.ts'

const schema = v.strictObject({
  kind: v.literal('suspend'),
  node: nodeName,
  ...common,
  forMs: milliseconds,
})

/**
 * A closed laptop lid, a VM snapshot or a live migration. CLOCK_MONOTONIC does not count the time while suspended
 * (clock_gettime(2)), so a client that measures its lease with it does not notice that the lease has expired.
 */
export const suspend = defineFault<v.InferOutput<typeof schema>>({
  kind: 'suspend',
  summary:
    'the machine is suspended: like a pause, but its monotonic clock stops too (VM suspend, laptop lid)',
  schema,
  holdsUp: () => ({ what: 'process' }),
  text: ({ node, forMs }) => `the machine of ${node} is suspended for ${forMs} ms`,
  past: (plan, remark) =>
    `the machine of ${plan.node} was suspended${lastingWords(plan, plan.node, remark)}`,
  noun: () => 'suspension',
  delay: ({ node, forMs }) =>
    `the machine of ${node} was suspended${lengthWords(forMs, durationWords)}`,
  endIsStated: true,
  calmer: (plan) => ({ ...plan, kind: 'pause' }),
  begin(world, { node }, tookEffect) {
    tookEffect()
    world.pause(world.node(node), true)
    return () => world.resume(world.node(node), true)
  },
  draw(stream, targets) {
    const node = pickOne(stream, targets.clients)
    return {
      kind: 'suspend',
      node,
      at: drawMoment(stream, targets, node),
      forMs: drawLength(stream, targets),
    }
  },
})
