/** Turns SQL text into trees. Whatever `tree.ts` cannot express ends the run. */

// PostgreSQL's own parser only tests this one: it has 1.8 MB, and loads asynchronously.

import { statement } from './commands.ts'
import { SqlReader } from './reader.ts'
import type { Tree } from './tree.ts'

const CACHED_TEXTS = 1000

/** In objects and arrays. A chain such as `1 + 1 + …` is read in a loop, but the server walks its tree by recursion. */
const MAX_HEIGHT = 1000

const cache = new Map<string, readonly Tree[]>()

const isHigher = (node: unknown, height: number): boolean =>
  typeof node === 'object' &&
  (height === 0 || Object.values(node as object).some((child) => isHigher(child, height - 1)))

const treesOf = (sql: string, isLenient = false): readonly Tree[] => {
  const reader = new SqlReader(sql, isLenient)
  const trees: Tree[] = []
  while (reader.startStatement()) {
    const tree = statement(reader)
    if (!reader.sees(';') && reader.peek().kind !== 'end') reader.fail()
    if (isHigher(tree, MAX_HEIGHT)) reader.refuse('such a long chain of operators')
    trees.push(tree)
  }
  return trees
}

/** The statements of a text. Callers share the trees and must not change them. */
export const parse = (sql: string): readonly Tree[] => {
  let trees = cache.get(sql)
  if (trees === undefined) {
    trees = treesOf(sql)
    if (cache.size === CACHED_TEXTS) cache.clear()
    cache.set(sql, trees)
  }
  return trees
}

/** The same for the SQL of `tables`, in which a definition may have expressions that are not modelled. */
export const parseLeniently = (sql: string): readonly Tree[] => treesOf(sql, true)
