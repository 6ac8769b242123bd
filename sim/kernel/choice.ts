/** The only source of randomness in a run: named streams, and strategies that can be exchanged. */

// A project that checks these sources with its own settings finds the types only by this line.
// oxlint-disable-next-line typescript/triple-slash-reference
/// <reference path="./alea.d.ts" />
// Not the whole package: that loads `node:crypto`, which takes longer than a run.
import alea from 'seedrandom/lib/alea.js'
import { RollingHash } from './hash.ts'

/** One named stream of random numbers. A new fault or client does not change the numbers of the other streams. */
export interface Stream {
  /** A whole number in [0, count). `count` is a positive whole number below 2^32. */
  pick(count: number): number
}

/** A source of random numbers: drawn from a seed, recorded or replayed. The simulated world does not know which one is used. */
export interface Choice {
  /** The stream of this name, e.g. `latency:client-1~redis-3`; the same name gives the same stream. */
  stream(name: string): Stream
}

/** The state of alea: three fractions in units of 2^-32, and a carry. */
interface AleaState {
  readonly c: number
  readonly s0: number
  readonly s1: number
  readonly s2: number
}

const UNIT = 2 ** -32
const UNITS = 2 ** 32
const MULTIPLIER = 2_091_639

/**
 * The recurrence of seedrandom's alea (Johannes Baagøe), which a test compares draw by draw. Every product and sum
 * is a whole number below 2^53, so every engine draws the same. It is inlined here because a call through one of thirty
 * closures costs more than the draw itself. The fractions are kept as 32-bit integers: an engine keeps those inside
 * the object, and every fraction in a box of its own.
 */
class AleaStream implements Stream {
  private carry: number
  private s0: number
  private s1: number
  private s2: number

  constructor(carry: number, s0: number, s1: number, s2: number) {
    this.carry = carry
    this.s0 = s0 | 0
    this.s1 = s1 | 0
    this.s2 = s2 | 0
  }

  pick(count: number): number {
    const sum = MULTIPLIER * (this.s0 >>> 0) + this.carry
    const carry = (sum * UNIT) | 0
    const drawn = sum - carry * UNITS
    this.s0 = this.s1
    this.s1 = this.s2
    this.carry = carry
    this.s2 = drawn | 0
    // A draw is a multiple of 2^-32 below 1, so that the product stays below `count`.
    return Math.floor(drawn * UNIT * count)
  }
}

/** A stream from an alea state, as `seedrandom.alea(seed, { state: true }).state()` gives it. */
export const aleaStream = ({ c, s0, s1, s2 }: AleaState): Stream =>
  new AleaStream(c, s0 * UNITS, s1 * UNITS, s2 * UNITS)

// One object serves all streams: each starts again from the state of its run's seed.
const mixing = new RollingHash()

const nextWord = (): number => {
  mixing.mix(0x9e3779b9)
  return mixing.word()
}

/** The start state for a seed and a name, mixed well enough to need no warm-up. */
const newStream = (seeded: RollingHash, name: string): Stream => {
  mixing.become(seeded)
  mixing.mixText(name)
  return new AleaStream(1, nextWord(), nextWord(), nextWord())
}

/** The state of seedrandom's alea after it has read a seed, mixed. */
const mixedSeed = (seed: number): RollingHash => {
  const { s0, s1, s2 } = alea(String(seed), { state: true }).state()
  const hash = new RollingHash()
  hash.mix(s0 * UNITS)
  hash.mix(s1 * UNITS)
  hash.mix(s2 * UNITS)
  return hash
}

class RandomChoice implements Choice {
  private readonly seeded: RollingHash
  private readonly streams = new Map<string, Stream>()

  constructor(seed: number) {
    this.seeded = mixedSeed(seed)
  }

  stream(name: string): Stream {
    const known = this.streams.get(name)
    if (known !== undefined) return known
    const stream = newStream(this.seeded, name)
    this.streams.set(name, stream)
    return stream
  }
}

/**
 * Random numbers from a seed: seedrandom's alea reads the seed, and each stream continues from there with its name.
 *
 * Seeding alea again for each of some thirty streams would cost more than the numbers that most of them draw.
 */
export const randomChoice = (seed: number): Choice => new RandomChoice(seed)

/** A recording: for each stream, its numbers in order. */
export type Recording = Readonly<Record<string, readonly number[]>>

/** Wraps a source and records its numbers, for replay, shrinking or enumeration. */
export const recordingChoice = (inner: Choice): { choice: Choice; recording: () => Recording } => {
  const given = new Map<string, number[]>()
  return {
    choice: {
      stream(name) {
        const stream = inner.stream(name)
        const list = given.get(name) ?? []
        given.set(name, list)
        return {
          pick(count) {
            const picked = stream.pick(count)
            list.push(picked)
            return picked
          },
        }
      },
    },
    recording: () => Object.fromEntries([...given].map(([name, list]) => [name, [...list]])),
  }
}

/**
 * Replays a recording. Past its end, or where a recorded number is out of range (the
 * algorithm was edited), it falls back to `otherwise`, by default the smallest choice.
 */
export const replayingChoice = (
  recording: Recording,
  otherwise: Choice = { stream: () => ({ pick: () => 0 }) },
): Choice => {
  const streams = new Map<string, Stream>()
  return {
    stream(name) {
      const known = streams.get(name)
      if (known !== undefined) return known
      const list = recording[name] ?? []
      const fallback = otherwise.stream(name)
      let position = 0
      const stream: Stream = {
        pick(count) {
          const picked = list[position++]
          return picked !== undefined && picked < count ? picked : fallback.pick(count)
        },
      }
      streams.set(name, stream)
      return stream
    },
  }
}
