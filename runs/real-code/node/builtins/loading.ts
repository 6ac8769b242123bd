/** Records what a module does while it is loaded, to explain failures. The host uses this file, too, so it has no imports. */

/** The record of one attempt to load a module. */
export interface Loading {
  /** The output of the module. */
  readonly printed: string[]
  /** Environment variables that were read, but are not set. */
  readonly missing: Set<string>
  /** Whether it has looked for a `.env` file. */
  wantsEnvFile?: boolean
  /** The stack of its call of `process.exit`. */
  exitStack?: string | undefined
}

/** The property for the record on the `process` that loads the module. */
export const LOADING = Symbol.for('locksim.loading')

/** The current record; undefined when no module is being loaded. */
export const loadingNow = (): Loading | undefined =>
  Reflect.get(Reflect.get(globalThis, 'process') as object, LOADING) as Loading | undefined
