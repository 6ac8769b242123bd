/** A row of the table of known locks. All are model-labelled: they come from reading each lock, and the report that it follows. */

/** The right answer on a lock. Lists of names are separated by spaces. */
export interface Truth {
  /** A built-in lock, or a module relative to `locks/`. */
  readonly lock: string
  readonly parameters?: Readonly<Record<string, number | boolean | string>>
  /** Its defects. At least one must be found; without these and a rule, none may be reported. */
  readonly defects?: string
  /** Defects that follow from those, or are rare. */
  readonly also?: string
  /** Instead of both: the rule that its first defect breaks. */
  readonly rule?: string
  /** The limits that must be reported, and those that may be. Without `may`, limits are not judged. */
  readonly limits?: string
  readonly may?: string
  /** The repair of one of its defects, or else of its first limit. Null if no repair is known, so that they must have none. */
  readonly fix?: RegExp | null
  /** What its first screen must show. */
  readonly shows?: RegExp
  /** Set if the examination decides without any saved run. A broken lock then stops at its first defect. */
  readonly byExamination?: true
  /** The random runs of its whole campaign, if not the usual number. */
  readonly runs?: number
}

export const isBrokenLock = ({ defects, rule }: Truth): boolean => (defects ?? rule) !== undefined

export const stopsAtDefect = (truth: Truth): boolean =>
  truth.byExamination === true && isBrokenLock(truth)
