/** The few sentences that explain a run, each below its moment. Where two would overlap, they make room for each other. */

import type { Moment } from '../../../explain/story/picture/picture.ts'
import type { Drawing } from '../chart/drawing.ts'
import { eventSentence, momentText } from '../words.ts'

/** A moment with its index in the run. */
export interface Numbered {
  readonly index: number
  readonly moment: Moment
}

const GAP = 14
const WIDTH_MAX = 168

/** Where each caption begins, and how wide it is. */
export const placesOf = (
  anchors: readonly number[],
  pageWidth: number,
): { readonly lefts: readonly number[]; readonly width: number } => {
  const count = Math.max(anchors.length, 1)
  const width = Math.min(WIDTH_MAX, (pageWidth - 10) / count - GAP)
  const lefts = [...anchors]
  for (let index = 1; index < lefts.length; index++) {
    lefts[index] = Math.max(lefts[index] as number, (lefts[index - 1] as number) + width + GAP)
  }
  let right = pageWidth + GAP
  for (let index = lefts.length - 1; index >= 0; index--) {
    lefts[index] = Math.min(lefts[index] as number, right - width - GAP)
    right = lefts[index] as number
  }
  return { lefts, width }
}

const nodeColour = ({ picture }: Drawing, node: string): string => {
  const index = picture.setup.nodes.clients.indexOf(node)
  return index < 0 ? 'var(--soft)' : `var(--client-${(index % 6) + 1})`
}

export const Captions = ({
  drawing,
  width,
  shown,
  isChosen,
  onChoose,
  onZoom,
}: {
  readonly drawing: Drawing
  readonly width: number
  readonly shown: readonly Numbered[]
  readonly isChosen: (index: number) => boolean
  readonly onChoose: (index: number) => void
  readonly onZoom: (atMs: number) => void
}) => {
  // Statements are too long for columns.
  const isWide = !drawing.layout.isNarrow && !drawing.picture.operation && shown.length > 0
  const anchors = shown.map(({ moment }) => drawing.scale.x(moment.atMs))
  const places = placesOf(anchors, width)
  return (
    <>
      {isWide && (
        <svg width={width} height={26} class="leaders" aria-hidden="true">
          {shown.map(({ index }, place) => (
            <path
              d={`M${anchors[place]},0 v6 L${(places.lefts[place] ?? 0) + 1},20 v6`}
              class={isChosen(index) ? 'leader chosen' : 'leader'}
            />
          ))}
        </svg>
      )}
      <ol class={isWide ? 'captions wide' : drawing.layout.isNarrow ? 'captions' : 'captions rows'}>
        {shown.map(({ index, moment }, place) => (
          <li
            key={index}
            style={{
              '--who': nodeColour(drawing, moment.node),
              ...(isWide ? { left: `${places.lefts[place]}px`, width: `${places.width}px` } : {}),
            }}
          >
            <button
              type="button"
              aria-pressed={isChosen(index)}
              class={moment.isClash ? 'clashing' : ''}
              onClick={() => onChoose(index)}
              onDblClick={() => onZoom(moment.atMs)}
            >
              <time>{momentText(moment.atMs, drawing.layout.isShort)}</time>{' '}
              <span>{eventSentence(moment, drawing.layout.isShort)}.</span>
              {moment.source !== undefined && <code>{moment.source}</code>}
            </button>
          </li>
        ))}
      </ol>
    </>
  )
}
