/** Seeds for tests that draw plans. */

/** So many seeds in a row. */
export const seeds = (count: number, first = 0): readonly number[] =>
  Array.from({ length: count }, (_, index) => first + index)
