/** Watches what an application reads, lists and looks for, and tells which of that has helped to build its tables. */

import { basename, dirname, extname, sep } from 'node:path'
import { isPackageFile } from '../../user-code/modules/package-file.ts'
import type { FileUse } from '../node/outside.ts'
import { filesOnStack } from '../node/source-line.ts'
import { theRealm } from '../adapter/backends/index.ts'
import type { DumpInput } from '../adapter/migrations/dump-inputs.ts'

interface Use {
  readonly path: string
  readonly use: FileUse
  /** The innermost file of the project on the stack; undefined if a package acts on its own. */
  readonly by: string | undefined
  readonly isBuilding: boolean
}

const isBelow = (path: string, folder: string): boolean => path.startsWith(folder + sep)

/** `.entity.ts` or `.js` if all these files end in it, so that a new service beside them changes nothing. */
const commonEnding = (files: readonly string[]): string => {
  const [first = ''] = files
  const endings = [/\.[^.]+\.[^.]+$/.exec(basename(first))?.[0] ?? extname(first), extname(first)]
  return endings.find((ending) => files.every((file) => file.endsWith(ending))) ?? ''
}

export class UsedPaths {
  /** Set when the application has started, and a tool creates its tables. */
  isBuilding = false
  private readonly uses: Use[] = []

  constructor() {
    const { modules } = theRealm()
    modules.onUse = (path, use) => {
      if (isPackageFile(path + sep)) return
      const by = filesOnStack((file) => modules.isLoaded(file)).find((one) => !isPackageFile(one))
      this.uses.push({ path, use, by, isBuilding: this.isBuilding })
    }
  }

  /** Whether the application has asked for a `.env` file. */
  get wantsEnvFile(): boolean {
    return this.uses.some(({ use }) => use === 'variables')
  }

  /**
   * The code that has built the tables, and what it has used.
   *
   * @param entities whoever lists a folder with one of them does that to find them
   */
  inputsOf(code: ReadonlySet<string>, entities: readonly string[] = []): readonly DumpInput[] {
    const listings = this.uses.filter(({ use }) => use === 'entries' || use === 'tree')
    const searches = listings.filter(({ path, use }) =>
      entities.some((file) => (use === 'tree' ? isBelow(file, path) : dirname(file) === path)),
    )
    const wanted = this.uses.filter(({ by, isBuilding }) =>
      by === undefined ? isBuilding : code.has(by),
    )
    const files = wanted.flatMap(({ path, use }): readonly DumpInput[] =>
      use === 'content' || use === 'existence' ? [{ path, use }] : [],
    )
    const listed = new Set(listings.map(({ path }) => path))
    // A search through a tree lists each folder in it.
    const topOf = (folder: string): string =>
      listed.has(dirname(folder)) && dirname(folder) !== folder ? topOf(dirname(folder)) : folder
    const counted = [...searches, ...wanted.filter((one) => listings.includes(one))]
    const folders = [...new Set(counted.map(({ path }) => topOf(path)))].map((top): DumpInput => {
      const isDeep = listings.some(
        ({ path, use }) => topOf(path) === top && (use === 'tree' || path !== top),
      )
      const ending = commonEnding(entities.filter((file) => isBelow(file, top)))
      return { path: top, use: { isDeep, ending } }
    })
    const scripts = [...code, ...searches.flatMap(({ by }) => by ?? [])]
    return [
      ...scripts.map((path): DumpInput => ({ path, use: 'content' })),
      // A search also looks at each file that it passes.
      ...files.filter(
        ({ path, use }) => use === 'content' || !folders.some((one) => isBelow(path, one.path)),
      ),
      ...folders,
    ]
  }
}
