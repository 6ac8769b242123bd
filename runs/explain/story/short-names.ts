/** Short names of nodes, for narrow columns: `client-12` is `c12`, `redis-3` is `r3`, `store` is `st`. */

import { stemAndNumber } from '../../engine/requests/nodes-text.ts'

/**
 * A different short name for each node. Nodes whose names differ only in their number get the same letters. Earlier nodes get fewer letters:
 * after `client-1`, `consul-1` is `co1`.
 */
export const shortNamesOf = (nodes: readonly string[]): ReadonlyMap<string, string> => {
  const lettersByStem = new Map<string, string>()
  const names = new Map<string, string>()
  const used = new Set<string>()
  for (const node of nodes) {
    const [stem, number] = stemAndNumber(node)
    let letters = lettersByStem.get(stem)
    if (letters === undefined) {
      const taken = new Set(lettersByStem.values())
      let length = number === undefined ? 2 : 1
      while (length < stem.length && taken.has(stem.slice(0, length))) length++
      letters = stem.slice(0, length)
      lettersByStem.set(stem, letters)
    }
    let name = `${letters}${number ?? ''}`
    // More letters do not help if a name is the short form of another, such as `r1` and `redis-1`.
    while (used.has(name)) name += "'"
    used.add(name)
    names.set(node, name)
  }
  return names
}
