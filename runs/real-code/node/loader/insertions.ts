/** Inserts text into code, at the positions of its syntax tree. */

export type Insertion = readonly [at: number | null | undefined, text: string]

/** Insertions at the same position keep their order. */
export const inserted = (code: string, insertions: readonly Insertion[]): string =>
  insertions
    .map(([at, text]) => [at ?? 0, text] as const)
    .toSorted(([one], [other]) => one - other)
    .reduceRight((result, [at, text]) => result.slice(0, at) + text + result.slice(at), code)
