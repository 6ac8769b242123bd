/** Walking through the rows of a diagram, some of which are folds. */

import { useMemo, useState } from 'preact/hooks'
import type { SequenceDiagram } from '../../../explain/story/sequence/sequence-data.ts'
import { rowsOfSequence } from '../../../explain/story/sequence/step-words.ts'
import type { SequenceRow } from '../../../explain/story/sequence/step-words.ts'

export interface Walk {
  readonly rows: readonly SequenceRow[]
  /** The index of the chosen row. */
  readonly position: number
  readonly choose: (step: number) => void
  /** Chooses the row so many rows further, or the first or last one. */
  readonly move: (rows: number) => void
  /** Opens or closes the fold that has this step. */
  readonly toggle: (step: number) => void
}

export const useWalk = (sequence: SequenceDiagram, step: number, choose: Walk['choose']): Walk => {
  const [opened, setOpened] = useState<ReadonlySet<number>>(new Set())
  const foldAt = (index: number) =>
    sequence.folds.find(({ first, last }) => first <= index && index <= last)
  // A closed fold stands for its last step. A link to another of its steps opens it.
  const around = foldAt(step)
  const forced = around !== undefined && step < around.last ? around.first : undefined
  if (forced !== undefined && !opened.has(forced)) setOpened(new Set([...opened, forced]))
  const rows = useMemo(
    () => rowsOfSequence(sequence, ({ first }) => opened.has(first) || first === forced),
    // A forced fold is among the opened ones from the next render on.
    [sequence, opened],
  )
  const position = Math.max(
    0,
    rows.findIndex((row) => row.step >= step),
  )
  return {
    rows,
    position,
    choose,
    move: (by) => choose(rows[Math.min(rows.length - 1, Math.max(0, position + by))]?.step ?? 0),
    toggle(index) {
      const fold = foldAt(index)
      if (fold === undefined) return
      const now = new Set(opened)
      const wasOpen = now.delete(fold.first)
      setOpened(wasOpen ? now : now.add(fold.first))
      choose(wasOpen ? fold.last : fold.first)
    },
  }
}
