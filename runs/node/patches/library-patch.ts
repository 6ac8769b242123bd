/** What patches of client libraries have in common. A patch never changes what its library does. */

import type { AsJob } from '../outside.ts'
import type { Frame } from '../realm.ts'

/** Holds the frame in which code currently runs. */
export interface FrameHolder {
  frame: Frame | undefined
  follow(isOnce: boolean): AsJob | undefined
}

export type LibraryMethod = (this: unknown, ...given: readonly object[]) => unknown

/** The exports of a file of a library. */
export type LibraryExports = Readonly<Record<string, { readonly prototype?: object } | undefined>>

/** Patches by the end of the path of their file. */
export type LibraryPatches = Readonly<
  Record<string, (exports: LibraryExports, place: FrameHolder) => void>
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

/** Replaces a method, if this version of the library has it. */
export const replaceMethod = (
  owner: object | undefined,
  name: string,
  by: (method: LibraryMethod) => LibraryMethod,
): void => {
  const methods = (owner ?? {}) as Record<string, LibraryMethod | undefined>
  const method = methods[name]
  if (method !== undefined) methods[name] = by(method)
}

/** Returns a function that patches a file of a library after it was evaluated, if it is one of these. */
export const patcherOf = (...tables: readonly LibraryPatches[]) => {
  const patches = tables.flatMap((table) => Object.entries(table))
  return (file: string, exports: unknown, place: FrameHolder): void => {
    const path = file.replaceAll('\\', '/')
    for (const [end, patch] of patches) {
      if (path.endsWith(end) && path.at(-end.length - 1) === '/')
        patch(exports as LibraryExports, place)
    }
  }
}
