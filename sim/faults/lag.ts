/** `lag`: a SQL replica answers from old data for a while, and then catches up at once. */

import * as v from 'valibot'
import {
  common,
  defineFault,
  drawLength,
  drawMoment,
  milliseconds,
  nodeName,
  pickOne,
  sqlServersOf,
} from './fault.ts'
import { lastingWords } from './words.ts'

const schema = v.strictObject({
  kind: v.literal('lag'),
  /** A replica of a SQL server. */
  node: nodeName,
  ...common,
  forMs: milliseconds,
  /** Whether the commits reach it meanwhile, so that `pg_last_wal_receive_lsn()` is ahead of its data. */
  receives: v.exactOptional(v.boolean()),
})

/** The replica is busy with a large transaction, or waits for a long query. */
export const lag = defineFault<v.InferOutput<typeof schema>>({
  kind: 'lag',
  summary: 'a SQL replica applies no commits for a while, so its readers get old data',
  schema,
  holdsUp: () => ({ what: 'messages' }),
  text: ({ node, forMs }) => `the replica ${node} lags for ${forMs} ms`,
  over: ({ node }) => `the replica ${node} catches up`,
  past: (plan) => `the replica ${plan.node} lagged${lastingWords(plan, plan.node)}`,
  noun: () => 'replica lag',
  byNameOnly: true,
  begin(world, { node, receives }, tookEffect) {
    const end = world.serverOn(world.node(node))?.holdPeerMessages(receives)
    if (end !== undefined) tookEffect()
    return end
  },
  draw(stream, targets) {
    const replicas = sqlServersOf(targets).slice(1)
    if (replicas.length === 0) return undefined
    const node = pickOne(stream, replicas)
    return {
      kind: 'lag',
      node,
      at: drawMoment(stream, targets),
      forMs: drawLength(stream, targets),
    }
  },
})
