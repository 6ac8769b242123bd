/** What faults do to a node, on its lane of a timeline. */

import { numeral } from '#checkers'
import { disturbanceText, isInstant } from '../../../explain/story/picture/lane-texts.ts'
import type { Cells } from './lane-cells.ts'
import type { Chart } from './timeline-chart.ts'

/** A duration: `15 s`, `1.5 s`, `20 ms`. */
const lengthText = (ms: number): string =>
  ms >= 1_000 ? `${numeral(Math.round(ms / 100) / 10)} s` : `${numeral(Math.round(ms))} ms`

/** The columns of a mark, and those beside its text. */
const MARGINS = 4

/** Draws the signs of the faults of one node. */
export const drawFaults = (
  { picture, style, columnOf }: Chart,
  node: string,
  line: Cells,
): void => {
  const { glyphs, paint } = style
  for (const one of picture.disturbances) {
    if (one.node !== node) continue
    const [from, to] = [columnOf(one.fromMs), columnOf(one.toMs)]
    if (one.kind === 'crashed') line.fill(from, to, glyphs.down, paint.bad)
    else if (isInstant(one.kind)) line.mark(from, glyphs.fault, paint.warn)
    else {
      const sign = one.kind === 'cut' ? glyphs.cut : glyphs.paused
      line.mark(from, sign)
      if (one.isOver) line.mark(to, sign)
    }
  }
}

/** Names the faults of one node where there is room. */
export const nameFaults = (
  { picture, width, columnOf }: Chart,
  node: string,
  line: Cells,
): void => {
  for (const one of picture.disturbances) {
    if (one.node !== node) continue
    const from = columnOf(one.fromMs)
    const text = disturbanceText(one, lengthText)
    // A client goes on after a signal, so the first free place may be far from its mark.
    const endOfMark = one.kind === 'signal' ? from + text.length + MARGINS : width
    line.label(from, isInstant(one.kind) ? endOfMark : columnOf(one.toMs), [text])
  }
}
