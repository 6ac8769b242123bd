/** The keys of the page: arrows walk through the steps, Escape shows the whole run, others zoom or switch what is shown. */

import { useLayoutEffect, useRef } from 'preact/hooks'
import type { Walk } from '../viewer/walk.ts'

/** What the keys change. */
export interface KeyTargets {
  readonly walk: Walk
  /** The steps of the few sentences that explain the run, in order. */
  readonly keySteps: readonly number[]
  readonly toWhole: () => void
  readonly toggleClocks: () => void
  readonly zoom: (factor: number) => void
}

/** The next of these steps in a direction, or the last one in it. */
export const nextKeyStep = (
  steps: readonly number[],
  current: number,
  by: 1 | -1,
): number | undefined =>
  by > 0
    ? (steps.find((step) => step > current) ?? steps.at(-1))
    : (steps.findLast((step) => step < current) ?? steps[0])

const actionOf = (
  { key, shiftKey, target }: KeyboardEvent,
  targets: KeyTargets,
): (() => void) | undefined => {
  const { walk, keySteps, toWhole, toggleClocks, zoom } = targets
  const step = walk.rows[walk.position]?.step ?? 0
  const isOn = (selector: string): boolean => target instanceof Element && target.matches(selector)
  if (isOn('input, textarea, select')) return undefined
  const move = (by: 1 | -1) => (): void =>
    shiftKey ? walk.choose(nextKeyStep(keySteps, step, by) ?? step) : walk.move(by)
  const actions: Readonly<Record<string, () => void>> = {
    ArrowRight: move(1),
    ArrowLeft: move(-1),
    // Elsewhere, these scroll the page.
    ...(isOn('[role=listbox]') && { ArrowDown: move(1), ArrowUp: move(-1) }),
    ...(!isOn('a, button, summary') && { Enter: () => walk.toggle(step) }),
    Home: () => walk.move(-Infinity),
    End: () => walk.move(Infinity),
    Escape: toWhole,
    c: toggleClocks,
    '+': () => zoom(0.5),
    '-': () => zoom(2),
  }
  return Object.hasOwn(actions, key) ? actions[key] : undefined
}

/** Listens for the keys. */
export const useKeys = (targets: KeyTargets): void => {
  const latest = useRef(targets)
  latest.current = targets
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      const isShortcut = event.ctrlKey || event.metaKey || event.altKey
      const action = isShortcut ? undefined : actionOf(event, latest.current)
      if (action === undefined) return
      if (event.key !== 'Escape') event.preventDefault()
      action()
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
}
