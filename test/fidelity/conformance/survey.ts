/** Draws sequences, plays them on the real server, replays them on the model, and reduces those that differ. */

import fc from 'fast-check'
import type { AnyComparison, Difference, RealServer } from './comparison.ts'

/** A new difference, with the shortest sequence that was found for it. */
export interface Finding {
  readonly subject: string
  /** The `--seed` that draws this sequence first. */
  readonly seed: number
  readonly recording: unknown
  readonly difference: Difference
}

/** The results of many sequences. */
export interface Survey {
  sequences: number
  steps: number
  seconds: number
  /** Known differences, by title. */
  readonly known: Map<string, number>
  /** Differences that did not occur again when the sequence was played alone. */
  unsteady: number
  readonly findings: Finding[]
  /** Reasons why sequences could not be played, such as no answer on a busy machine. */
  readonly failures: string[]
}

export interface Played {
  readonly subject: string
  readonly seed: number
  readonly recording: unknown
  readonly difference: Difference | undefined
}

/** How often a difference must occur again when its sequence is played alone. */
const REPEATS = 3
/** Maximum number of differences of one kind that are reduced and reported. The others are only counted. */
const OF_EACH_KIND = 1
const SHRINK_MS = 30_000
/** After this many failures the survey ends with its results so far. */
export const FAILURES_MAX = 10

const alone = { lane: 0, alone: true } as const

/** The title of the known difference that matches, if there is one. */
const knownTitle = (
  { known }: AnyComparison,
  difference: Difference,
  recording: unknown,
): string | undefined => known.find((each) => each.matches(difference, recording))?.title

/** The subject of the sequence with this seed, and how to draw it. */
const subjectOf = ({ subjects }: AnyComparison, seed: number) => {
  const names = Object.keys(subjects)
  const subject = names[seed % names.length] ?? ''
  const arbitrary = subjects[subject]
  if (arbitrary === undefined) throw new Error('a comparison needs at least one subject')
  return { subject, arbitrary }
}

const drawn = (comparison: AnyComparison, seed: number): unknown =>
  fc.sample(subjectOf(comparison, seed).arbitrary, { seed, numRuns: 1 })[0]

/** Plays a sequence; undefined if that failed. */
type Play = (...how: Parameters<RealServer<unknown, unknown>['play']>) => Promise<unknown>

/** Plays a sequence alone; returns a difference that is not known. */
const differsAlone = async (
  comparison: AnyComparison,
  play: Play,
  sequence: unknown,
): Promise<Omit<Finding, 'subject' | 'seed'> | undefined> => {
  const recording = await play(sequence, alone)
  const difference = recording === undefined ? undefined : comparison.replay(recording)
  if (difference === undefined) return undefined
  return knownTitle(comparison, difference, recording) === undefined
    ? { recording, difference }
    : undefined
}

/** The shortest sequence that still differs, or nothing if the difference does not occur each time. */
const reduced = async (
  comparison: AnyComparison,
  play: Play,
  seed: number,
  shrinkMs: number,
): Promise<Finding | undefined> => {
  const { subject, arbitrary } = subjectOf(comparison, seed)
  let best: Omit<Finding, 'subject' | 'seed'> | undefined
  for (let time = 0; time < REPEATS; time++) {
    best = await differsAlone(comparison, play, drawn(comparison, seed))
    if (best === undefined) return undefined
  }
  const stillDiffers = async (sequence: unknown): Promise<boolean> => {
    const found = await differsAlone(comparison, play, sequence)
    if (found !== undefined) best = found
    return found !== undefined
  }
  let last = Promise.resolve(true)
  // The same seed draws the same sequence first, which fast-check then shrinks.
  await fc.check(
    fc.asyncProperty(arbitrary, async (sequence) => {
      last = stillDiffers(sequence)
      return !(await last)
    }),
    { seed, numRuns: 1, interruptAfterTimeLimit: shrinkMs },
  )
  // After its time limit, fast-check does not wait for the last sequence.
  await last
  return best === undefined ? undefined : { subject, seed, ...best }
}

interface Extent {
  readonly runs: number
  readonly seed: number
  /** Time limit for reducing one difference. */
  readonly shrinkMs?: number
}

/** Plays `runs` sequences, beginning with `seed`. `onPlayed` is called for each of them. */
export const survey = async (
  comparison: AnyComparison,
  server: RealServer<unknown, unknown>,
  { runs, seed: first, shrinkMs = SHRINK_MS }: Extent,
  onPlayed: (played: Played) => void = () => undefined,
): Promise<Survey> => {
  const began = performance.now()
  const result: Survey = {
    sequences: 0,
    steps: 0,
    seconds: 0,
    known: new Map(),
    unsteady: 0,
    findings: [],
    failures: [],
  }
  const isOver = (): boolean => result.failures.length >= FAILURES_MAX
  const play: Play = async (sequence, how) => {
    if (isOver()) return undefined
    try {
      return await server.play(sequence, how)
    } catch (error) {
      result.failures.push(error instanceof Error ? error.message : String(error))
      return undefined
    }
  }
  const suspects = new Map<string, number[]>()
  let next = first
  const playAll = async (lane: number): Promise<void> => {
    while (next < first + runs && !isOver()) {
      const seed = next++
      const recording = await play(drawn(comparison, seed), { lane, alone: false })
      if (recording === undefined) continue
      const difference = comparison.replay(recording)
      const { subject } = subjectOf(comparison, seed)
      result.sequences++
      result.steps += comparison.lines(recording).length
      onPlayed({ subject, seed, recording, difference })
      if (difference === undefined) continue
      const title = knownTitle(comparison, difference, recording)
      if (title === undefined) {
        const seeds = suspects.get(difference.kind) ?? []
        suspects.set(difference.kind, [...seeds, seed])
      } else result.known.set(title, (result.known.get(title) ?? 0) + 1)
    }
  }
  const lanes = Math.min(comparison.lanes, runs)
  await Promise.all(Array.from({ length: lanes }, (_, lane) => playAll(lane)))
  for (const seeds of suspects.values()) {
    let found = 0
    for (const seed of seeds) {
      if (found >= OF_EACH_KIND) break
      const finding = await reduced(comparison, play, seed, shrinkMs)
      if (finding === undefined) result.unsteady++
      else {
        found++
        result.findings.push(finding)
      }
    }
  }
  result.seconds = (performance.now() - began) / 1_000
  return result
}
