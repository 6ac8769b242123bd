/** Runs a plan with a model and with its package. */

import type { AnyLock } from '#algorithms'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { commandsOf, observe } from './observe.ts'
import type { Observed } from './observe.ts'
import { packageFor } from './package-module.ts'

/** The compared packages, their models, and the parameters that make the models behave like them. */
export const LOCKS = [
  { name: 'redlock 5', algorithm: 'node-redlock', parameters: {} },
  { name: 'redlock 5 with using()', algorithm: 'node-redlock', parameters: { autoExtend: true } },
  { name: 'redlock 4', algorithm: 'node-redlock', parameters: { version: '4.2.0' } },
  { name: 'the Mutex of redis-semaphore', algorithm: 'redis-semaphore', parameters: {} },
] as const

/** The results of a plan. */
export interface Both<What = Observed> {
  readonly real: What
  readonly model: What
}

const withBoth = <What>(
  plan: Plan,
  look: (plan: Plan, lock: AnyLock) => What,
): Both<What> | undefined => {
  const found = packageFor(plan)
  if (found === undefined) return undefined
  return {
    real: look(found.plan, found.lock),
    model: look(plan, algorithmNamed(plan.algorithm) as AnyLock),
  }
}

/** Runs a plan with the model and with the package; undefined if the package does not support its parameters. */
export const onBoth = (plan: Plan): Both | undefined => withBoth(plan, observe)

/** The requests of the clients. */
export const commandsOfBoth = (plan: Plan): Both<readonly string[]> | undefined =>
  withBoth(plan, commandsOf)
