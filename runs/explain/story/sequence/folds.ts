/** Finds the retries and heartbeats among the steps of a diagram. */

import { countOf, numeral } from '#checkers'
import { shortTime } from '../../../engine/plan/time-words.ts'
import type { StepDraft } from './drafts.ts'
import type { SequenceFold, SequenceLane } from './sequence-data.ts'

const STEPS_MIN = 3
const KINDS_MAX = 3

/** The same for two attempts. Their requests differ in numbers and random values, and their replies in long numbers, such as a TTL. */
const shapeOf = ({ kind, from, to, text, replies, isHomeward }: StepDraft): string =>
  [
    kind,
    isHomeward ? to : from,
    text.replaceAll(/[\w.]*\d[\w.…]*/g, '?'),
    [...replies.keys()]
      .toSorted()
      .join()
      .replaceAll(/[\w.]*\d{3}[\w.]*/g, '?'),
  ].join()

const foldText = (steps: readonly StepDraft[], lanes: readonly SequenceLane[]): string => {
  const counts = new Map<string, number>()
  for (const { kind, from, text, isUpkeep, isHomeward } of steps) {
    if (isHomeward === true || kind === 'note') continue
    const verb =
      isUpkeep === true && /^PING\b/.test(text) ? 'heartbeat' : text.split(/[ (]/, 1).join()
    const what = `${lanes[from[0] ?? -1]?.name} ${verb}`
    counts.set(what, (counts.get(what) ?? 0) + 1)
  }
  const kinds = [...counts].map(([what, count]) =>
    count === 1 ? what : `${what} ×${numeral(count)}`,
  )
  const listed = [...kinds.slice(0, KINDS_MAX), ...(kinds.length > KINDS_MAX ? ['…'] : [])].join(
    ', ',
  )
  const lengthMs = (steps.at(-1)?.atMs ?? 0) - (steps[0]?.atMs ?? 0)
  const noun = steps.every(({ isUpkeep }) => isUpkeep) ? 'routine step' : 'repeated step'
  return `${countOf(steps.length, noun)} in ${shortTime(lengthMs)}${listed && `: ${listed}`}`
}

/** A step is folded if it is upkeep, or if its sender has done the same since it last got or lost the lock. `kept` steps never are. */
export const foldsOf = (
  steps: readonly StepDraft[],
  lanes: readonly SequenceLane[],
  kept: ReadonlySet<number>,
): readonly SequenceFold[] => {
  const seen = lanes.map(() => new Set<string>())
  const folds: SequenceFold[] = []
  let first = 0
  const close = (end: number): void => {
    if (end - first >= STEPS_MIN)
      folds.push({ first, last: end - 1, text: foldText(steps.slice(first, end), lanes) })
    first = end + 1
  }
  for (const step of steps) {
    for (const [lane] of step.marks) seen[lane]?.clear()
    const own = seen[(step.isHomeward ? step.to : step.from)[0] ?? -1] ?? new Set()
    const isRepeated = step.mayRepeat === true && own.size === own.add(shapeOf(step)).size
    if (kept.has(step.index) || !(isRepeated || step.isUpkeep === true)) close(step.index)
  }
  close(steps.length)
  return folds
}
