/** The entry point of a guarded thread: runs a task with a heartbeat, and returns its errors as answers. */

import { SimulationError, wordsOf } from '#sim'
import '../load/node-host.ts'
import { StartError } from '../load/start-error.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { heartbeat, useHeartbeat } from '../../engine/run/heartbeat.ts'
import { SharedStateError } from '../../engine/runner/kept-packages.ts'

/** A task as it is sent to a thread. */
export interface GuardedTask {
  /** The module and the export that run it, as `file:` URL and name. */
  readonly filename: string
  readonly name: string
  readonly task: unknown
  readonly memory: SharedArrayBuffer
}

/** An error as it is sent back, because its class would be lost between threads. */
export interface Thrown extends Pick<InputError, 'code'> {
  readonly kind: 'start' | 'input' | 'simulation' | 'shared-state' | 'other'
  readonly message: string
  readonly stack: string | undefined
}

/** The answer of a thread. Errors are answers, too, so a rejected promise always means that the thread has died. */
export type Answered = { readonly answer: unknown } | { readonly thrown: Thrown }

const kindOf = (error: unknown): Thrown['kind'] => {
  if (error instanceof StartError) return 'start'
  if (error instanceof InputError) return 'input'
  if (error instanceof SharedStateError) return 'shared-state'
  return error instanceof SimulationError ? 'simulation' : 'other'
}

const thrownOf = (error: unknown): Thrown => {
  const kind = kindOf(error)
  return {
    kind,
    code: error instanceof InputError ? error.code : undefined,
    // Other errors come from the user's code, so their class is part of the text.
    message: kind === 'other' ? wordsOf(error) : (error as Error).message,
    stack: error instanceof Error ? error.stack : undefined,
  }
}

/** Runs the task. */
export const runGuarded = async ({
  filename,
  name,
  task,
  memory,
}: GuardedTask): Promise<Answered> => {
  useHeartbeat(memory)
  try {
    // The task is watched from here on; before, it was queued.
    heartbeat()
    const module = (await import(filename)) as Readonly<Record<string, (task: unknown) => unknown>>
    return { answer: await module[name]?.(task) }
  } catch (error) {
    return { thrown: thrownOf(error) }
  } finally {
    useHeartbeat(undefined)
  }
}
