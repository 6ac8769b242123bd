/** Plays the steps of a recording on the simulated server, and compares what the clients hear. */

import { SimulationError } from '../../../../sim/kernel/errors.ts'
import type { Difference } from '../comparison.ts'
import { Model } from './model.ts'
import type { Heard, Recording, Step } from './steps.ts'

/** The first message that differs, without its names and values. */
const kindOf = (real: Heard, model: Heard): string => {
  const [theirs = [], ours = []] = [real, model].map((heard) =>
    heard.flatMap((lines) => [...lines, 'nothing']),
  )
  const at = theirs.findIndex((line, index) => line !== ours[index])
  const [first, second] = [theirs[at], ours[at]].map((line = '') =>
    line.startsWith('[') ? 'a row' : line.replace(/".*| \(in .*/, '').slice(0, 60),
  )
  return `“${second}” instead of “${first}”`
}

const heardFrom = (model: Model, step: Step): Heard => {
  try {
    return model.take(step)
  } catch (error) {
    // All statements of the sequences are meant to be modelled.
    if (error instanceof SimulationError) return [[error.message]]
    throw error
  }
}

export const replay = ({ startup, steps }: Recording): Difference | undefined => {
  const model = new Model(startup)
  for (const [index, { heard, ...step }] of steps.entries()) {
    const ours = heardFrom(model, step)
    if (JSON.stringify(ours) !== JSON.stringify(heard))
      return { step: index, kind: kindOf(heard, ours), real: heard, model: ours }
  }
  return undefined
}
