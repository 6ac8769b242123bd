/** The code of a lock during a campaign. Threads load it again when they are replaced, so an edit may affect the results. */

import type { AnyAlgorithm } from '#algorithms'
import { changesSince, codeOf } from '../../files/lock-code.ts'
import type { LockCode } from '../../files/lock-code.ts'

/** The code of a lock, which is compared with its files during the campaign. */
export interface WatchedCode {
  /** The code when the campaign began; undefined if the lock is in no file of the user. */
  readonly atStart: LockCode | undefined
  /** Files that were edited since, even if the edit was undone. */
  edited(): Promise<readonly string[]>
}

/** Starts to watch the code of a lock. */
export const watchCode = async (algorithm: AnyAlgorithm): Promise<WatchedCode> => {
  const atStart = await codeOf(algorithm)
  const edited = new Set<string>()
  return {
    atStart,
    async edited() {
      const now = await codeOf(algorithm)
      for (const change of changesSince(atStart ?? {}, now ?? {})) edited.add(change)
      return [...edited]
    },
  }
}
