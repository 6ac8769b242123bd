/** Zooming with the wheel, two fingers or a drag across the chart. */

import { useLayoutEffect, useRef } from 'preact/hooks'
import type { RefObject } from 'preact'
import type { Scale } from '../../../explain/story/picture/scale.ts'

export interface TimeWindow {
  readonly fromMs: number
  readonly toMs: number
}

/** What gestures need to know. */
export interface Zoomable {
  readonly scale: Scale
  readonly left: number
  readonly right: number
  readonly window: TimeWindow
  readonly zoom: (window: TimeWindow) => void
}

const STEP = 1.25

/**
 * The window after zooming by a factor around a pixel: below 1 closer, above 1 farther. Time is folded, so the pixels decide, not the times.
 */
export const zoomedAround = (
  { scale, left, right, window }: Omit<Zoomable, 'zoom'>,
  x: number,
  factor: number,
): TimeWindow => {
  const { fromMs, toMs } = window
  const part = Math.min(1, Math.max(0, (x - left) / (right - left)))
  if (factor < 1) {
    return {
      fromMs: scale.timeAt(left + part * (1 - factor) * (right - left)),
      toMs: scale.timeAt(right - (1 - part) * (1 - factor) * (right - left)),
    }
  }
  const more = (toMs - fromMs) * (factor - 1)
  return { fromMs: fromMs - part * more, toMs: toMs + (1 - part) * more }
}

/** The same window, moved by a part of its length. */
export const moved = ({ fromMs, toMs }: TimeWindow, part: number, endMs: number): TimeWindow => {
  const length = toMs - fromMs
  const by = Math.min(endMs - toMs, Math.max(-fromMs, part * length))
  return { fromMs: fromMs + by, toMs: toMs + by }
}

const distance = (touches: TouchList): number => {
  const [one, other] = [touches[0], touches[1]]
  return one === undefined || other === undefined ? 0 : Math.abs(one.clientX - other.clientX)
}

/** Listens for gestures on an element. Without Ctrl, the wheel scrolls the page as always. */
export const useZoomGestures = (
  element: RefObject<HTMLElement | null>,
  zoomable: Zoomable,
  endMs: number,
): void => {
  const latest = useRef(zoomable)
  latest.current = zoomable
  useLayoutEffect(() => {
    const { current } = element
    if (current === null) return undefined
    let pinch = 0
    const xOf = (clientX: number): number => clientX - current.getBoundingClientRect().left
    const onWheel = (event: WheelEvent): void => {
      const { window, zoom } = latest.current
      if (event.ctrlKey || event.metaKey) {
        event.preventDefault()
        const factor = Math.exp(Math.min(1, Math.max(-1, event.deltaY / 200)) * Math.log(STEP) * 2)
        zoom(zoomedAround(latest.current, xOf(event.clientX), factor))
      } else if (Math.abs(event.deltaX) > Math.abs(event.deltaY) || event.shiftKey) {
        event.preventDefault()
        zoom(moved(window, (event.deltaX || event.deltaY) / 1_000, endMs))
      }
    }
    const onTouch = (event: TouchEvent): void => {
      if (event.touches.length !== 2) {
        pinch = 0
        return
      }
      event.preventDefault()
      const now = Math.max(20, distance(event.touches))
      const [one, other] = [event.touches[0], event.touches[1]]
      if (pinch > 0 && one && other) {
        const { zoom } = latest.current
        zoom(zoomedAround(latest.current, xOf((one.clientX + other.clientX) / 2), pinch / now))
      }
      pinch = now
    }
    const active = { passive: false }
    current.addEventListener('wheel', onWheel, active)
    current.addEventListener('touchstart', onTouch, active)
    current.addEventListener('touchmove', onTouch, active)
    current.addEventListener('touchend', onTouch)
    return () => {
      current.removeEventListener('wheel', onWheel)
      current.removeEventListener('touchstart', onTouch)
      current.removeEventListener('touchmove', onTouch)
      current.removeEventListener('touchend', onTouch)
    }
  }, [element, endMs])
}
