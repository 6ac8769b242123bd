/** Lets the worker name the lines of the built-in locks, and read their source. */

import { currentHost, useHost } from '../../../engine/plan/host.ts'
import { lockLineAt } from '../../../engine/plan/lock-line-table.ts'
import type { LockLineTable } from '../../../engine/plan/lock-line-table.ts'

/** The file that the build writes beside the worker. */
interface LockSources {
  readonly table: LockLineTable
  /** By the name of the file. */
  readonly sources: Readonly<Record<string, string>>
}

/** The end of a frame, in every browser. All frames are in the one file of the worker. */
const FRAME = /:(\d+):(\d+)\)?$/gm

/** Without the file, runs work all the same, and their pages say that they have no source. */
export const loadLockSources = async (): Promise<void> => {
  const loaded = await fetch(location.href.replace(/\.js$/, '.json'))
    .then((response) => response.json() as Promise<LockSources>)
    .catch(() => undefined)
  if (loaded === undefined) return
  const { table, sources } = loaded
  // Chromium would keep only ten frames.
  Object.assign(Error, { stackTraceLimit: 20 })
  const linesIn = (): readonly string[] =>
    [...(new Error('here').stack ?? '').matchAll(FRAME)].flatMap(
      ([, line, column]) => lockLineAt(table, Number(line), Number(column)) ?? [],
    )
  useHost({
    ...currentHost(),
    lineIn: () => linesIn()[0],
    linesIn,
    readSource: (_module, path) => ({ path, lines: sources[path]?.split('\n') ?? [] }),
  })
}
