/** The pane with the source around the lines of the chosen step. */

import { useLayoutEffect, useRef } from 'preact/hooks'
import type { SequenceDiagram } from '../../../explain/story/sequence/sequence-data.ts'
import { linesAround, placeOf } from '../../../explain/story/sequence/source-place.ts'

/** The lines around these places, file by file. Excerpts that touch are one. */
const excerptsOf = ({ sources }: SequenceDiagram, places: readonly string[]) => {
  const known = places
    .flatMap((text) => placeOf(text) ?? [])
    .filter(({ file }) => Object.hasOwn(sources, file))
  return [...new Set(known.map(({ file }) => file))].map((file) => {
    const named = known.flatMap((place) => (place.file === file ? place.line : []))
    const numbers = [...new Set(named.flatMap(linesAround))].toSorted((one, other) => one - other)
    const lines = numbers.flatMap((number) => {
      const text = sources[file]?.[number]
      return text === undefined ? [] : { number, text }
    })
    const indent = Math.min(...lines.map(({ text }) => text.search(/\S/)).filter((at) => at >= 0))
    return {
      file,
      named,
      lines: lines.map(({ number, text }) => ({ number, text: text.slice(indent) })),
    }
  })
}

/** `my-lock.ts:12, 20` */
const titleOf = (places: readonly string[]): string =>
  places
    .map((text, index) => {
      const place = placeOf(text)
      return place !== undefined && place.file === placeOf(places[index - 1])?.file
        ? place.line
        : text
    })
    .join(', ')

const whyNone = (
  { sources, hasServerData }: SequenceDiagram,
  places: readonly string[],
): string => {
  if (Object.keys(sources).length > 0)
    return places.length === 0
      ? 'No line of the code belongs to this step.'
      : 'The source of this line could not be read.'
  return hasServerData
    ? 'No line of the lock is known for this run.'
    : 'The source is missing, because this is a saved trace, or a run that could not be repeated. For a trace, locksim replay with --html shows it.'
}

export const SourcePane = ({
  sequence,
  places,
}: {
  readonly sequence: SequenceDiagram
  readonly places: readonly string[]
}) => {
  const pane = useRef<HTMLDivElement>(null)
  const title = titleOf(places)
  useLayoutEffect(() => {
    const { current } = pane
    const line = current?.querySelector(
      `[data-place="${CSS.escape(places.at(sequence.isOfPeers ? -1 : 0) ?? '')}"]`,
    )
    if (!current || !line) return
    const { top, height } = current.getBoundingClientRect()
    current.scrollTop += line.getBoundingClientRect().top - top - height / 4
  }, [title])
  const excerpts = excerptsOf(sequence, places)
  return (
    <section class="pane source" aria-label="Source">
      <h3>Source{title && `: ${title}`}</h3>
      <div class="scrolled" ref={pane} tabIndex={0} role="group" aria-label="Lines of code">
        {excerpts.length === 0 && <p class="note">{whyNone(sequence, places)}</p>}
        {excerpts.map(({ file, named, lines }) => (
          <div key={file} class="excerpt">
            {lines.map(({ number, text }, index) => {
              const isApart = index > 0 && lines[index - 1]?.number !== number - 1
              const isNamed = named.includes(number)
              return (
                <div
                  key={number}
                  data-place={`${file}:${number}`}
                  class={`line${isNamed ? ' is-named' : ''}${isApart ? ' is-apart' : ''}`}
                  aria-current={isNamed || undefined}
                >
                  <span>{`${number}${isNamed ? '▸' : ' '}`}</span>
                  <code>{text}</code>
                </div>
              )
            })}
          </div>
        ))}
      </div>
    </section>
  )
}
