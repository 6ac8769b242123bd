/** Ctrl+Z and Ctrl+Shift+Z, or with the command key. */

import { useLayoutEffect, useRef } from 'preact/hooks'

/** What the keys do. */
interface Undoable {
  undo(): void
  redo(): void
}

/** A field in which one types has its own undo. */
const isTyping = (target: EventTarget | null): boolean =>
  target instanceof Element &&
  target.matches('textarea, input:not([type="range"], [type="checkbox"])')

/** Listens for the keys. */
export const useUndoKeys = (undoable: Undoable): void => {
  const latest = useRef(undoable)
  latest.current = undoable
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key.toLowerCase() !== 'z' || !(event.ctrlKey || event.metaKey)) return
      if (isTyping(event.target)) return
      event.preventDefault()
      if (event.shiftKey) latest.current.redo()
      else latest.current.undo()
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
}
