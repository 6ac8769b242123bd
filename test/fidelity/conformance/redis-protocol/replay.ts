/** Sends the same bytes at the same times to the simulated server, and compares the bytes of its replies. */

import { SimulationError } from '../../../../sim/kernel/errors.ts'
import type { Difference } from '../comparison.ts'
import { Model } from './model.ts'
import type { Heard, Recording } from './steps.ts'

const linesOf = (heard: readonly Heard[]): readonly string[] =>
  heard.flatMap(({ client, text, isClosed }) => [
    ...text.split('\r\n').map((line) => `${client} ${line}`),
    `${client} ${isClosed === true ? 'closed' : 'open'}`,
  ])

/** The first line that differs, without its numbers. */
const kindOf = (real: readonly Heard[], model: readonly Heard[]): string => {
  const [theirs, ours] = [linesOf(real), linesOf(model)]
  const at = theirs.findIndex((line, index) => line !== ours[index])
  const [first, second] = [theirs[at], ours[at]].map((line = 'nothing') =>
    line.slice(2, 40).replace(/\d+/g, 'n'),
  )
  return `“${second}” instead of “${first}”`
}

export const replay = ({ startMs, steps }: Recording): Difference | undefined => {
  const model = new Model(startMs)
  try {
    for (const [index, { heard, ...step }] of steps.entries()) {
      const ours = model.take(step)
      if (JSON.stringify(ours) === JSON.stringify(heard)) continue
      return { step: index, kind: kindOf(heard, ours), real: heard, model: ours }
    }
  } catch (error) {
    // The model reports a missing feature, which ends a run.
    if (!(error instanceof SimulationError)) throw error
  }
  return undefined
}
