/** `refuse`: a healthy server answers with an error, and does not execute the request. */

import * as v from 'valibot'
import type { Refuses } from '../services/index.ts'
import { store } from '../services/store.ts'
import {
  common,
  defineFault,
  drawLength,
  drawMoment,
  isInProcessOf,
  lasting,
  nodeName,
  pickOne,
} from './fault.ts'
import { lastingWords, lengthWords, sinceWords } from './words.ts'

const schema = v.strictObject({
  kind: v.literal('refuse'),
  /** A server. */
  node: nodeName,
  /** One of the errors of its service, e.g. `OOM`. It hits only requests that the real server can refuse in this way. */
  error: v.string('an error in quotes, such as "OOM", "57014" or "500"'),
  ...common,
  /** All such requests are refused for this time; only the next one if left out. */
  forMs: lasting.forMs,
  /** Only requests of this client's process; those of all clients if left out. */
  from: v.optional(nodeName),
})

type Plan = v.InferOutput<typeof schema>

const objectWords = ({ error, forMs, from }: Plan): string =>
  `${forMs === undefined ? 'a request' : 'requests'}${from === undefined ? '' : ` of ${from}`} with ${error}`

/** The memory or the disk is full, a statement is cancelled, a host has an internal error. */
export const refuse = defineFault<Plan>({
  kind: 'refuse',
  summary: 'a healthy server answers with an error, such as OOM in Redis or 57014 in PostgreSQL',
  schema,
  holdsUp: ({ forMs }) => ({
    what: 'messages',
    overAfterMs: forMs ?? 0,
    isMomentary: forMs === undefined,
  }),
  text: (plan) => `${plan.node} refuses ${objectWords(plan)}${lengthWords(plan.forMs)}`,
  over: (plan) => `${plan.node} no longer refuses ${objectWords(plan)}`,
  past: (plan) =>
    `${plan.node} refused ${objectWords(plan)}${plan.forMs === undefined ? ` ${sinceWords(plan.at)}` : lastingWords(plan, plan.node)}`,
  noun: ({ error }) => `error ${error}`,
  needs: 'a request that can get this error',
  byNameOnly: true,
  begin(world, { node, error, forMs, from }, tookEffect) {
    const server = world.serverOn(world.node(node))
    if (server === undefined) return undefined
    let hasRefused = false
    const end = (): void => {
      server.refusing = server.refusing.filter((each) => each !== refuses)
    }
    const refuses: Refuses = (possible, { client }, isState = false) => {
      if (possible !== error || !isInProcessOf(world, from, client)) return false
      if (forMs === undefined) {
        if (isState) return false
        end()
      }
      if (!hasRefused) tookEffect()
      hasRefused = true
      return true
    }
    server.refusing = [...server.refusing, refuses]
    return end
  },
  draw(stream, targets) {
    const groups: typeof targets.groups = [
      ...targets.groups,
      { definition: store, nodes: targets.stores },
    ]
    const possible = groups.flatMap(({ definition, nodes }) =>
      (definition.refusals?.(definition.options) ?? []).flatMap((error) =>
        nodes.map((node) => ({ node, error })),
      ),
    )
    if (possible.length === 0) return undefined
    return {
      kind: 'refuse',
      ...pickOne(stream, possible),
      at: drawMoment(stream, targets),
      ...(stream.pick(2) === 0 ? {} : { forMs: drawLength(stream, targets) }),
    }
  },
})
