/** `evict`: other data fill the memory of a server, and it removes keys to make room. */

import * as v from 'valibot'
import { common, defineFault, drawMoment, nodeName, pickOne } from './fault.ts'
import type { FaultTargets } from './fault.ts'
import { whenWords } from './words.ts'

const schema = v.strictObject({
  kind: v.literal('evict'),
  /**
   * A Redis server. It evicts all keys that its option `eviction` allows, which you set in
   * `services` or with `--service`. Under the default, `noeviction`, the fault has no effect: a
   * full server then answers `OOM`, which is the fault `refuse`.
   */
  node: nodeName,
  ...common,
})

/** The servers that can be configured to evict keys. */
export const evictingServers = ({ groups }: Pick<FaultTargets, 'groups'>): readonly string[] =>
  groups.flatMap(({ definition, nodes }) => (definition.fillMemory === undefined ? [] : nodes))

/** The lock shares its server with a cache. */
export const evict = defineFault<v.InferOutput<typeof schema>>({
  kind: 'evict',
  summary:
    'a cache fills the memory of a server, which evicts the keys that its policy allows (maxmemory-policy)',
  schema,
  holdsUp: () => ({ what: 'nothing', overAfterMs: 0 }),
  text: ({ node }) => `${node} is full and evicts keys`,
  past: ({ node, at }) => `${node} evicted keys ${whenWords(at, node)}`,
  noun: () => 'eviction',
  needs: 'a key that the policy evicts (--service eviction=<policy>)',
  /** They also have it if you state an eviction policy for your servers. */
  byNameOnly: true,
  begin(world, { node }, tookEffect) {
    world.serverOn(world.node(node))?.fillMemory(tookEffect)
    return undefined
  },
  draw(stream, targets) {
    const nodes = evictingServers(targets)
    if (nodes.length === 0) return undefined
    return { kind: 'evict', node: pickOne(stream, nodes), at: drawMoment(stream, targets) }
  },
})
