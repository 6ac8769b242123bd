/** Watches the first runs of a program, and chooses the packages that its searches keep from one process to the next. */

import { escaped } from '../../../engine/plan/regexp.ts'
import type { ModuleFile } from './module-files.ts'
import { packageWith } from '../../../user-code/modules/package-file.ts'

/** A package is large from this size on, with its small dependencies. Only the files that the program loads count. */
const LARGE_BYTES = 100_000
/** Loading a file takes about as long as evaluating this much code. */
const BYTES_PER_FILE = 2_000

const LOCK_NAME = /(?<![bc])lock|mutex|semaphore|leader/

/** Requests that may take a lock, each with the code that would write it. An ORM only passes them on, or builds them from parts. */
const LOCK_REQUESTS: readonly (readonly [sent: RegExp, code: (sent: string) => string])[] = [
  [/^(?:eval|fcall)/i, () => String.raw`redis\.p?call\(|\.(?:evalsha|fcall|defineCommand)\(`],
  [/^h?setnx |^set .* nx\b/i, () => String.raw`['"]nx['"]|\bnx: ?(?:true|!0)|\.h?setnx\(`],
  [/(?<=^update \w+ set )\w*(?:_lock|locked_)\w*/i, escaped],
  [/\bpg_\w*advisory\w*/i, escaped],
  [/(?<=^insert into )\w+/i, (table) => String.raw`['"\x60]\s*insert into "?${table}\b`],
]

interface Surveyed {
  readonly name: string
  readonly files: Set<ModuleFile>
  /** The packages that it imports, and those of them that it imports while it loads. */
  readonly uses: Set<Surveyed>
  readonly needs: Set<Surveyed>
  isFresh: boolean
}

const ownBytesOf = ({ files }: Surveyed): number =>
  [...files].reduce((sum, { text = '' }) => sum + text.length + BYTES_PER_FILE, 0)

const reachable = (from: readonly Surveyed[], next: (one: Surveyed) => Iterable<Surveyed>) => {
  const found = new Set(from)
  for (const one of found) for (const other of next(one)) found.add(other)
  return [...found]
}

const isLarge = (one: Surveyed): boolean =>
  reachable([one], ({ uses }) => [...uses].filter((used) => ownBytesOf(used) < LARGE_BYTES))
    .map(ownBytesOf)
    .reduce((sum, bytes) => sum + bytes) >= LARGE_BYTES

export class PackageSurvey {
  /** By folder. The user's own code has none. */
  private readonly packages = new Map<string | undefined, Surveyed>()
  private readonly lockCode = new Set<string>()
  private readonly sideEffects: () => number

  /** @param sideEffects changes whenever the running process gets a timer, a connection, a listener or a variable, or prints */
  constructor(sideEffects: () => number) {
    this.sideEffects = sideEffects
  }

  /** Notes an import, and makes it with `load`. */
  import<Result>(
    file: ModuleFile,
    from: ModuleFile,
    isLoading: boolean,
    load: () => Result,
  ): Result {
    if (file.isShared) return load()
    const [importer, imported] = [this.packageOf(from), this.packageOf(file)]
    imported.files.add(file)
    if (importer === imported) return load()
    importer.uses.add(imported)
    if (isLoading) importer.needs.add(imported)
    const before = this.sideEffects()
    try {
      return load()
    } finally {
      imported.isFresh ||= this.sideEffects() !== before
    }
  }

  /** Notes that a file has imported a mock, which belongs to one process. */
  mocked(importer: ModuleFile): void {
    this.packageOf(importer).isFresh = true
  }

  sent(request: string): void {
    for (const [pattern, codeOf] of LOCK_REQUESTS) {
      const [found] = pattern.exec(request) ?? []
      if (found !== undefined) this.lockCode.add(codeOf(found))
    }
  }

  /**
   * The folders of the large packages and of those that they use, and the names of the large ones that other code imports.
   *
   * @param clients the names of client libraries, which have the code of all requests
   */
  choose(clients: readonly string[]) {
    const patterns = [...this.lockCode].map((code) => new RegExp(code, 'i'))
    const all = [...this.packages.values()]
    for (const one of all.filter(({ name }) => !clients.includes(name)))
      one.isFresh ||= [...one.files].some(({ text = '' }) =>
        patterns.some((code) => code.test(text)),
      )
    // A kept package would hold on to one copy of what it imports while it loads.
    const mayBeKept = (one: Surveyed): boolean =>
      reachable([one], ({ needs }) => needs).every(({ isFresh }) => !isFresh)
    const large = all.filter((one) => mayBeKept(one) && isLarge(one))
    const kept = reachable(large, ({ uses }) => [...uses].filter(mayBeKept))
    const isOutermost = (one: Surveyed): boolean =>
      all.some((user) => user.uses.has(one) && !kept.includes(user))
    return {
      names: [...new Set(large.filter(isOutermost).map(({ name }) => name))],
      folders: new Set(
        [...this.packages].flatMap(([folder, one]) => (kept.includes(one) ? [folder] : [])),
      ),
    }
  }

  private packageOf({ packageFolder, path }: ModuleFile): Surveyed {
    const known = this.packages.get(packageFolder)
    if (known !== undefined) return known
    const name = packageWith(path) ?? ''
    const isFresh = packageFolder === undefined || LOCK_NAME.test(name)
    const made: Surveyed = { name, isFresh, files: new Set(), uses: new Set(), needs: new Set() }
    this.packages.set(packageFolder, made)
    return made
  }
}
