/** A slider for a duration, with steps that are easy to read. */

import { useEffect, useRef, useState } from 'preact/hooks'
import { lengthText } from '../words.ts'
import { DURATIONS, nearestDuration } from './durations.ts'

/** The slider. While it moves, changes are drafts. */
export const Slider = ({
  label,
  ms,
  onChange,
}: {
  readonly label: string
  readonly ms: number
  readonly onChange: (ms: number, isDraft: boolean) => void
}) => {
  const [position, setPosition] = useState<number | undefined>()
  const isSliding = useRef(false)
  useEffect(() => {
    if (!isSliding.current) setPosition(undefined)
  }, [ms])
  const shownMs = position === undefined ? ms : (DURATIONS[position] as number)
  const place = position ?? nearestDuration(ms)
  return (
    <label class="slider">
      <span>{label}</span>
      <input
        type="range"
        min={0}
        max={DURATIONS.length - 1}
        value={place}
        style={{ '--share': `${(place / (DURATIONS.length - 1)) * 100}%` }}
        aria-valuetext={lengthText(shownMs)}
        onInput={(event) => {
          const next = Number(event.currentTarget.value)
          isSliding.current = true
          setPosition(next)
          onChange(DURATIONS[next] as number, true)
        }}
        onChange={(event) => {
          isSliding.current = false
          onChange(DURATIONS[Number(event.currentTarget.value)] as number, false)
        }}
      />
      <output>{lengthText(shownMs)}</output>
    </label>
  )
}
