/** Uncaught errors and unhandled rejections: a program with a handler for them continues, others end. */

import type { EventEmitter } from 'node:events'
import { currentProcess, host, outside } from './environment.ts'
import { checkFunction, coded } from './node-errors.ts'
import { announce, warningOf } from './process-warnings.ts'

const { inspect } = host.builtin('util')

/** Thrown when a process exits, to stop its code. */
export const EXITED = Symbol('the process has ended')

const emit = (name: string, ...given: readonly unknown[]): boolean =>
  (currentProcess() as EventEmitter).emit(name, ...given)

/** Reports an uncaught error to the program. Its process ends if there is no handler. */
export const uncaught = (error: unknown, origin = 'uncaughtException'): void => {
  if (error === EXITED) return
  try {
    emit('uncaughtExceptionMonitor', error, origin)
    if (!emit('uncaughtException', error, origin)) outside.died(error)
  } catch (failure) {
    outside.died(failure)
  }
}

/** Runs a task among the promises. Its error is an uncaught exception, not a rejection. */
export const queueMicrotask = (task: () => void): void => {
  checkFunction('callback', task)
  void Promise.resolve().then(() => {
    try {
      task()
    } catch (error) {
      uncaught(error)
    }
  })
}

const errorOf = (reason: unknown): unknown =>
  reason instanceof Error
    ? reason
    : coded(
        new Error(
          'This error originated either by throwing inside of an async function without a catch block, ' +
            `or by rejecting a promise which was not handled with .catch(). The promise rejected with the reason "${inspect(reason)}".`,
        ),
        'ERR_UNHANDLED_REJECTION',
      )

/** Reports those of the promises that are rejected to the program, and calls `found` with each before. */
export const rejected = (
  promises: readonly Promise<unknown>[],
  found: (promise: Promise<unknown>) => void,
): void => {
  for (const promise of promises) {
    promise.then(undefined, (reason: unknown) => {
      if (reason === EXITED) return
      found(promise)
      try {
        if (emit('unhandledRejection', reason, promise)) return
      } catch (failure) {
        uncaught(failure)
        return
      }
      uncaught(errorOf(reason), 'unhandledRejection')
    })
  }
}

/** Reports that a promise has got a handler after its rejection was reported. */
export const handledLate = (promise: Promise<unknown>): void => {
  if (emit('rejectionHandled', promise)) return
  // Not printed: the process has survived the rejection, so it has a handler that reports it.
  announce(
    warningOf('PromiseRejectionHandledWarning', 'Promise rejection was handled asynchronously'),
  )
}
