/** `crash`: the process dies and loses its memory. The service's persistence decides which writes survive on disk. */

import * as v from 'valibot'
import {
  anyNode,
  common,
  defineFault,
  drawMoment,
  lasting,
  nodeName,
  pickMs,
  resendMsAfter,
} from './fault.ts'
import { durationWords, whenWords } from './words.ts'

const schema = v.strictObject({
  kind: v.literal('crash'),
  node: nodeName,
  ...common,
  ...lasting,
  /** Power loss: no FIN or RST is sent, and peers notice only by their own timeouts. */
  silent: v.optional(v.boolean('true or false')),
  /** The disk is lost as well: a server restarts empty, as a container without a volume does. */
  losesDisk: v.optional(v.boolean('true or false')),
})

/** A crash with a restart after `forMs`, or without a restart. */
export const crash = defineFault<v.InferOutput<typeof schema>>({
  kind: 'crash',
  summary: 'the process crashes and loses its memory; it restarts after a while, or never',
  schema,
  holdsUp: (plan) => ({
    what: 'process',
    lingersMs: plan.silent === true ? resendMsAfter(plan) : 0,
    endsClient: plan.node.startsWith('client-'),
  }),
  text: ({ node, forMs, silent, losesDisk }) =>
    `${node} ${silent === true ? 'loses power' : 'crashes'}${losesDisk === true ? ', loses its disk' : ''}${forMs === undefined ? '' : ` and restarts after ${forMs} ms`}`,
  past({ node, at, forMs, silent, losesDisk }) {
    const crashed = silent === true ? 'lost power' : 'crashed'
    const disk = losesDisk === true ? ' and lost its disk' : ''
    const later = forMs === 0 ? 'at once' : `${durationWords(forMs ?? 0)} later`
    return `${node} ${crashed}${disk} ${whenWords(at, node)}${forMs === undefined ? '' : `, and restarted ${later}`}`
  },
  endIsStated: true,
  calmer: ({ node, at, forMs }) =>
    forMs === undefined ? undefined : { kind: 'pause', node, at, forMs },
  // Other clients can work without a client that never restarts, but not without a server.
  mustEnd: ({ node }) => !node.startsWith('client-'),
  // A service's persistence options matter only in a crash.
  alsoIn: 'services',
  begin(world, { node: name, silent, losesDisk }, tookEffect) {
    const node = world.node(name)
    // A node that is down already restarts as the earlier crash says, or never.
    if (!node.up) return undefined
    tookEffect()
    world.crash(node, silent === true, losesDisk === true)
    return () => world.restart(node)
  },
  draw(stream, targets) {
    const plan = {
      kind: 'crash',
      node: anyNode(stream, targets),
      at: drawMoment(stream, targets),
    } as const
    const silent = stream.pick(4) === 0 ? { silent: true } : {}
    // If a server never restarts, most runs show only that no client can get the lock.
    const forGood = targets.clients.includes(plan.node) && stream.pick(2) === 0
    return forGood
      ? { ...plan, ...silent }
      : { ...plan, ...silent, forMs: pickMs(stream, 1, targets.leaseMs) }
  },
})
