/** What the lanes of a timeline share: the picture, its folded time in columns, and the colours of the clients. */

import type { Picture } from '../../../explain/story/picture/picture.ts'
import { foldedScale } from '../../../explain/story/picture/scale.ts'
import type { Anchor } from '../../../explain/story/picture/scale.ts'
import type { Span } from '../../../explain/story/picture/span.ts'
import type { Row } from '../../../explain/story/rows.ts'
import type { Colour, Style } from '../style.ts'

/** A timeline that is being drawn. */
export interface Chart {
  readonly picture: Picture
  readonly style: Style
  /** The columns of a lane, without its name. */
  readonly width: number
  /** Where the run ends. */
  readonly endColumn: number
  columnOf(atMs: number): number
  /** The colours of a client: of its bars, and of texts on them. */
  colourOf(client: string): { readonly bar: Colour; readonly text: Colour }
}

/** After the end of the run, for what the data came to. */
const TAIL_COLUMNS = 11
const DISTANCES = { sign: 2, gap: 0.1 } as const

/** With more moments, a whole run would show nothing. */
const COLUMNS_PER_MOMENT = 1.2

const anchorsOf = (picture: Picture, rows: readonly Row[]): readonly Anchor[] => {
  const { beliefs, grants, disturbances, operations, doubts, decisions } = picture
  const edges = (spans: readonly Span[], hasSign: boolean): readonly Anchor[] =>
    spans.flatMap(({ fromMs, toMs }) => [fromMs, toMs].map((atMs) => ({ atMs, hasSign })))
  const writes = operations.filter(({ kind }) => kind !== 'read')
  return [
    ...edges([...beliefs, ...grants, ...doubts, ...(picture.operation?.jobs ?? [])], false),
    ...edges(disturbances, true),
    ...[...writes, ...decisions, ...rows].map(({ atMs }) => ({ atMs, hasSign: true })),
  ]
}

/** The whole run, or the part that the sentences are about if there is no room for more. */
const windowOf = (
  { endMs }: Picture,
  rows: readonly Row[],
  momentsMax: number,
  moments: number,
): Span => {
  const fromMs = rows[0]?.atMs ?? 0
  const toMs = rows.at(-1)?.atMs ?? endMs
  return moments <= momentsMax || toMs <= fromMs ? { fromMs: 0, toMs: endMs } : { fromMs, toMs }
}

/** The picture without what lies outside of a window. */
const within = (picture: Picture, { fromMs, toMs }: Span): Picture => {
  const spans = <One extends Span>(all: readonly One[]): readonly One[] =>
    all.filter((one) => one.toMs >= fromMs && one.fromMs <= toMs)
  const moments = <One extends { readonly atMs: number }>(all: readonly One[]): readonly One[] =>
    all.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs)
  return {
    ...picture,
    beliefs: spans(picture.beliefs),
    grants: spans(picture.grants),
    doubts: spans(picture.doubts),
    disturbances: spans(picture.disturbances),
    operations: moments(picture.operations),
    decisions: moments(picture.decisions),
    ...(picture.operation && {
      operation: { jobs: spans(picture.operation.jobs), keys: spans(picture.operation.keys) },
    }),
  }
}

/** Prepares a timeline. `rows` are its sentences. */
export const chartOf = (
  picture: Picture,
  rows: readonly Row[],
  style: Style,
  width: number,
): Chart => {
  const anchors = anchorsOf(picture, rows)
  const moments = new Set(anchors.map(({ atMs }) => atMs)).size
  const window = windowOf(picture, rows, width / COLUMNS_PER_MOMENT, moments)
  const scale = foldedScale(anchors, { ...window, left: 0, right: width - TAIL_COLUMNS }, DISTANCES)
  const { clients } = picture.setup.nodes
  const colours = clients.map((_client, index) => ({
    bar: (text: string) => style.paint.client(index, text),
    text: (text: string) => style.paint.onClient(index, text),
  }))
  const plain = { bar: style.paint.strong, text: style.paint.strong }
  return {
    picture: within(picture, window),
    style,
    width,
    endColumn: Math.round(scale.x(window.toMs)),
    columnOf: (atMs) => Math.round(scale.x(atMs)),
    colourOf: (client) => colours[clients.indexOf(client)] ?? plain,
  }
}
