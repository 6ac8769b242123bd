/** Callbacks of Node's asynchronous functions. */

import { outside } from './environment.ts'

/** Takes an error, or null and a value. */
export type Callback = (error: unknown, value?: unknown) => void

/** Runs a function soon, and passes its result or error to the callback. */
const answerSoon = (work: () => unknown, done: Callback): void =>
  void outside.setImmediate(() => {
    let value: unknown
    try {
      value = work()
    } catch (error) {
      done(error)
      return
    }
    done(null, value)
  })

/** The asynchronous form of a function, with the callback as its last argument. */
export const withCallback =
  (call: (...given: readonly unknown[]) => unknown) =>
  (...given: readonly unknown[]): void =>
    answerSoon(() => call(...given.slice(0, -1)), given.at(-1) as Callback)
