/** The user's locks behind the playground. They run in guarded threads, and are loaded again when their files change. */

import { setTimeout } from 'node:timers/promises'
import { SimulationError } from '#sim'
import type { FindProgress, FindRequest } from '../../runs/commands/play/find.ts'
import { openPlayThread } from '../../runs/commands/play/play-pool.ts'
import type { PlayThread } from '../../runs/commands/play/play-pool.ts'
import { progressMemory, readProgress } from '../../runs/commands/play/play-task.ts'
import type { PlayQuestion } from '../../runs/commands/play/play-task.ts'
import type { Limits } from '../../runs/user-code/threads/watch.ts'
import { loadedFiles } from './changed-files.ts'

/** Answers the requests of the page as JSON. An error in the code of a lock is an `InputError` or a `SimulationError`. */
export interface OwnLocks {
  answer(question: Exclude<PlayQuestion, { readonly kind: 'find' }>): Promise<string>
  /** Searches for a counterexample until `signal` ends it. */
  find(
    request: FindRequest,
    report: (progress: FindProgress) => void,
    signal: AbortSignal,
  ): Promise<string>
  /** Loads the locks again if a file has changed. The number grows with each change. */
  version(): number
  close(): Promise<void>
}

/** How often the page learns how far a search is. */
const PROGRESS_MS = 100

/** The locks of these modules. */
export const openOwnLocks = (references: readonly string[], limits: Limits = {}): OwnLocks => {
  const files = loadedFiles()
  let thread = openPlayThread(limits)
  let changes = 0

  const version = (): number => {
    if (files.haveChanged()) {
      changes++
      // Ends a run that hangs, too.
      void thread.close()
      thread = openPlayThread(limits)
    }
    return changes
  }
  const ask = async (asked: PlayThread, question: PlayQuestion): Promise<string | undefined> => {
    const ended = await asked.run({ references, question })
    if ('answer' in ended) {
      files.add(ended.answer.files)
      return ended.answer.json
    }
    const { kind, beat, message } = ended.lockError
    if (kind === 'closed') return undefined
    const what = beat === undefined ? 'its module' : 'its code'
    throw new SimulationError(`${references.join(', ')}: ${what} ${message}`)
  }
  return {
    async answer(question) {
      for (;;) {
        version()
        const asked = thread
        const json = await ask(asked, question)
        if (json !== undefined) return json
        if (asked === thread) throw new SimulationError('the playground has ended')
      }
    },
    async find(request, report, signal) {
      const search = openPlayThread(limits)
      const stop = (): void => void search.close()
      signal.addEventListener('abort', stop)
      const progress = progressMemory()
      const ended = new AbortController()
      const watch = async (): Promise<void> => {
        for (;;) {
          await setTimeout(PROGRESS_MS, undefined, { signal: ended.signal })
          const now = readProgress(progress)
          if (now !== undefined) report(now)
        }
      }
      watch().catch(() => undefined)
      try {
        const json = await ask(search, { kind: 'find', request, progress })
        if (json === undefined) throw new SimulationError('the search was stopped')
        return json
      } finally {
        ended.abort()
        signal.removeEventListener('abort', stop)
        await search.close()
      }
    },
    version,
    close: () => thread.close(),
  }
}
