/** Looks for the failure of one version of an operation in the other, whose requests have other numbers and times. */

import type { Operation } from '#algorithms'
import { pickMs, pickOne, randomChoice } from '#sim'
import { diagnose } from '../../explain/diagnosis/diagnose.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { shapeOfText } from '../../engine/requests/job-requests.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'

/** The other version has had the same sweep, but not the same luck in its random runs. */
const TRIES = { fixed: 8, drawn: 200 }

const shapesOf = ({ observed }: Operation): readonly string[] =>
  observed.jobs.flatMap(({ requests }) => requests.map(shapeOfText))

/** For the number of a request, the number of the same request in the other version. */
const matchRequests = (from: Operation, to: Operation) => {
  const [own, others] = [shapesOf(from), shapesOf(to)]
  const matched = (nth: number): number => {
    if (nth === 0) return 0
    const shape = own[nth - 1]
    const earlier = own.slice(0, nth - 1).filter((one) => one === shape).length
    const alike = others.flatMap((one, index) => (one === shape ? index + 1 : []))
    return alike[earlier] ?? matched(nth - 1) + 1
  }
  return matched
}

/** Faults that aim at one request stay together. */
const withAims = (plan: Plan, move: (nth: number) => number): Plan => {
  const moved = new Map<string, number>()
  const faults = plan.faults.map((fault) => {
    const { at } = fault
    if (typeof at !== 'object' || !('event' in at) || at.event !== 'job-asks') return fault
    const key = `${at.node} ${at.nth}`
    const nth = moved.get(key) ?? Math.max(1, move(at.nth ?? 1))
    moved.set(key, nth)
    return { ...fault, at: { ...at, nth } }
  })
  return { ...plan, faults }
}

/** The plan with its faults at the same requests of the other version; then with other seeds, starts and neighbouring requests. */
function* movedPlans(plan: Plan, from: Operation, to: Operation): Generator<Plan, void, void> {
  const matched = matchRequests(from, to)
  const stream = randomChoice(plan.seed).stream('moved aims')
  const spreadMs = Math.max(2, Math.abs(from.observed.jobMs - to.observed.jobMs))
  yield withAims(plan, matched)
  for (let seed = 1; seed < TRIES[isScripted(plan) ? 'fixed' : 'drawn']; seed++) {
    const moved = withAims(plan, (nth) => matched(nth) + pickOne(stream, [0, 0, 0, 0, -1, 1]))
    const startMs = plan.workload.startMs.map((ms) =>
      seed % 2 === 0 ? ms : pickMs(stream, Math.max(0, ms - spreadMs), ms + spreadMs),
    )
    yield { ...moved, seed, workload: { ...plan.workload, startMs } }
  }
}

/** Whether a run of the other version shows this failure, or a race that would hide it. */
export const seekInOther = (
  { guarantee, ending, plan }: FailingRun,
  failing: Operation,
  other: Operation,
): boolean => {
  for (const moved of movedPlans(plan, failing, other)) {
    const name = diagnose({ algorithm: other, guarantee }, moved)?.ending.name
    if (name === ending || name === 'race') return true
  }
  return false
}
