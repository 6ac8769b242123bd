/** Every event of a run as a list that can be searched. */

import { useState } from 'preact/hooks'
import type { Picture } from '../../../explain/story/picture/picture.ts'
import { eventSentence, momentText } from '../words.ts'

/** Longer lists make the page slow; a search finds the rest. */
const SHOWN_MAX = 300

/** The events whose text, node or source line contains every word. */
export const eventsFound = ({ moments }: Picture, search: string): readonly number[] => {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean)
  return moments.flatMap(({ text, node, source = '' }, index) => {
    const whole = `${text} ${node} ${source}`.toLowerCase()
    return words.every((word) => whole.includes(word)) ? [index] : []
  })
}

/** The list, closed at first. */
export const EventList = ({
  picture,
  isChosen,
  onChoose,
}: {
  readonly picture: Picture
  readonly isChosen: (index: number) => boolean
  readonly onChoose: (index: number) => void
}) => {
  const [isOpen, setOpen] = useState(false)
  const [search, setSearch] = useState('')
  const found = isOpen ? eventsFound(picture, search) : []
  return (
    <details class="events" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>All {picture.moments.length.toLocaleString('en')} events</summary>
      <label>
        Search{' '}
        <input
          type="search"
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
        />
      </label>
      <p role="status">
        {search !== '' && `${found.length.toLocaleString('en')} found`}
        {found.length > SHOWN_MAX && ` The first ${SHOWN_MAX} are shown.`}
      </p>
      <ol>
        {found.slice(0, SHOWN_MAX).map((index) => {
          const moment = picture.moments[index]
          return (
            moment && (
              <li key={index} value={index + 1}>
                <button
                  type="button"
                  aria-pressed={isChosen(index)}
                  class={moment.isClash ? 'clashing' : moment.tone}
                  onClick={() => onChoose(index)}
                >
                  <time>{momentText(moment.atMs, true)}</time>{' '}
                  <span>
                    {eventSentence(moment, true)}
                    {moment.times > 1 && ` (${moment.times} times)`}
                  </span>
                  {moment.source !== undefined && <code>{moment.source}</code>}
                </button>
              </li>
            )
          )
        })}
      </ol>
    </details>
  )
}
