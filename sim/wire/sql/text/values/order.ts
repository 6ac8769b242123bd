/** The orders from which those of the types are made. A negative result means that the left value comes first. */

export const inOrder = <Sortable>(left: Sortable, right: Sortable): number =>
  left < right ? -1 : Number(left > right)

/** The first items that differ decide, with NULL last, or else the lengths. */
export const compareLists = <Item>(
  left: readonly (Item | null)[],
  right: readonly (Item | null)[],
  compare: (left: Item, right: Item) => number,
): number => {
  for (const [at, one] of left.slice(0, right.length).entries()) {
    const other = right[at] ?? null
    const order =
      one === null || other === null
        ? Number(one === null) - Number(other === null)
        : compare(one, other)
    if (order !== 0) return order
  }
  return left.length - right.length
}
