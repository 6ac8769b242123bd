/** What the core needs from the program around it, because it uses no Node API. */

import type { Place } from '#sim'

/** The program around the core. */
export interface Host {
  /**
   * Runs a lock's code. Meanwhile Node blocks its access to the host's time, randomness and input.
   *
   * @param where the code that is running, for the body of a single run
   */
  readonly guarded: <Result>(body: () => Result, where?: () => Place) => Result
  /** The absolute path of a module, by which it is stored. */
  readonly absolutePath: (reference: string) => string
  /** The same path relative to the current folder, as a user writes it. */
  readonly shownPath: (absolute: string) => string
  /** The line of this module that is running, e.g. `my-lock.ts:12`, or that of a built-in lock; undefined if it is not known. */
  readonly lineIn: (module: string | undefined) => string | undefined
  /** The same with the lines of its callers, innermost first. */
  readonly linesIn: (module: string | undefined) => readonly string[]
  /** The innermost line in a stack that belongs to this module or to a file beside it, e.g. `my-lock.ts:12`. */
  readonly lineInStack: (module: string, stack: string) => string | undefined
  /** The path, as a user writes it, and the lines of a file that is named relative to a module, or of a built-in lock. */
  readonly readSource: (
    module: string | undefined,
    file: string,
  ) => { path: string; lines: readonly string[] } | undefined
  /** Whether printed commands are for the shells of Windows. */
  readonly isWindows: boolean
  /** Shows a warning to the author of the program. */
  readonly warn: (text: string) => void
}

/** Globals of browsers and Node. The core is compiled without the types of either. */
// oxlint-disable-next-line no-restricted-globals
export const hostGlobals = globalThis as unknown as {
  btoa(bytes: string): string
  readonly TextEncoder: new () => { encode(text: string): Uint8Array }
  readonly console: { warn(text: string): void }
  /** Set by the budget of the tests. As a global, it reaches every copy of locksim in a thread. */
  readonly locksimCountEvents?: (events: number, isRealCode: boolean) => void
  /** Set by the tests, which tell locks apart by the content of their files. */
  readonly locksimLoaded?: (lock: object, reference: string) => void
  readonly navigator?: { readonly platform?: string }
}

/** The default, without Node: there are no modules of users, and the browser page does its own guarding. */
let host: Host = {
  guarded: (body) => body(),
  absolutePath: (reference) => reference,
  shownPath: (absolute) => absolute,
  lineIn: () => undefined,
  linesIn: () => [],
  lineInStack: () => undefined,
  readSource: () => undefined,
  isWindows: hostGlobals.navigator?.platform?.startsWith('Win') === true,
  warn: (text) => hostGlobals.console.warn(text),
}

/** The host of this thread. */
export const currentHost = (): Host => host

/** Sets the host. A program does this once, before its first run. */
export const useHost = (other: Host): void => {
  host = other
}
