/** How far a task of a campaign is. It is in shared memory, so that the main thread can read it while the task's thread is busy. */

const FIELDS = ['runs', 'violated', 'isTryingFix', 'written', 'states', 'simulated'] as const

/**
 * `runs`: the runs of a part before the current one. `violated`: a bit for each guarantee that they violated, in the order of `guaranteeNames`.
 * `isTryingFix`: 1 while a repair is tried. `written`: the characters of its confirmed failures, which follow the fields.
 * `states`: those that the exhaustive search of peers has visited. `simulated`: all runs, whatever they were made for.
 */
type ProgressField = (typeof FIELDS)[number]

/** The progress of one task. */
export type TaskProgress = Int32Array

/** Enough for the first few failures. */
const CHARACTERS = 2_000

/** The progress of a task that has not begun. */
export const makeProgress = (): TaskProgress =>
  new Int32Array(new SharedArrayBuffer((FIELDS.length + CHARACTERS) * Int32Array.BYTES_PER_ELEMENT))

/** What a task has reported last. */
export const readProgress = (progress: TaskProgress, field: ProgressField): number =>
  Atomics.load(progress, FIELDS.indexOf(field))

/** Reports how far a task is. Does nothing if it is not watched. */
export const reportProgress = (
  progress: TaskProgress | undefined,
  field: ProgressField,
  value: number,
): void => {
  if (progress !== undefined) Atomics.store(progress, FIELDS.indexOf(field), value)
}

/** Counts a run. Several tasks may count in the same progress. */
export const countSimulated = (progress: TaskProgress | undefined): void => {
  if (progress !== undefined) Atomics.add(progress, FIELDS.indexOf('simulated'), 1)
}

/** Reports a failure that a task has confirmed, as plain data. */
export const reportFailure = (progress: TaskProgress | undefined, failure: object): void => {
  if (progress === undefined) return
  const [text, from] = [`${JSON.stringify(failure)}\n`, readProgress(progress, 'written')]
  if (from + text.length > CHARACTERS) return
  for (let at = 0; at < text.length; at++) progress[FIELDS.length + from + at] = text.charCodeAt(at)
  reportProgress(progress, 'written', from + text.length)
}

/** Those that a task has reported so far. */
export const readFailures = (progress: TaskProgress): readonly unknown[] =>
  String.fromCharCode(
    ...progress.subarray(FIELDS.length, FIELDS.length + readProgress(progress, 'written')),
  )
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as unknown)
