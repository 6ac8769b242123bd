/** Finds the source files of a project that mention a word. Its cost is bounded, so a large repository is read only around the lock. */

import { readdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readCode } from '../../../files/read-text.ts'
import { projectFolder } from '../../node/loader/project-view.ts'
import { isScript } from '../../../engine/plan/reference.ts'
import { upwards } from '../../../user-code/modules/package-file.ts'

/** Folders, and parts of file names such as `lock.spec.ts`, that have no code of the running application. */
const SKIPPED = new Set(
  'node_modules dist build out coverage generated test tests __tests__ __mocks__ e2e e2e-spec spec sim d'.split(
    ' ',
  ),
)
const ENTRIES_MAX = 20_000
const FILE_BYTES_MAX = 300_000
const BYTES_MAX = 40_000_000

const entriesOf = (folder: string) => {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.'))
      .toSorted((one, other) => (one.name < other.name ? -1 : 1))
  } catch {
    // It may belong to another user.
    return []
  }
}

/** The texts by their paths, the nearest first. */
const textsAround = (entry: string): ReadonlyMap<string, string> => {
  const top = projectFolder(dirname(entry))
  const texts = new Map([[entry, readCode(entry)]])
  const outer = upwards(dirname(entry)).filter((one) => one.startsWith(top))
  let [entries, bytes] = [0, 0]
  for (const start of outer) {
    const folders = [start]
    for (const folder of folders) {
      for (const one of entriesOf(folder)) {
        if (++entries > ENTRIES_MAX || bytes > BYTES_MAX) return texts
        const path = join(folder, one.name)
        if (one.isDirectory() && !SKIPPED.has(one.name) && !outer.includes(path)) folders.push(path)
        const kinds = one.name.split('.').slice(1)
        if (!one.isFile() || !isScript(path) || kinds.some((kind) => SKIPPED.has(kind))) continue
        const { size } = statSync(path)
        if (size > FILE_BYTES_MAX) continue
        bytes += size
        texts.set(path, readCode(path))
      }
    }
  }
  return texts
}

export class ProjectFiles {
  private readonly entry: string
  private texts: ReadonlyMap<string, string> | undefined

  constructor(entry: string) {
    this.entry = entry
  }

  /** The nearest files whose text passes a test. */
  where(test: (text: string) => boolean, max: number): readonly string[] {
    this.texts ??= textsAround(this.entry)
    return [...this.texts].flatMap(([file, text]) => (test(text) ? file : [])).slice(0, max)
  }
}
