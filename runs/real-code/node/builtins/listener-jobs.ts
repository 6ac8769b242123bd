/** Remembers the job that added each listener, so that the requests of the listener are attributed to it. */

import type { AsJob } from '../outside.ts'
import { host } from './environment.ts'

/** By emitter or event target, and by listener. Properties of the emitter would be visible to the program. */
const jobs = new WeakMap<object, WeakMap<object, AsJob>>()

/** Notes that the current job adds a listener. */
export const noteJob = (source: object, listener: object, isOnce: boolean): void => {
  const asJob = host.follow(isOnce)
  const known = jobs.get(source)
  if (asJob === undefined) known?.delete(listener)
  else jobs.set(source, (known ?? new WeakMap<object, AsJob>()).set(listener, asJob))
}

/** The function with which to call a listener, if a job has added it. */
export const jobOf = (source: object, listener: object): AsJob | undefined =>
  jobs.get(source)?.get(listener)
