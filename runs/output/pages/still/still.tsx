/** A run as one SVG file, for places that show images and no pages. */

import type { Moment, Picture } from '../../../explain/story/picture/picture.ts'
import { Chart, heightOf } from '../chart/chart.tsx'
import { drawingOf } from '../chart/drawing.ts'
import { placesOf } from '../run/captions.tsx'
import { momentText, pageSentence } from '../words.ts'

const MARGIN = 10
const CHART_TOP = 74
const LEADERS_HEIGHT = 26
const LINE_HEIGHT = 17
const CHARACTER_WIDTH = 7

/** Breaks a text, because SVG does not. */
const wrapped = (text: string, width: number): readonly string[] => {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`
    if (lines.length > 0 && longer.length * CHARACTER_WIDTH <= width)
      lines[lines.length - 1] = longer
    else lines.push(word)
  }
  return lines
}

/** The image. Its captions are these moments. */
export const Still = ({
  picture,
  captions,
  width,
}: {
  readonly picture: Picture
  readonly captions: readonly Moment[]
  readonly width: number
}) => {
  const inner = width - 2 * MARGIN
  const view = { fromMs: 0, toMs: picture.endMs, clocks: false }
  const drawing = drawingOf({ picture, view, width: inner, id: 'run' })
  const anchors = captions.map(({ atMs }) => drawing.scale.x(atMs))
  const places = placesOf(anchors, inner)
  const texts = captions.map(({ text }) => wrapped(`${pageSentence(text)}.`, places.width - 8))
  const top = CHART_TOP + heightOf(drawing)
  const lines = Math.max(...texts.map(({ length }) => length)) + 1
  const height = top + LEADERS_HEIGHT + lines * LINE_HEIGHT + MARGIN
  const { text, detail } = picture.headline
  return (
    <svg
      xmlns="http://www.w3.org/2000/svg"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
    >
      <style />
      <rect width={width} height={height} rx={6} class="void" />
      <g transform={`translate(${MARGIN},0)`}>
        <text y={32} style={{ fontSize: '21px', fontWeight: 600 }}>
          {pageSentence(text)}
        </text>
        <text y={54}>{pageSentence(detail ?? '')}</text>
        <g transform={`translate(0,${CHART_TOP})`}>
          <Chart drawing={drawing} width={inner} />
        </g>
        <g transform={`translate(0,${top})`}>
          {captions.map(({ atMs, node, isClash }, index) => {
            const left = places.lefts[index] ?? 0
            const client = picture.setup.nodes.clients.indexOf(node)
            const colour = client < 0 ? 'var(--soft)' : `var(--client-${client + 1})`
            const caption = texts[index] ?? []
            return (
              <>
                <path d={`M${anchors[index]},0 v6 L${left + 1},20 v6`} class="leader" />
                <path
                  d={`M${left + 1},26 v${(caption.length + 1) * LINE_HEIGHT}`}
                  stroke={colour}
                  stroke-width={3}
                />
                <text y={38} class="small">
                  <tspan x={left + 9}>{momentText(atMs, false)}</tspan>
                </text>
                <text y={38} class={isClash ? 'in' : undefined}>
                  {caption.map((line) => (
                    <tspan x={left + 9} dy={LINE_HEIGHT}>
                      {line}
                    </tspan>
                  ))}
                </text>
              </>
            )
          })}
        </g>
      </g>
    </svg>
  )
}
