/** The output of `new --json`. */

interface NewJson {
  /** The paths of the new files. */
  readonly files: readonly string[]
  /** With `--real` or `--job`: why the module does not run yet, or null. */
  readonly problem?: string | null
  /** With `--real` or `--job`: what locksim has observed, in sentences. */
  readonly steps?: readonly string[]
  /** With `--real` or `--job`: what the module assumes, in sentences. */
  readonly guesses?: readonly string[]
  /** With `--real` or `--job`: the `line` and `code` of each place to change in the module. */
  readonly toChange?: readonly { readonly line: number; readonly code: string }[]
  /** The next commands, in this order. */
  readonly next: readonly string[]
}

export const newJson = (fields: NewJson) => ({ format: 'locksim-new/1', ...fields })
