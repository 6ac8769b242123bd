/** The contract of a fault: its fields in a plan, and its effect on the simulated world. */

import * as v from 'valibot'
import type { FactKind, Stream } from '../kernel/index.ts'
import type { AnyService } from '../services/index.ts'
import type { Moment, World } from '../world/index.ts'
import { fieldsOf, milliseconds, nodeName, nodesIn } from './fields.ts'
import type { Field } from './fields.ts'

export { milliseconds, nodeName } from './fields.ts'

/** A whole number from 1. */
export const ordinal = v.pipe(
  v.number('an integer'),
  v.integer('an integer'),
  v.minValue(1, 'an integer, 1 or more'),
)

const moment = v.union(
  [
    milliseconds,
    v.strictObject({ node: nodeName, step: ordinal, afterMs: v.optional(milliseconds) }),
    v.strictObject({
      node: nodeName,
      event: v.string('the kind of a fact, e.g. "granted"'),
      nth: v.optional(ordinal),
      afterMs: v.optional(milliseconds),
    }),
  ],
  'a time in ms (0 or more), { "node", "step" } or { "node", "event", "nth" }, the latter two with an optional "afterMs"',
)

/** The field that every fault has: when it begins. */
export const common = { at: moment as unknown as v.GenericSchema<Moment> }

/** How long the fault lasts; for ever if left out. */
export const lasting = { forMs: v.optional(milliseconds) }

/** A kind of fact at a node, as the moment of a drawn fault. */
export interface Aim {
  readonly node: string
  readonly event: FactKind
}

/** The nodes that a drawn fault may affect, and the range of useful times. */
export interface FaultTargets {
  readonly clients: readonly string[]
  /** Servers of the lock, by service. */
  readonly groups: readonly {
    readonly definition: AnyService
    readonly nodes: readonly string[]
  }[]
  /** The node of the store, if there is one. */
  readonly stores: readonly string[]
  /** The facts of a client at which drawn faults begin; `CLIENT_AIMS` if left out. */
  readonly clientAims?: readonly FactKind[]
  /** The lease of the lock in ms; a finite stand-in if it never expires. */
  readonly leaseMs: number
  /** Faults should begin within this time, in ms. */
  readonly spanMs: number
  /** Whether a fault that has a duration must last longer than the lease. */
  readonly outlastsLease?: boolean
}

/** A fault in a plan. Fields that several kinds have mean the same in each of them. */
export interface FaultPlan {
  readonly kind: string
  readonly at: Moment
  readonly forMs?: number | undefined
  /** The node that it affects, if it affects only one. */
  readonly node?: string | undefined
  /** The first occurrence that it affects, counted from 1, if it waits for one. */
  readonly nth?: number | undefined
}

/** What a fault does to its nodes: harm the first of them, partition them, or replace a failed one. */
export type FaultEffect = 'harm' | 'cut' | 'repair'

/** How a fault holds up the nodes that it names. */
export interface HoldUp {
  /** Whether it stops a process, blocks messages, changes a clock, or replaces the leader. */
  readonly what: 'process' | 'messages' | 'clock' | 'leader' | 'nothing'
  /** When it is over, in ms after it took effect, if the run does not state its end. */
  readonly overAfterMs?: number
  /** How long messages may still be held up after its end. */
  readonly lingersMs?: number
  /** Whether it hits only one message. */
  readonly isMomentary?: boolean
  /** Whether it ends the process of a client or a job, so that nothing is sent again. */
  readonly endsClient?: boolean
}

/** TCP doubles its timeout: it may resend as long after a cut as the cut lasted, plus 200 ms. */
export const resendMsAfter = ({ forMs = 0 }: FaultPlan): number => forMs + 200

/** The definition of one kind of fault. */
export interface FaultDefinition<Plan extends FaultPlan> {
  readonly kind: Plan['kind']
  readonly summary: string
  /**
   * A strict object, with `nodeName` for each node. Shrinking follows it: optional fields are left out, lists get shorter, and
   * numbers smaller, as far as the schema allows.
   */
  readonly schema: v.GenericSchema<unknown, Plan>
  /** In a few words, for the story: `client-1 is paused for 15000 ms`. */
  text(plan: Plan): string
  /** What the story says when it ends: `client-1 can reach redis again`. If left out: `ends: ` and its text. */
  over?(plan: Plan): string
  /**
   * Its text in the past tense, with its moment: `client-1 was paused for 15 s right after it sent its write`. Only a fault with
   * `delay` gets a `remark`, which follows its duration.
   */
  past(plan: Plan, remark?: string): string
  /** What to call it after "the", if that is not its kind: `delayed message`. */
  noun?(plan: Plan): string
  /** For a fault that only delays its node: the beginning of `past`, up to the duration. */
  delay?(plan: Plan): string
  /** Whom it holds up, and for how long. This decides what it excuses. */
  holdsUp(plan: Plan): HoldUp
  /** What it needs to take effect, if its moment is not enough. A run in which it had no effect says so. */
  readonly needs?: string
  /** `harm` if left out. */
  readonly effect?: FaultEffect
  /** Whether its node states the end as a fact (`resumed`, `restarted`), so that the story does not repeat it. */
  readonly endIsStated?: boolean
  /**
   * Begins the fault and returns a function that ends it, which is called after `forMs` if the plan has that field. Call `tookEffect`
   * when the fault affects something: at once, or, if the fault waits for a message, when the message comes. A fault whose end depends on
   * the run calls `lastsUntil`, and is active until it calls the function that this returns.
   */
  begin(
    world: World,
    plan: Plan,
    tookEffect: () => void,
    lastsUntil: () => () => void,
  ): (() => void) | undefined
  /** Draws one at random; undefined if it cannot affect any of the targets. */
  draw(stream: Stream, targets: FaultTargets): Plan | undefined
  /** A less harmful fault of a kind that comes earlier in the registry. Shrinking tries it instead. */
  calmer?(plan: Plan): FaultPlan | undefined
  /** Whether no lock could work if this fault never ended. Shrinking then keeps `forMs`. */
  mustEnd?(plan: Plan): boolean
  /** Whether random plans have it only if it is asked for by name: the plans of known seeds must not change. */
  readonly byNameOnly?: boolean
  /**
   * Whether it is a signal to a client or a job, whose code decides what follows.
   * Locks that react to it get it in their random plans even if it is `byNameOnly`.
   */
  readonly isSignal?: boolean
  /** A part of the plan that can cause the same kind of failure from the start. It is drawn only if this kind is allowed. */
  readonly alsoIn?: 'clocks' | 'services'
}

/** One kind of fault, with the fields and nodes that follow from its schema. */
export interface FaultKind<Plan extends FaultPlan> extends FaultDefinition<Plan> {
  /** Its fields, without `kind` and `at`. */
  readonly fields: readonly Field[]
  /** The nodes that it affects, in the order of the fields. Unknown names are rejected before the run. */
  nodes(plan: Plan): readonly string[]
}

/** Defines a kind of fault. */
export const defineFault = <Plan extends FaultPlan>(
  definition: FaultDefinition<Plan>,
): FaultKind<Plan> => {
  const fields = fieldsOf(definition.schema)
  return {
    ...definition,
    fields,
    nodes: (plan) =>
      fields.flatMap(({ name, form }) => nodesIn(form, plan[name as keyof FaultPlan])),
  }
}

/** One of a non-empty list. */
export const pickOne = <Item>(stream: Stream, items: readonly Item[]): Item =>
  items[stream.pick(items.length)] as Item

/** A whole number of ms in [minMs, maxMs]. */
export const pickMs = (stream: Stream, minMs: number, maxMs: number): number => {
  const low = Math.round(minMs)
  return low + stream.pick(Math.max(1, Math.round(maxMs) - low + 1))
}

/** Facts about a client after which a fault does most harm. */
export const CLIENT_AIMS = [
  'acquiring',
  'granted',
  'read-returned',
  'write-sent',
  'releasing',
] as const

/** Times are multiples of 1/8 ms; within a few ms any of them can be drawn. */
const FEW_MS = 20

/** Draws a moment after a fact: one of these occurrences of it, and a delay of up to one of these lengths. */
export const drawMomentAfter = (
  stream: Stream,
  aim: Aim,
  occurrences: readonly number[],
  delaysMaxMs: readonly number[],
): Moment => {
  const at = { ...aim, nth: pickOne(stream, occurrences) }
  const maxMs = pickOne(stream, delaysMaxMs)
  if (maxMs === 0) return at
  const afterMs =
    maxMs <= FEW_MS ? stream.pick(Math.round(maxMs * 8) + 1) / 8 : pickMs(stream, 0, maxMs)
  return { ...at, afterMs }
}

/**
 * Draws the moment of a fault. One in four is a time. The others follow an action of a client, which finds far more bugs: of `node`, if
 * that is a client.
 */
export const drawMoment = (stream: Stream, targets: FaultTargets, node?: string): Moment => {
  const { clients, clientAims = CLIENT_AIMS, leaseMs, spanMs } = targets
  if (stream.pick(4) === 0) return pickMs(stream, 0, spanMs)
  const aim = {
    node: node !== undefined && clients.includes(node) ? node : pickOne(stream, clients),
    event: pickOne<FactKind>(stream, clientAims),
  }
  return drawMomentAfter(stream, aim, [1, 2], [0, 0, FEW_MS, leaseMs / 4])
}

/** Draws the duration of a fault: half of them are within a lease, a third of those very short; the others take up to 2.5 leases. */
export const drawLength = (stream: Stream, { leaseMs, outlastsLease }: FaultTargets): number => {
  if (outlastsLease === true || stream.pick(2) === 0) {
    return pickMs(stream, leaseMs * 1.05, leaseMs * 2.5)
  }
  return pickMs(stream, 1, stream.pick(3) === 0 ? leaseMs / 10 : leaseMs)
}

/** Draws a client or a server of the lock. */
export const anyNode = (stream: Stream, targets: FaultTargets): string =>
  pickOne(stream, [...targets.clients, ...targets.groups.flatMap(({ nodes }) => nodes)])

/** The first is the primary when a run begins. */
export const sqlServersOf = ({ groups }: Pick<FaultTargets, 'groups'>): readonly string[] =>
  groups.find(({ definition }) => definition.name === 'sql')?.nodes ?? []

/** Whether a client runs in the process that the field `from` of a fault names. Without that field, all do. */
export const isInProcessOf = (world: World, from: string | undefined, client: string): boolean =>
  from === undefined || world.node(from).process.clients.some(({ name }) => name === client)
