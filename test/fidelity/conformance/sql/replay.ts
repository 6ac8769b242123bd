/** Replays the recorded answers of a real server on the model, at the same times. */

import type { Choice } from '../../../../sim/kernel/index.ts'
import type { SqlOptions } from '../../../../sim/services/sql/options.ts'
import type { Difference } from '../comparison.ts'
import type { Answer } from './database.ts'
import { Model } from './model.ts'
import type { RecordedStep, Recording } from './play.ts'
import { CLIENTS } from './steps.ts'

/** Further alternatives are repetitions of these, to draw them more often. */
const MAX_ALTERNATIVES = 6

/** Makes the given choices, then always the first, and records how many alternatives there were. */
class Script implements Choice {
  readonly picks: number[] = []
  private readonly counts: number[] = []
  private readonly given: readonly number[]

  constructor(given: readonly number[]) {
    this.given = given
  }

  stream(): Script {
    return this
  }

  pick(count: number): number {
    const picked = Math.min(this.given[this.picks.length] ?? 0, count - 1)
    this.picks.push(picked)
    this.counts.push(Math.min(count, MAX_ALTERNATIVES))
    return picked
  }

  /** These choices with one more that differs, the last one first. */
  *others(): Iterable<readonly number[]> {
    for (let at = this.picks.length - 1; at >= this.given.length; at--) {
      const before = this.picks.slice(0, at)
      for (let pick = 1; pick < (this.counts[at] ?? 0); pick++) yield [...before, pick]
    }
  }
}

/** The kind of an answer, without its values. */
export const sortOf = (answer: Answer | undefined): string => {
  if (answer === undefined) return 'waits'
  return typeof answer === 'string' && /^([a-d]\S*( |$))+$/.test(answer) ? 'rows' : String(answer)
}

/** A short name of a step. */
export const nameOf = (step: RecordedStep): string => {
  if ('passes' in step) return 'time passes'
  if ('closes' in step) return 'a client dies'
  return step.requests.map(({ statements }) => statements.at(-1)?.kind).join(', ')
}

const compared = (
  index: number,
  step: RecordedStep,
  model: Readonly<Record<number, Answer>>,
): Difference | undefined => {
  const real = step.answers
  const client = CLIENTS.find((each) => real[each] !== model[each])
  if (client === undefined) return undefined
  const kind = `${nameOf(step)}: ${sortOf(model[client])} instead of ${sortOf(real[client])}`
  return { step: index, kind, real, model }
}

const attempt = (
  recording: Recording,
  server: Partial<SqlOptions>,
  script: Script,
): Difference | undefined => {
  const { steps } = recording
  const model = new Model(recording, server, script)
  for (const [index, step] of steps.entries()) {
    const untilMs = steps[index + 1]?.atMs ?? step.atMs
    const difference = compared(index, step, model.take(step, step.atMs, untilMs, script))
    if (difference !== undefined) return difference
  }
  return undefined
}

/** Far more than any recording needs for its next step. */
const MAX_ATTEMPTS = 1_000

/**
 * If the server may do one thing or another, such as which of several sessions gets a lock first, the model chooses. So
 * this searches for choices that lead to the recorded answers, and returns the latest difference if there are none. It
 * continues from the choices that came furthest, and changes as few as possible.
 */
export const replay = (
  recording: Recording,
  server: Partial<SqlOptions>,
): Difference | undefined => {
  /** The remaining choices to try, by the step that the choices before the last one reached. */
  const open = recording.steps.map((): (readonly number[])[] => [])
  open[0]?.push([])
  let furthest: Difference | undefined
  for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
    const picks = open.findLast((each) => each.length > 0)?.shift()
    if (picks === undefined) break
    const script = new Script(picks)
    const difference = attempt(recording, server, script)
    if (difference === undefined) return undefined
    if (furthest === undefined || difference.step > furthest.step) {
      furthest = difference
      attempts = 0
    }
    open[difference.step]?.push(...script.others())
  }
  return furthest
}
