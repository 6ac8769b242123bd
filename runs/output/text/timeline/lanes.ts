/** The lanes of a timeline: who had the lock, what each client believed, and the data. */

import { numeral } from '#checkers'
import { beliefParts } from '../../../explain/story/picture/belief-parts.ts'
import { spanTexts } from '../../../explain/story/picture/job-spans.ts'
import type { JobSpan } from '../../../explain/story/picture/job-spans.ts'
import { beliefTexts } from '../../../explain/story/picture/lane-texts.ts'
import { counterOf } from '../../../explain/story/picture/operations.ts'
import type { Operation } from '../../../explain/story/picture/operations.ts'
import { emptyCells } from './lane-cells.ts'
import type { Cells } from './lane-cells.ts'
import type { Chart } from './timeline-chart.ts'
import { drawFaults, nameFaults } from './fault-cells.ts'
import type { Colour } from '../style.ts'

/** A lane of this character. It ends with the run: only that of the data goes on, to show the result. */
const laneOf = ({ style, width, endColumn }: Chart, ground: string): Cells => {
  const line = emptyCells(width, ground, style.paint.dim)
  if (endColumn < width) line.fill(endColumn, width, ' ')
  return line
}

/** The lock: to whom the servers had granted it. */
export const lockLane = (chart: Chart): Cells => {
  const { picture, style, columnOf, colourOf } = chart
  const { glyphs } = style
  const line = laneOf(chart, glyphs.nobody)
  for (const { client, fromMs, toMs } of picture.grants) {
    const { bar, text } = colourOf(client)
    const [from, to] = [columnOf(fromMs), columnOf(toMs)]
    line.fill(from, to, glyphs.believes, bar, text)
    const number = /\d+$/.exec(client)?.[0]
    line.label(from, to, number === undefined ? [client] : [client, number])
  }
  return line
}

const colourOfWrite = ({ colourOf, style }: Chart, { client, overwrites }: Operation): Colour =>
  overwrites === undefined ? colourOf(client).bar : style.paint.bad

/** The writes of the clients above, on their way to the data. */
const drawWritesFromAbove = (chart: Chart, client: string, line: Cells): void => {
  const { clients } = chart.picture.setup.nodes
  for (const one of chart.picture.operations) {
    if (one.kind === 'read' || clients.indexOf(one.client) >= clients.indexOf(client)) continue
    line.mark(chart.columnOf(one.atMs), chart.style.glyphs.idle, colourOfWrite(chart, one))
  }
}

/** What a client believes: solid while it is true, hatched once it is false. */
export const clientLane = (chart: Chart, client: string): Cells => {
  const { picture, style, columnOf, colourOf } = chart
  const { glyphs } = style
  const line = laneOf(chart, glyphs.lane)
  const { bar, text } = colourOf(client)
  const parts = picture.beliefs
    .filter((belief) => belief.client === client)
    .flatMap(beliefParts)
    .map((part) => ({ ...part, from: columnOf(part.fromMs), to: columnOf(part.toMs) }))
  for (const { from, to } of parts) line.fill(from, to, glyphs.believes, bar, text)
  // A column that has both shows what is false, and so does the one in which it ends.
  for (const { from, to, isTrue } of parts) {
    if (!isTrue) line.fill(from, to + 1, glyphs.expired, bar)
  }
  drawFaults(chart, client, line)
  drawWritesFromAbove(chart, client, line)
  nameFaults(chart, client, line)
  for (const part of parts) line.label(part.from, part.to, beliefTexts(part), !part.isTrue)
  return line
}

/** The jobs of a client, or the jobs that had a key. */
export const jobLane = (chart: Chart, lane: string, spans: readonly JobSpan[]): Cells => {
  const { style, columnOf, colourOf } = chart
  const line = laneOf(chart, style.glyphs.lane)
  const own = spans.filter((span) => span.lane === lane)
  for (const { client, fromMs, toMs } of own) {
    const { bar, text } = colourOf(client)
    line.fill(columnOf(fromMs), columnOf(toMs), style.glyphs.believes, bar, text)
  }
  drawFaults(chart, lane, line)
  for (const span of own) line.label(columnOf(span.fromMs), columnOf(span.toMs), spanTexts(span))
  nameFaults(chart, lane, line)
  return line
}

/** What faults do to a server. */
export const serverLane = (chart: Chart, server: string): Cells => {
  const line = laneOf(chart, chart.style.glyphs.lane)
  drawFaults(chart, server, line)
  nameFaults(chart, server, line)
  return line
}

/** A node of a commit protocol: when it is in doubt, and what it decides. */
export const participantLane = (chart: Chart, node: string): Cells => {
  const { picture, style, columnOf } = chart
  const { glyphs, paint } = style
  const line = laneOf(chart, glyphs.lane)
  const doubts = picture.doubts.filter((one) => one.node === node)
  for (const { fromMs, toMs } of doubts) line.fill(columnOf(fromMs), columnOf(toMs), glyphs.doubt)
  drawFaults(chart, node, line)
  for (const { atMs, decision, isContrary } of picture.decisions.filter(
    (one) => one.node === node,
  )) {
    const sign = isContrary ? glyphs.unsafe : glyphs.acts
    line.mark(columnOf(atMs), `${sign}${decision}s`, isContrary ? paint.bad : paint.strong)
  }
  for (const { fromMs, toMs } of doubts) {
    line.label(columnOf(fromMs), columnOf(toMs), ['in doubt'], true)
  }
  nameFaults(chart, node, line)
  return line
}

/** The data: each write with the new value, and at the end the value that was expected. */
export const dataLane = (chart: Chart): Cells => {
  const { picture, style, width, columnOf, colourOf } = chart
  const { glyphs, paint } = style
  const line = emptyCells(width, glyphs.lane, paint.dim)
  const writes = picture.operations.filter(({ kind }) => kind !== 'read')
  const { start, expected } = counterOf(picture.operations)
  const edges = [...writes.map(({ atMs }) => columnOf(atMs)), width]
  const sign = { read: glyphs.lane, written: glyphs.write, refused: glyphs.idle } as const
  writes.forEach((write, index) => {
    const from = edges[index] as number
    if (write.kind === 'written') line.fill(from, width, glyphs.lane, colourOf(write.client).bar)
    const its = write.overwrites === undefined ? sign[write.kind] : glyphs.unsafe
    line.mark(from, its, colourOfWrite(chart, write))
  })
  line.label(0, edges[0] as number, [numeral(start)])
  writes.forEach(({ kind, value, what }, index) => {
    const isLast = index === writes.length - 1
    const isWrong = isLast && what === undefined && value !== undefined && value < expected
    const texts = [
      ...(kind === 'refused' ? ['refused'] : []),
      ...(isWrong ? [`${numeral(value)}, not ${numeral(expected)}`] : []),
      ...(value === undefined || what !== undefined ? [] : [numeral(value)]),
    ]
    line.label(edges[index] as number, edges[index + 1] as number, texts)
  })
  return line
}
