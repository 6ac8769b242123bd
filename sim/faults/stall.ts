/** `stall`: PostgreSQL stops in the middle of one statement, while it executes those of other connections. */

import * as v from 'valibot'
import { quantise } from '../kernel/index.ts'
import type { Stalls } from '../services/index.ts'
import {
  common,
  defineFault,
  drawMoment,
  isInProcessOf,
  lasting,
  milliseconds,
  nodeName,
  ordinal,
  pickMs,
  pickOne,
  sqlServersOf,
} from './fault.ts'
import { durationWords, lengthWords, msWords, ordinalWord, sinceWords } from './words.ts'

const POINTS = ['snapshot', 'lock'] as const

const schema = v.strictObject({
  kind: v.literal('stall'),
  /** A PostgreSQL server. */
  node: nodeName,
  /** Only statements of this client's process; those of all clients if left out. */
  from: v.optional(nodeName),
  ...common,
  /**
   * `snapshot`: the statement has its view of the data, but has not locked a row yet. `lock`: it has
   * just locked or inserted a row, or got an advisory lock.
   */
  after: v.picklist(POINTS, '"snapshot" or "lock"'),
  /** Which such point it hits first, counted from `at`; the first if left out. */
  nth: v.optional(ordinal),
  /** How long the statement stalls. */
  byMs: milliseconds,
  /** Statements stall at all such points for this time; only at one if left out. */
  forMs: lasting.forMs,
})

type Plan = v.InferOutput<typeof schema>

const subjectWords = ({ from, forMs }: Plan): string =>
  `${forMs === undefined ? 'a' : 'each'} statement${from === undefined ? '' : ` of ${from}`}`

const pointWords = ({ after, nth = 1, byMs, forMs }: Plan, timeWords = msWords): string => {
  const which =
    after === 'snapshot' && nth === 1
      ? 'its'
      : forMs === undefined
        ? `its ${ordinalWord(nth)}`
        : 'each'
  return `${timeWords(byMs)} after ${which} ${after}`
}

/** Long enough for the whole transaction of another client. */
const DRAWN_MAX_MS = 40

/** The process of a connection loses its processor, or has to read a page from disk. */
export const stall = defineFault<Plan>({
  kind: 'stall',
  summary:
    'a statement stalls inside PostgreSQL, after its snapshot or between two locks, and others overtake it',
  schema,
  holdsUp: ({ byMs, forMs }) => ({
    what: 'messages',
    overAfterMs: byMs + (forMs ?? 0),
    isMomentary: forMs === undefined,
  }),
  text: (plan) => `${subjectWords(plan)} stalls for ${pointWords(plan)}`,
  over: (plan) =>
    plan.forMs === undefined ? 'the stalled statement continues' : 'statements no longer stall',
  past: (plan) =>
    `${subjectWords(plan)} stalled in ${plan.node} for ${pointWords(plan, durationWords)},${lengthWords(plan.forMs, durationWords)} ${sinceWords(plan.at)}`,
  noun: () => 'stalled statement',
  needs: 'a statement that gets to this point in PostgreSQL',
  byNameOnly: true,
  begin(world, { node, from, after, nth = 1, byMs, forMs }, tookEffect, lastsUntil) {
    const server = world.serverOn(world.node(node))
    if (server === undefined) return undefined
    const { kernel } = world
    let count = 0
    const end = (): void => {
      server.stalling = server.stalling.filter((each) => each !== stalls)
    }
    const stalls: Stalls = (point, { client }) => {
      if (point !== after || !isInProcessOf(world, from, client) || ++count < nth) return 0
      if (count === nth) tookEffect()
      if (forMs === undefined) {
        end()
        kernel.at(kernel.nowMs + quantise(byMs), { fire: lastsUntil() }, 0, undefined)
      }
      return quantise(byMs)
    }
    server.stalling = [...server.stalling, stalls]
    return end
  },
  draw(stream, targets) {
    const [node] = sqlServersOf(targets)
    if (node === undefined) return undefined
    return {
      kind: 'stall',
      node,
      at: drawMoment(stream, targets),
      after: pickOne(stream, POINTS),
      byMs: pickMs(stream, 1, DRAWN_MAX_MS),
    }
  },
})
