/** Notices changes of an object faster than a comparison of all its descriptors. */

/** Returns a function that says whether the object still has the properties that it has now. */
export const watchProperties = (owner: object): (() => boolean) => {
  const values = owner as Readonly<Record<PropertyKey, unknown>>
  const checks = Reflect.ownKeys(owner).map((key) => {
    const before = Reflect.getOwnPropertyDescriptor(owner, key)
    const value: unknown = before?.value
    if (value !== undefined) return () => Object.is(values[key], value)
    return () => {
      const now = Reflect.getOwnPropertyDescriptor(owner, key)
      return (
        now !== undefined &&
        now.value === undefined &&
        now.get === before?.get &&
        now.set === before?.set
      )
    }
  })
  return () => Reflect.ownKeys(owner).length === checks.length && checks.every((isSame) => isSame())
}
