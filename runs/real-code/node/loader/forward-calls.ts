/** A stand-in for the exports of a module, whose functions call those of another copy of that module. */

type Exported = Record<string, unknown>

/** Returns a value with the shape and the constants of `model`. Each of its functions calls the same one in `target()`, through `around`. */
export const forwardCalls = (
  model: unknown,
  target: () => unknown,
  around: (call: () => unknown) => unknown,
  made = new Map<unknown, object>(),
): unknown => {
  if (typeof model !== 'function' && (typeof model !== 'object' || model === null)) return model
  const known = made.get(model)
  if (known !== undefined) return known
  const call = (...given: readonly unknown[]): unknown =>
    around(() => Reflect.apply(target() as () => unknown, undefined, given))
  // The prototype is that of the realm, so that `instanceof` works in its programs.
  const standIn = Object.setPrototypeOf(
    typeof model === 'function' ? call : {},
    Object.getPrototypeOf(model) as object | null,
  ) as Exported
  made.set(model, standIn)
  if ('__esModule' in model)
    Object.defineProperty(standIn, '__esModule', { value: true, writable: true })
  for (const [name, value] of Object.entries(model)) {
    standIn[name] = forwardCalls(value, () => (target() as Exported)[name], around, made)
  }
  return standIn
}
