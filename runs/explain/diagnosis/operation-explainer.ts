/** Explains the failures of an operation. It has no holds, so a failure is named by the worst fault that it needs. */

import { omitted } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { Fails } from '../shrink/shrink-plan.ts'
import { withoutNeedless } from './explainer.ts'
import type { Explainer } from './explainer.ts'
import type { Diagnosis } from './failing-run.ts'
import { observe } from './observe-run.ts'
import type { CheckTarget } from './observe-run.ts'

/** Each fault is left out or made milder. */
const diagnose = (target: CheckTarget, drawn: Plan): Diagnosis | undefined => {
  const { ending: seen, landed } = observe(target, drawn)
  if (seen === undefined) return undefined
  const fails: Fails = (one) => {
    const { ending } = observe(target, one)
    return ending !== undefined && ending.forgetsUnknown === seen.forgetsUnknown
  }
  const least = withoutNeedless(drawn, landed, fails)
  const faults = least.faults.map((one) => (one.kind === 'crash' ? omitted(one, 'losesDisk') : one))
  const plan = fails({ ...least, faults }) ? { ...least, faults } : least
  const ending = observe(target, plan).ending ?? seen
  return { ending, plan, looksLike: ending }
}

export const operationExplainer: Explainer = {
  diagnose,
  needsDiagnosis: () => true,
  keyOf: (guarantee, { name }) => `${guarantee}, ${name}`,
}
