/** The keys of the page: arrows walk through the sentences, Escape shows the whole run, others switch what is shown. */

import { useLayoutEffect, useRef } from 'preact/hooks'
import type { RefObject } from 'preact'
import type { Picture } from '../../../explain/story/picture/picture.ts'
import type { Choices } from './state.ts'

/** What the keys change. */
export interface KeyTargets {
  readonly element: RefObject<HTMLElement | null>
  readonly picture: Picture
  readonly choices: Choices
  readonly setChoices: (change: (before: Choices) => Choices) => void
  readonly toWhole: () => void
  readonly toggle: (name: 'messages' | 'clocks' | 'compare') => () => void
  readonly zoom: (factor: number) => void
}

/** The next event of the few that explain the run, or the first or last one. */
export const nextEvent = (
  { moments }: Picture,
  current: number | undefined,
  key: string,
): number | undefined => {
  const main = moments.flatMap(({ isKey }, index) => (isKey ? [index] : []))
  switch (key) {
    case 'ArrowRight':
      return main.find((index) => index > (current ?? -1)) ?? main.at(-1)
    case 'ArrowLeft':
      return main.findLast((index) => index < (current ?? Infinity)) ?? main[0]
    case 'Home':
      return main[0]
    case 'End':
      return main.at(-1)
    default:
      return undefined
  }
}

const isTyping = (target: EventTarget | null): boolean =>
  target instanceof Element && target.matches('input, textarea, select')

/** Listens for the keys. */
export const useKeys = (controls: KeyTargets): void => {
  const latest = useRef(controls)
  latest.current = controls
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const { element, picture, choices, setChoices, toWhole, toggle, zoom } = latest.current
      if (isTyping(event.target) || event.ctrlKey || event.metaKey || event.altKey) return
      const next = nextEvent(picture, choices.event, event.key)
      if (next !== undefined) {
        event.preventDefault()
        const atMs = picture.moments[next]?.atMs ?? 0
        setChoices((before) => {
          const isInView = atMs >= before.fromMs && atMs <= before.toMs
          return { ...before, event: next, ...(isInView ? {} : { fromMs: 0, toMs: Infinity }) }
        })
        requestAnimationFrame(() =>
          element.current?.querySelector<HTMLElement>(`[data-event="${next}"]`)?.focus(),
        )
        return
      }
      const actions: Readonly<Record<string, () => void>> = {
        Escape: toWhole,
        m: toggle('messages'),
        c: toggle('clocks'),
        '+': () => zoom(0.5),
        '-': () => zoom(2),
      }
      actions[event.key]?.()
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
}
