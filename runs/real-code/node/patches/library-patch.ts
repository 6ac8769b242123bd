/** What patches of client libraries have in common. A patch never changes what its library does. */

import type { Caller } from '#sim'
import { manifestOfProject } from '../../../files/manifest.ts'
import { packageFolderOf, packageWith } from '../../../user-code/modules/package-file.ts'
import type { AsJob } from '../outside.ts'
import type { Frame } from '../realm.ts'
import type { SourceLine } from '../source-line.ts'
import type { DescribeWait } from '../jobs.ts'
import type { BufferedQueries } from './buffered-queries.ts'

/** Holds the frame in which code currently runs. */
export interface FrameHolder {
  frame: Frame | undefined
  /** The caller of the command that a library is writing to its socket. */
  caller?: Caller | undefined
  /** Set while a run names lines. */
  readonly lineNow?: (() => SourceLine | undefined) | undefined
  /** Those of the running process. */
  readonly buffered: BufferedQueries | undefined
  follow(isOnce: boolean): AsJob | undefined
  beginWait(describe: DescribeWait): void
}

export type LibraryMethod = (this: unknown, ...given: readonly object[]) => unknown

/** The exports of a file of a library. */
export type LibraryExports = Readonly<Record<string, { readonly prototype?: object } | undefined>>

/** Patches by the end of the path of their file. */
export type LibraryPatches = Readonly<
  Record<
    string,
    (exports: LibraryExports, place: FrameHolder, module: { exports: unknown }) => void
  >
>

/** Runs a function in a frame. */
export const inFrame = <Result>(
  place: FrameHolder,
  frame: Frame | undefined,
  body: () => Result,
): Result => {
  const before = place.frame
  place.frame = frame
  try {
    return body()
  } finally {
    place.frame = before
  }
}

const callers = new WeakMap<object, { error?: string | undefined }>()

/** Notes that the caller of a command gets an error, such as a timeout of its library. */
export const failCaller = (command: object, error: unknown): void => {
  const caller = callers.get(command)
  if (caller !== undefined) caller.error ??= (error as Error | undefined)?.message
}

/** Runs the function that writes a command. `watch` is called the first time. */
export const withCaller = (
  place: FrameHolder,
  command: object,
  write: () => unknown,
  watch?: () => void,
): unknown => {
  if (place.lineNow === undefined) return write()
  if (!callers.has(command)) {
    callers.set(command, {})
    watch?.()
  }
  place.caller = callers.get(command)
  try {
    return write()
  } finally {
    place.caller = undefined
  }
}

let replacedMethods = 0

/** Replaces a method, if this version of the library has it. */
export const replaceMethod = (
  owner: object | undefined,
  name: string,
  by: (method: LibraryMethod) => LibraryMethod,
): void => {
  const methods = (owner ?? {}) as Record<string, LibraryMethod | undefined>
  const method = methods[name]
  if (method === undefined) return
  methods[name] = by(method)
  replacedMethods++
}

/** The client libraries of a backend. */
export interface ClientLibraries {
  /** The packages that need patches. A wrapper names the package that gets them instead. */
  readonly clients: readonly (readonly [name: string, wrapped?: string])[]
  readonly patches: LibraryPatches
  /** The packages without visible state. All processes share them and their imports. */
  readonly stateless: RegExp
  /** Shared files of which each process needs a copy. They export only functions and constants. */
  readonly statefulFiles?: RegExp
}

/** The folder of the installed package to which a script belongs. */
const folderOf = (file: string): string | undefined =>
  file.endsWith('js') ? packageFolderOf(file) : undefined

/** Patches libraries, and remembers which ones got a patch. */
export class Patcher {
  private readonly libraries: readonly ClientLibraries[]
  private readonly patches: readonly (readonly [string, LibraryPatches[string]])[]
  private readonly byFile = new Map<string, readonly LibraryPatches[string][]>()
  private readonly patched = new Set<string | undefined>()

  constructor(libraries: readonly ClientLibraries[]) {
    this.libraries = libraries
    this.patches = libraries.flatMap(({ patches }) => Object.entries(patches))
  }

  /** Patches a file after it was evaluated, if it has a patch. */
  apply(file: string, module: { exports: unknown }, place: FrameHolder): void {
    const before = replacedMethods
    for (const patch of this.patchesOf(file)) patch(module.exports as LibraryExports, place, module)
    if (replacedMethods > before) this.patched.add(folderOf(file)).add(packageWith(file))
  }

  private patchesOf(file: string): readonly LibraryPatches[string][] {
    const known = this.byFile.get(file)
    if (known !== undefined) return known
    const path = file.replaceAll('\\', '/')
    const found = this.patches.flatMap(([end, patch]) => (path.endsWith(`/${end}`) ? patch : []))
    this.byFile.set(file, found)
    return found
  }

  /** The client libraries among these files that got no patch, e.g. `ioredis 7.0.0`. */
  missingIn(files: readonly string[]): readonly string[] {
    const clients = this.libraries.flatMap((one) => one.clients)
    return [...new Set(files.flatMap((file) => folderOf(file) ?? []))].flatMap((folder) => {
      // An alias has another folder than its name.
      const { name, version } = manifestOfProject(folder)
      const [client, wrapped = folder] = clients.find(([one]) => one === name) ?? []
      const isPatched = this.patched.has(folder) || this.patched.has(wrapped)
      return client === undefined || isPatched ? [] : `${name} ${version}`
    })
  }
}
