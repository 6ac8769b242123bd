/** How far a job of a campaign is. It is in shared memory, so that the main thread can read it while the job's thread is busy. */

const FIELDS = ['runs', 'violated', 'isTryingFix', 'written'] as const

/**
 * `runs`: the runs of a part before the current one. `violated`: a bit for each guarantee that they violated, in the order of `guaranteeNames`.
 * `isTryingFix`: 1 while a repair is tried. `written`: the characters of its confirmed failures, which follow the fields.
 */
type ProgressField = (typeof FIELDS)[number]

/** The progress of one job. */
export type JobProgress = Int32Array

/** Enough for the first few failures. */
const CHARACTERS = 2_000

/** The progress of a job that has not begun. */
export const makeProgress = (): JobProgress =>
  new Int32Array(new SharedArrayBuffer((FIELDS.length + CHARACTERS) * Int32Array.BYTES_PER_ELEMENT))

/** What a job has reported last. */
export const readProgress = (progress: JobProgress, field: ProgressField): number =>
  Atomics.load(progress, FIELDS.indexOf(field))

let current: JobProgress | undefined

/** Does work that reports its progress there. */
export const withProgress = <Result>(
  progress: JobProgress | undefined,
  work: () => Result,
): Result => {
  const outer = current
  current = progress
  try {
    return work()
  } finally {
    current = outer
  }
}

/** Reports how far the current job is. Does nothing if it is not watched. */
export const reportProgress = (field: ProgressField, value: number): void => {
  if (current !== undefined) Atomics.store(current, FIELDS.indexOf(field), value)
}

/** Reports a failure that the current job has confirmed, as plain data. */
export const reportFailure = (failure: object): void => {
  if (current === undefined) return
  const [text, from] = [`${JSON.stringify(failure)}\n`, readProgress(current, 'written')]
  if (from + text.length > CHARACTERS) return
  for (let at = 0; at < text.length; at++) current[FIELDS.length + from + at] = text.charCodeAt(at)
  reportProgress('written', from + text.length)
}

/** Those that a job has reported so far. */
export const readFailures = (progress: JobProgress): readonly unknown[] =>
  String.fromCharCode(
    ...progress.subarray(FIELDS.length, FIELDS.length + readProgress(progress, 'written')),
  )
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as unknown)
