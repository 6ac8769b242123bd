/** The contract of a comparison between a model and the real server. */

// The real server plays a drawn sequence, and its answers are recorded with their times. A pure function replays a recording on the model
// and returns the first difference. Live runs and the tests, which have no servers, use the same function.

import type { Arbitrary } from 'fast-check'
import type { Needs } from './installation.ts'

/** The first step with a different answer of the model. */
export interface Difference {
  /** Index of the step in the recording. */
  readonly step: number
  /** A short name of its kind, without values: `add: string for nil`. */
  readonly kind: string
  readonly real: unknown
  readonly model: unknown
}

/** A difference that is accepted, because no lock can notice it. */
interface KnownDifference<Recording> {
  readonly title: string
  readonly why: string
  /** The shortest recording that shows it. If the model agrees with the recording one day, the entry must be removed. */
  readonly recording: Recording
  /** Whether a difference is this one. As narrow as possible, because matching differences are not reported. */
  matches(difference: Difference, recording: Recording): boolean
}

/** A mistake planted in the model, to show that the comparison detects mistakes. */
export interface Mistake {
  readonly fault: string
  /** The source file, e.g. `sim/services/redis/keys.ts`. */
  readonly file: string
  /** A piece of one line that occurs exactly once in the source file and in its compiled file. */
  readonly find: string
  readonly replace: string
}

/** The conditions under which a sequence is played. */
interface Playing {
  /** The number of this sequence among those that run at the same time, counted from 0. */
  readonly lane: number
  /** No other sequence runs, so there is time to find out reliably which client waits for what. */
  readonly alone: boolean
}

/** Real servers that are running. */
export interface RealServer<Sequence, Recording> {
  play(sequence: Sequence, playing: Playing): Promise<Recording>
  end(): Promise<void>
}

/**
 * A command, and the situation in which it was answered, in a few plain words, because the docs list them. `outcome` is
 * not listed, but recordings are chosen to include each outcome.
 */
export type Covered = readonly [command: string, situation: string, outcome?: string]

/** One model and its real server. */
export interface Comparison<Sequence, Recording> {
  /** Its name on the command line. */
  readonly name: string
  readonly server: string
  readonly needs: Needs
  /** The subjects of sequences. Each has few keys and few commands. Sequences with everything miss half of the planted mistakes. */
  readonly subjects: Readonly<Record<string, Arbitrary<Sequence>>>
  /** Sequences that are always played and recorded, by what they show. */
  readonly examples: Readonly<Record<string, Sequence>>
  /** How many sequences may run at the same time. */
  readonly lanes: number
  readonly known: readonly KnownDifference<Recording>[]
  readonly mistakes: readonly Mistake[]
  start(): Promise<RealServer<Sequence, Recording>>
  replay(recording: Recording): Difference | undefined
  /** The steps of a recording as text, one line each. */
  lines(recording: Recording): readonly string[]
  /** The commands in a recording, with the situation in which each was answered. */
  covers(recording: Recording): Iterable<Covered>
}

/** Defines a comparison with its types. The registry does not need them. */
export const defineComparison = <Sequence, Recording>(
  comparison: Comparison<Sequence, Recording>,
): AnyComparison => comparison as unknown as AnyComparison

/** A comparison without its types. Recordings are only passed to the comparison that they came from. */
export type AnyComparison = Comparison<unknown, unknown>

const sortOf = (answer: unknown): string => {
  if (answer === undefined) return 'no answer'
  if (answer === null) return 'nil'
  if (Array.isArray(answer)) return 'list'
  if (typeof answer === 'object' && 'error' in answer) return `“${String(answer.error)}”`
  return typeof answer
}

/** Compares two answers to the same step; both must be plain JSON. */
export const compareAnswers = (
  step: number,
  name: string,
  real: unknown,
  model: unknown,
): Difference | undefined => {
  if (JSON.stringify(real) === JSON.stringify(model)) return undefined
  const [theirs, ours] = [sortOf(real), sortOf(model)]
  const kind = theirs === ours ? `another ${ours}` : `${ours} instead of ${theirs}`
  return { step, kind: `${name}: ${kind}`, real, model }
}
