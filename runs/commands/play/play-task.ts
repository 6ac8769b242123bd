/** A task for a guarded thread: answers a request of the playground, which may run the user's own locks. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { findCounterexample } from './find.ts'
import type { FindProgress, FindRequest } from './find.ts'
import { lockChoiceOf } from './lock-menu.ts'
import { playRun } from './play-run.ts'
import type { Played } from './play-run.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { filesOf, loadedAlgorithm } from '../../engine/plan/loaded.ts'
import { refuseOperations } from '../../engine/plan/only-locks.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import { beginRun } from '../../engine/run/heartbeat.ts'
import { lockOf } from '../../user-code/threads/load-in-thread.ts'

/** A request of the page. */
export type PlayQuestion =
  | { readonly kind: 'locks' }
  | { readonly kind: 'simulate'; readonly request: Played & { readonly isDraft?: boolean } }
  | {
      readonly kind: 'find'
      readonly request: FindRequest
      /** The thread writes its progress here, because it is busy until the search ends. */
      readonly progress: SharedArrayBuffer
    }

/** The request, and the user's locks. */
export interface PlayTask {
  /** Paths of their modules. */
  readonly references: readonly string[]
  readonly question: PlayQuestion
}

export interface PlayAnswer {
  /** As the page gets it. */
  readonly json: string
  /** The files of the user's locks. */
  readonly files: readonly string[]
}

const CELLS = ['runs', 'of', 'tries'] as const

/** Creates the memory for the progress of a search. */
export const progressMemory = (): SharedArrayBuffer =>
  new SharedArrayBuffer(CELLS.length * Int32Array.BYTES_PER_ELEMENT)

/** The progress of a search; undefined before it begins. */
export const readProgress = (memory: SharedArrayBuffer): FindProgress | undefined => {
  const [runs = 0, of = 0, tries = 0] = new Int32Array(memory)
  return of === 0 ? undefined : { runs, of, ...(tries === 0 ? {} : { tries }) }
}

/** The lock that a request names. */
const lockIn = (played: Played | FindRequest): unknown => {
  if ('request' in played) return played.request.lock
  const { plan } = played
  if (typeof plan === 'object' && plan !== null && 'algorithm' in plan) return plan.algorithm
  throw new InputError('the request: expected a plan with the field "algorithm"')
}

/** Refuses other modules than those that the user named: a request must not load code. */
const refuseOthers = (played: Played | FindRequest, references: readonly string[]): void => {
  const name = lockIn(played)
  if (typeof name !== 'string' || !isPathReference(name)) return
  if (loadedAlgorithm(name) !== undefined) return
  throw new InputError(
    `${name} cannot run here; this is the playground of ${references.join(', ')}`,
  )
}

const answerTo = (
  question: PlayQuestion,
  own: readonly AnyAlgorithm[],
  references: readonly string[],
): unknown => {
  if (question.kind === 'locks') return [...own, ...algorithms].map(lockChoiceOf)
  refuseOthers(question.request, references)
  // From here on, a thread that hangs is in a run, and no longer loads a module.
  beginRun(0)
  if (question.kind === 'simulate') return playRun(question.request, question.request.isDraft)
  const cells = new Int32Array(question.progress)
  return findCounterexample(question.request, (progress) =>
    CELLS.forEach((name, index) => Atomics.store(cells, index, progress[name] ?? 0)),
  )
}

/** Answers a request. */
export const answerPlay = async ({ references, question }: PlayTask): Promise<PlayAnswer> => {
  const own: AnyAlgorithm[] = []
  for (const reference of references) own.push((await lockOf(reference)).lock)
  refuseOperations('play', own)
  const json = JSON.stringify(answerTo(question, own, references))
  const files: string[] = []
  for (const lock of own) files.push(...((await filesOf(lock)) ?? []))
  return { json, files }
}
