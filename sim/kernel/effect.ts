/** Effects: requests of a process to the simulated world, one plain object per request. */

import { SimulationError } from './errors.ts'
import type { Mailbox } from './mailbox.ts'
import type { Task } from './process.ts'
import type { Fact, Origin } from './trace.ts'

/** The kinds of effects. They are numbers because the kernel switches on them at every step. */
export const Op = {
  sleep: 0,
  clock: 1,
  monotonic: 2,
  call: 3,
  all: 4,
  race: 5,
  spawn: 6,
  stop: 7,
  receive: 8,
  post: 9,
  mark: 10,
  note: 11,
  act: 12,
} as const
export type Op = (typeof Op)[keyof typeof Op]

/** The name of the effect in code, for error messages and traces. */
export const opName = (op: Op): string =>
  (Object.keys(Op) as (keyof typeof Op)[]).find((name) => Op[name] === op) ?? `effect ${op}`

// The third parameter of the generator must be `unknown`: with `never`, generators without a declared type cannot delegate.
/**
 * A running piece of active code: a generator whose `yield*`s are effects.
 *
 * Put generator functions into a module or a class, not into a function that is called in each run: the engine keeps an object for each
 * of them that refers to everything around it, so the whole run stays in memory until the next full garbage collection.
 */
export type Process<Answer = void> = Generator<Effect<unknown>, Answer, unknown>

// The number of effects that were built and not yielded yet. A plain number, because every effect of every run changes it.
let unclaimed = 0
/** The oldest effect that was built and not yielded. */
let oldest: Effect<unknown> | undefined
/** Marks in `value` a part of `all` or `race` that was not requested yet. */
const CLAIMED = Symbol('claimed')

/** Set while an error is traced to its line: the stack at which `oldest` was built. Stacks are too slow for ordinary runs. */
let builtAt: { stack?: string | undefined } | undefined

const remember = (effect: Effect<unknown>): void => {
  oldest = effect
  if (builtAt !== undefined) builtAt.stack = new Error('built here').stack
}

/** Runs code that may fail, and returns the stack at which it last began to build effects. */
export const stackOfLastEffect = (body: () => unknown): string | undefined => {
  const noted: typeof builtAt = (builtAt = {})
  try {
    body()
  } catch {
    // The caller has the error already.
  } finally {
    builtAt = undefined
  }
  return noted.stack
}

/** Answers effects that need no waiting, for the process whose code is running. */
export interface Performer {
  /** Whether the effect was answered at once, with `answer`. If not, it is yielded. */
  goesOn(effect: Effect<unknown>): boolean
  readonly answer: unknown
}

/** Undefined outside of a simulation: then every effect is yielded, so that a test can step a generator by hand. */
let performer: Performer | undefined

/** Sets the process whose code runs from now on, undefined for none; returns the previous one. */
export const setPerformer = (next: Performer | undefined): Performer | undefined => {
  const before = performer
  performer = next
  return before
}

/**
 * A request to the simulated world. `yield*` on it returns a typed answer.
 *
 * One object is the request, its own one-shot iterator and its own iterator result, so that
 * an effect costs a single allocation. Effects that need no waiting (a fact, a clock reading) are answered at once:
 * to suspend and resume a generator would cost more than everything else.
 */
export class Effect<out Answer> implements Iterator<Effect<unknown>, Answer, unknown> {
  readonly op: Op
  /** Operands; their meaning depends on `op` and only the kernel reads them. */
  readonly first: unknown
  readonly second: unknown
  readonly amount: number

  // The fields of an iterator result. `done` is undefined until the effect is yielded.
  done: boolean | undefined = undefined
  value: unknown = undefined

  constructor(op: Op, amount: number, first: unknown, second: unknown) {
    this.op = op
    this.amount = amount
    this.first = first
    this.second = second
    if (unclaimed++ === 0) remember(this)
  }

  [Symbol.iterator](): Iterator<Effect<unknown>, Answer, unknown> {
    return this
  }

  next(answer?: unknown): IteratorResult<Effect<unknown>, Answer> {
    if (this.done === undefined) {
      if (this.value !== CLAIMED) unclaimed--
      const runs = performer
      if (runs?.goesOn(this) === true) {
        this.done = true
        this.value = runs.answer
      } else {
        this.done = false
        this.value = this
      }
    } else if (this.done) {
      throw new SimulationError(
        `the effect ${opName(this.op)}() was yielded twice; build a new one for each \`yield*\``,
      )
    } else {
      this.done = true
      this.value = answer
    }
    return this as unknown as IteratorResult<Effect<unknown>, Answer>
  }
}

/** Whether an effect was built and not yielded. The kernel checks this after every step. */
export const hasUnclaimed = (): boolean => unclaimed !== 0

/**
 * Clears the effects that were built and never yielded, and returns the oldest. Undefined if there is none, or if others were built before
 * it in the same step and used: then it is not known which one it is.
 */
export const takeUnclaimed = (): Effect<unknown> | undefined => {
  const found = oldest
  const isForgotten = unclaimed !== 0 && found?.done === undefined && found?.value !== CLAIMED
  unclaimed = 0
  oldest = undefined
  return isForgotten ? found : undefined
}

/** Sleeps for `ms` of the node's own monotonic clock. */
export const sleep = (ms: number): Effect<void> => new Effect(Op.sleep, ms, undefined, undefined)

/** Reads the node's wall clock, in ms. It may have been set wrong, drift, and jump. */
export const clock = (): Effect<number> => new Effect(Op.clock, 0, undefined, undefined)

/** Reads the node's monotonic clock, in ms. It may drift, never jumps, and stops while the machine is suspended. */
export const monotonic = (): Effect<number> => new Effect(Op.monotonic, 0, undefined, undefined)

/** A part of `all` or `race`: an effect, or a whole process that runs as a child on the same node. */
export type Part<Answer> = Effect<Answer> | Process<Answer>

type Answers<Parts extends readonly unknown[]> = {
  -readonly [Index in keyof Parts]: Parts[Index] extends Effect<infer Answer>
    ? Answer
    : Parts[Index] extends Process<infer Answer>
      ? Answer
      : never
}

const claimParts = (parts: readonly unknown[]): void => {
  for (const part of parts) {
    if (!(part instanceof Effect) || part.value === CLAIMED) continue
    part.value = CLAIMED
    unclaimed--
  }
}

/** Asks for all parts at once and waits for every answer, in the order of the parts. */
export const all = <const Parts extends readonly Part<unknown>[]>(
  parts: Parts,
): Effect<Answers<Parts>> => {
  claimParts(parts)
  return new Effect(Op.all, 0, parts, undefined)
}

/** Asks for all parts at once and returns the first answer with its index; the others are abandoned, not undone. */
export const race = <const Parts extends readonly Part<unknown>[]>(
  parts: Parts,
): Effect<{ readonly index: number; readonly answer: Answers<Parts>[number] }> => {
  claimParts(parts)
  return new Effect(Op.race, 0, parts, undefined)
}

/** Starts a background process on the same node: a watchdog, a session's heartbeat. It dies with the node. */
export const spawn = (name: string, body: Process<unknown>): Effect<Task> =>
  new Effect(Op.spawn, 0, name, body)

/** Ends a process from `spawn` at once, as a cancelled timer or a killed thread would. */
export const stop = (task: Task): Effect<void> => new Effect(Op.stop, 0, task, undefined)

/** Waits for the next message in a mailbox of this node, such as a watch event; `undefined` when `timeoutMs` passed first. */
export const receive = <Message>(
  mailbox: Mailbox<Message>,
  timeoutMs = Infinity,
): Effect<Message | undefined> => new Effect(Op.receive, timeoutMs, mailbox, undefined)

/** Puts a message into a mailbox of this node, e.g. to wake another process of the same node. */
export const post = <Message>(mailbox: Mailbox<Message>, message: Message): Effect<void> =>
  new Effect(Op.post, 0, mailbox, message)

/** States a fact of the workload (an acquisition began, a lock was granted …) and what the process does from now on. */
export const mark = (fact: Fact, origin?: Origin): Effect<void> =>
  new Effect(Op.mark, 0, fact, origin)

/** Leaves a remark in the story. Takes no time. */
export const note = (text: string): Effect<void> => new Effect(Op.note, 0, text, undefined)
