/** `shutdown`: a server ends in an orderly way, and saves what it would lose in a crash. */

import * as v from 'valibot'
import { common, defineFault, drawMoment, lasting, nodeName, pickMs, pickOne } from './fault.ts'
import type { FaultTargets } from './fault.ts'
import { durationWords, whenWords } from './words.ts'

const schema = v.strictObject({
  kind: v.literal('shutdown'),
  /**
   * A Redis server or a SQL database. PostgreSQL sends the error `57P01` to holders and waiters,
   * and keeps all committed data.
   */
  node: nodeName,
  ...common,
  ...lasting,
})

/** The servers whose clean shutdown is modelled. */
export const serversWithShutdown = ({ groups }: Pick<FaultTargets, 'groups'>): readonly string[] =>
  groups.flatMap(({ definition, nodes }) => (definition.shutDown === undefined ? [] : nodes))

/** An upgrade or a maintenance window, with a restart after `forMs`. */
export const shutdown = defineFault<v.InferOutput<typeof schema>>({
  kind: 'shutdown',
  summary:
    'a server shuts down cleanly, and restarts after a while or never (upgrade, maintenance)',
  schema,
  holdsUp: () => ({ what: 'process' }),
  text: ({ node, forMs }) =>
    `${node} shuts down${forMs === undefined ? '' : ` and restarts after ${forMs} ms`}`,
  past: ({ node, at, forMs }) =>
    `${node} shut down ${whenWords(at, node)}${forMs === undefined ? '' : `, and restarted ${durationWords(forMs)} later`}`,
  needs: 'a server that is running',
  endIsStated: true,
  byNameOnly: true,
  mustEnd: () => true,
  begin(world, { node: name }, tookEffect) {
    const node = world.node(name)
    if (!node.running) return undefined
    tookEffect()
    world.serverOn(node)?.shutDown()
    world.crash(node, false)
    return () => world.restart(node)
  },
  draw(stream, targets) {
    const nodes = serversWithShutdown(targets)
    if (nodes.length === 0) return undefined
    return {
      kind: 'shutdown',
      node: pickOne(stream, nodes),
      at: drawMoment(stream, targets),
      forMs: pickMs(stream, 1, targets.leaseMs),
    }
  },
})
