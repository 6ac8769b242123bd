/** The simulated Node. It is evaluated in the realm of the processes, so that its promises and errors belong there. */

// Must be first: classes have methods with these names.
import './disposal.ts'
import type { Inside } from '../outside.ts'
import { builtin } from './builtins.ts'
import { exporter } from './exporters.ts'
import { handledLate, rejected, uncaught } from './failures.ts'
import { makeGlobals, setGlobals } from './globals.ts'
import { acceptHostInstances } from './instance-of.ts'
import { fixLocale } from './locale.ts'
import { fixMemory } from './memory.ts'
import { announceEnd, terminate } from './signals.ts'
import { fixStacks } from './stacks.ts'
import { setEnv } from './stated-env.ts'
import { makeStub } from './stub.ts'

fixLocale()
fixMemory()
acceptHostInstances()
fixStacks()
setGlobals()

/** The functions that the simulation calls. */
export const inside: Inside = {
  builtin,
  exporter,
  setEnv,
  stub: makeStub,
  makeGlobals,
  uncaught,
  rejected,
  handledLate,
  terminate,
  announceEnd,
  promise: (start) => new Promise(start),
  parse: (json) => JSON.parse(json),
  error: (message) => new Error(message),
  callback:
    (ours) =>
    (...given) =>
      ours(...given),
  call(method, given, done) {
    const run = async (): Promise<unknown> => method(...given)
    run().then(
      (value) => done(true, value),
      (error: unknown) => done(false, error),
    )
  },
}
