/** The table of locks as plain data, for its web page. */

/** A violated guarantee, and the seed of the smallest run that violates it. */
export interface TableViolation {
  readonly guarantee: string
  /** Whether it fails a run: the lock documents the guarantee, or every user needs it. */
  readonly decides: boolean
  readonly seed: number
}

/** One lock under one fault class. */
export interface TableCell {
  /** One character, or two. */
  readonly sign: string
  /** The meaning of the sign. */
  readonly meaning: string
  /** The most important one first. */
  readonly violated: readonly TableViolation[]
}

/** One lock under all fault classes. */
export interface TableLock {
  readonly name: string
  readonly summary: string
  readonly useWhen: string | undefined
  readonly steps: readonly string[]
  readonly services: readonly string[]
  /** The guarantees that it documents. */
  readonly documents: readonly string[]
  /** In the order of the fault classes. */
  readonly cells: readonly TableCell[]
}

/** The whole table. */
export interface LockTable {
  /** The number of runs in each cell, in words. */
  readonly runs: string
  readonly classes: readonly { readonly name: string; readonly summary: string }[]
  readonly legend: readonly string[]
  readonly families: readonly { readonly title: string; readonly locks: readonly TableLock[] }[]
}
