/** `clock`: a wall clock is set forward or back or slewed, or both clocks of a node drift. */

import * as v from 'valibot'
import {
  anyNode,
  common,
  defineFault,
  drawLength,
  drawMoment,
  lasting,
  nodeName,
  pickMs,
} from './fault.ts'
import { durationWords, lastingWords, whenWords } from './words.ts'

const signedMs = v.pipe(v.number('a number of ms'), v.finite('a finite number of ms'))
const ppm = v.pipe(
  v.number('parts per million'),
  v.minValue(-900_000, 'at least -900000 ppm: a clock does not run backwards'),
  v.maxValue(9_000_000, 'at most 9000000 ppm'),
)

const schema = v.pipe(
  v.strictObject({
    kind: v.literal('clock'),
    node: nodeName,
    ...common,
    ...lasting,
    /** The wall clock is set by this much: NTP step, an operator, a leap second. With `forMs` it is set back after that. */
    jumpMs: v.optional(signedMs),
    /** Both clocks run at this rate from now on, or for `forMs`: a bad oscillator. */
    driftPpm: v.optional(ppm),
    /** Only the wall clock runs at this rate, for `forMs`: it is slewed, as ntpd does with small errors. */
    slewPpm: v.optional(ppm),
  }),
  v.check(
    ({ jumpMs, driftPpm, slewPpm }) =>
      [jumpMs, driftPpm, slewPpm].filter((value) => value !== undefined).length === 1,
    'exactly one of "jumpMs", "driftPpm" and "slewPpm"',
  ),
)

type Plan = v.InferOutput<typeof schema>

const changeWords = (
  { node, jumpMs, driftPpm, slewPpm }: Plan,
  adverb: '' | 'no longer ',
): string =>
  jumpMs !== undefined
    ? `the wall clock of ${node} is ${adverb}set ${jumpMs < 0 ? 'back' : 'forward'} by ${Math.abs(jumpMs)} ms`
    : driftPpm !== undefined
      ? `the clocks of ${node} ${adverb}drift by ${driftPpm} ppm`
      : `the wall clock of ${node} is ${adverb}slewed at ${slewPpm} ppm`

/** An NTP step, a slew, or a bad oscillator. */
export const clock = defineFault<Plan>({
  kind: 'clock',
  summary: 'a wall clock jumps forward or back or is slewed, or both clocks of a node drift',
  schema,
  holdsUp: () => ({ what: 'clock', lingersMs: Infinity }),
  text: (plan) => changeWords(plan, ''),
  over: (plan) => changeWords(plan, 'no longer '),
  past(plan) {
    const { node, at, forMs, jumpMs, driftPpm, slewPpm } = plan
    if (jumpMs !== undefined) {
      return `the wall clock of ${node} was set ${jumpMs < 0 ? 'back' : 'forward'} by ${durationWords(Math.abs(jumpMs))}${forMs === undefined ? ` ${whenWords(at, node)}`.replace(/^ \d/, ',$&') : lastingWords(plan, node)}`
    }
    const how =
      driftPpm === undefined
        ? `the wall clock of ${node} was slewed at ${slewPpm} ppm`
        : `the clocks of ${node} ran ${driftPpm < 0 ? 'slow' : 'fast'} by ${Math.abs(driftPpm)} ppm`
    return how + lastingWords(plan, node)
  },
  noun: ({ jumpMs, slewPpm }) =>
    jumpMs !== undefined ? 'clock jump' : slewPpm !== undefined ? 'clock slew' : 'clock drift',
  alsoIn: 'clocks',
  begin(world, { node: name, jumpMs, driftPpm, slewPpm }, tookEffect) {
    const node = world.node(name)
    tookEffect()
    if (jumpMs !== undefined) {
      world.jumpClock(node, jumpMs)
      return () => world.jumpClock(node, -jumpMs)
    }
    const wallOnly = slewPpm !== undefined
    const before = node.driftPpm
    world.driftClock(node, wallOnly ? slewPpm : (driftPpm ?? 0), wallOnly)
    return () => world.driftClock(node, before, wallOnly)
  },
  draw(stream, targets) {
    const plan = {
      kind: 'clock',
      node: anyNode(stream, targets),
      at: drawMoment(stream, targets),
    } as const
    if (stream.pick(3) === 0) {
      const driftPpm = (stream.pick(2) === 0 ? 1 : -1) * pickMs(stream, 100, 100_000)
      return { ...plan, driftPpm, forMs: drawLength(stream, targets) }
    }
    const jumpMs = (stream.pick(3) === 0 ? -1 : 1) * pickMs(stream, 1, targets.leaseMs * 2)
    return { ...plan, jumpMs }
  },
})
