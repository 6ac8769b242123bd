/** Undo and redo. */

/** Values that can be undone and redone. */
export interface Past<Value> {
  readonly before: readonly Value[]
  readonly present: Value
  readonly after: readonly Value[]
}

const STEPS_MAX = 200

/** A new value. What was undone before cannot be redone any more. */
export const recorded = <Value>({ before, present }: Past<Value>, value: Value): Past<Value> => ({
  before: [...before, present].slice(-STEPS_MAX),
  present: value,
  after: [],
})

/** One step back, if there is one. */
export const undone = <Value>(past: Past<Value>): Past<Value> => {
  const { before, present, after } = past
  return before.length === 0
    ? past
    : {
        before: before.slice(0, -1),
        present: before.at(-1) as Value,
        after: [present, ...after],
      }
}

/** One step forward, if there is one. */
export const redone = <Value>(past: Past<Value>): Past<Value> => {
  const { before, present, after } = past
  return after.length === 0
    ? past
    : { before: [...before, present], present: after[0] as Value, after: after.slice(1) }
}
