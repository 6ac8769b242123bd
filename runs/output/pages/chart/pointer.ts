/** Follows the pointer across a chart, from a press until it is released. */

/** A place, and where the press was: in pixels from the left edge of the chart. */
type Follow = (x: number, startX: number) => void

/** Calls `moved` while the main button is pressed, and `released` at the end, also if the browser takes the pointer away. */
export const followPointer = (
  down: PointerEvent,
  { moved, released }: { readonly moved: Follow; readonly released: Follow },
): void => {
  const svg = (down.currentTarget as SVGElement).ownerSVGElement
  if (svg === null || down.button !== 0) return
  const xOf = ({ clientX }: PointerEvent): number => clientX - svg.getBoundingClientRect().left
  const startX = xOf(down)
  const move = (event: PointerEvent): void => moved(xOf(event), startX)
  const end = (event: PointerEvent): void => {
    removeEventListener('pointermove', move)
    removeEventListener('pointerup', end)
    removeEventListener('pointercancel', end)
    released(xOf(event), startX)
  }
  addEventListener('pointermove', move)
  addEventListener('pointerup', end)
  addEventListener('pointercancel', end)
}
