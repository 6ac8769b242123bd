/** The form of a lock that calls the work itself: `withLock(name, work)`. */

import type { AnyLock } from '#algorithms'
import { Runner } from '../../../engine/runner/runner.ts'
import { tryTrial } from '../../../engine/runner/trial.ts'
import { realLock } from '../real-lock.ts'
import type { ModuleForm, RealLock } from '../real-lock.ts'
import { lockForm } from './lock-form.ts'
import { wrappingClient } from './wrapping-client.ts'
import type { WorkCall } from './wrapping-client.ts'

/** Whether the work gets an `AbortSignal`. */
const passesSignal = (lock: RealLock): boolean => {
  const plain = realLock(lock)
  let hasSignal = false
  const watched: AnyLock = {
    ...plain,
    *acquire(me, parameters) {
      const held = yield* plain.acquire(me, parameters)
      hasSignal ||= (held as WorkCall | undefined)?.signal !== undefined
      return held
    },
  }
  tryTrial(new Runner(watched), { clients: 1 }, { until: ({ kind }) => kind === 'granted' })
  return hasSignal
}

/**
 * A function that calls the work under the lock. The exports `token` and `validUntil` get the first
 * argument of that call, and the export `work` gets all of them. See docs/real-code/wrappers.md.
 */
export const wrapperForm: ModuleForm = {
  ...lockForm,
  synopsis: ['a wrapper', 'withLock(name, work)'],
  needed: [
    /**
     * `withLock(name, work)` takes the lock, awaits `work()` and releases the lock. If it returns
     * or throws without calling `work`, the lock was not acquired.
     */
    ['withLock', '(name, work) => lock.withLock(name, work)'],
  ],
  client: wrappingClient,
  whyNoGrant: (isDenied) =>
    isDenied
      ? 'withLock(name, work) returned without calling the work, although the lock was free,'
      : 'withLock neither called the work nor returned',
  notesOn(lock) {
    const takesLost = passesSignal(lock)
    return {
      takesLost,
      lossReport: {
        by: 'an abort of its signal',
        missing: 'withLock has no AbortSignal to report a lost lock',
      },
      assumedWork: takesLost ? ['work that obeys the AbortSignal'] : [],
    }
  },
}
