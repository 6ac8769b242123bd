/** `partition`: groups of nodes cannot reach one another, in one direction or both, until the partition heals. */

import * as v from 'valibot'
import {
  common,
  defineFault,
  drawLength,
  drawMoment,
  lasting,
  nodeName,
  pickOne,
  resendMsAfter,
} from './fault.ts'
import { lastingWords, lengthWords, listOf } from './words.ts'

const group = v.pipe(
  v.array(nodeName, 'a list of node names'),
  v.minLength(1, 'a list of at least one node name'),
)

const schema = v.strictObject({
  kind: v.literal('partition'),
  /** No node of one group reaches a node of another. Nodes that are in no group reach all nodes. */
  groups: v.pipe(
    v.array(group, 'a list of groups'),
    v.minLength(2, 'a list of two groups or more'),
  ),
  ...common,
  ...lasting,
  /** Only messages from the first group to the others are cut. */
  oneWay: v.optional(v.boolean('true or false')),
  /** The network keeps messages and delivers them when the partition heals, as the switches did at GitHub in 2012. */
  hold: v.optional(v.boolean('true or false')),
})

type Plan = v.InferOutput<typeof schema>

/** Every pair of nodes between which messages are cut. */
const eachPair = ({ groups, oneWay }: Plan, visit: (from: string, to: string) => void): void => {
  groups.forEach((senders, one) => {
    groups.forEach((receivers, other) => {
      if (one === other || (oneWay === true && one !== 0)) return
      for (const from of senders) for (const to of receivers) visit(from, to)
    })
  })
}

/** The words that differ between a partition that lasts, one in the past, and one that has just healed. */
const PHASES = {
  present: { one: 'is', several: 'are', reach: 'cannot reach', again: '' },
  past: { one: 'was', several: 'were', reach: 'could not reach', again: '' },
  over: { one: 'is no longer', several: 'are no longer', reach: 'can reach', again: ' again' },
} as const

/** `client-1 was partitioned from redis-1 and redis-2`. */
const cutWords = ({ groups, oneWay }: Plan, phase: keyof typeof PHASES): string => {
  const [first = [], ...others] = groups
  const { one, several, reach, again } = PHASES[phase]
  if (oneWay === true) return `${listOf(first)} ${reach} ${listOf(others.flat())}${again}`
  if (groups.length > 2)
    return `${groups.map(listOf).join(' | ')} ${several} partitioned from one another`
  return `${listOf(first)} ${first.length === 1 ? one : several} partitioned from ${listOf(others.flat())}`
}

const past = (plan: Plan): string => {
  const held =
    plan.hold === true ? ', and the messages were delivered when the partition healed' : ''
  return `${cutWords(plan, 'past')}${lastingWords(plan)}${held}`
}

export const partition = defineFault<Plan>({
  kind: 'partition',
  summary:
    'groups of nodes cannot reach one another, in one direction or both, until the partition heals',
  schema,
  holdsUp: (plan) => ({ what: 'messages', lingersMs: resendMsAfter(plan) }),
  text: (plan) =>
    `${cutWords(plan, 'present')}${plan.hold === true ? ', messages are held back' : ''}${lengthWords(plan.forMs)}`,
  over: (plan) => cutWords(plan, 'over'),
  past,
  effect: 'cut',
  mustEnd: () => true,
  begin(world, plan, tookEffect) {
    tookEffect()
    const hold = plan.hold === true
    eachPair(plan, (from, to) => world.cut(world.node(from), world.node(to), hold))
    return () => eachPair(plan, (from, to) => world.heal(world.node(from), world.node(to), hold))
  },
  draw(stream, targets) {
    const servers = targets.groups.flatMap(({ nodes }) => nodes)
    if (servers.length === 0) return undefined
    const client = pickOne(stream, targets.clients)
    const cutOff = servers.filter(() => stream.pick(2) === 0)
    const other = cutOff.length === 0 ? servers : cutOff
    const groups = stream.pick(3) === 0 ? [other, [client]] : [[client], other]
    return {
      kind: 'partition',
      groups,
      at: drawMoment(stream, targets),
      forMs: drawLength(stream, targets),
      ...(stream.pick(3) === 0 ? { oneWay: true } : {}),
      ...(stream.pick(4) === 0 ? { hold: true } : {}),
    }
  },
})
